import { OverallStatus } from "@/components/overall-status.tsx";
import { SubjectTabs } from "@/components/subject-tabs.tsx";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import type { SubjectKey } from "@/trpc/subject-key.ts";
import { useDiagnosis } from "@/trpc/use-diagnosis.ts";
import { useIsLimitedRole } from "@/trpc/use-me.ts";
import { StateChip, ToneChip } from "@/ui/chip.tsx";
import { IdText } from "@/ui/id-text.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import type { Conversation, Summary } from "../conversation.ts";
import { ParticipantLinks } from "./participant-links.tsx";

/** Shows the subject, envelope counts, problems and participating machines. */
export function ConversationTitle(props: {
  readonly conversation: Conversation;
  readonly summary: Summary;
}) {
  const { conversation, summary } = props;
  const { envelopes, services, tookMs, gaps } = summary;
  const { waitingCount, letterCount, participants, machineId } = conversation;
  const consumers = [...new Set(conversation.letters.map(({ consumer }) => consumer))];
  const owner = consumers.length === 1 ? consumers[0] : formatPlural(consumers.length, "consumer");
  const subject = conversation.subject ?? participants[0]?.subject;
  const isLimited = useIsLimitedRole();
  return (
    <>
      <PageTitle
        title={summary.subject}
        mono
        actions={<ParticipantLinks conversation={conversation} subject={subject} />}
      >
        {conversation.isStory && subject !== undefined ? (
          <StoryStatus subject={subject} machineId={machineId} />
        ) : (
          <OverallStatus overall={conversation.overall} instances={participants} />
        )}
        <IdText id={conversation.correlationId} className="text-12 text-ink-2" />
        <span className="text-13 text-ink-2">
          {formatPlural(envelopes, "envelope")},{" "}
          {services === undefined ? "…" : formatPlural(services, "service")},{" "}
          {formatDuration(tookMs)}
        </span>
        {letterCount > 0 && (
          <StateChip state="dead">
            {formatPlural(letterCount, "dead letter")} in {owner}
          </StateChip>
        )}
        {waitingCount > 0 && (
          <StateChip state="waiting">{formatCount(waitingCount)} in flight</StateChip>
        )}
        {gaps > 0 && (
          <ToneChip tone="plain" glyph="gap">
            {formatPlural(gaps, "cause")} {isLimited && "hidden from your role or "}not recorded
          </ToneChip>
        )}
      </PageTitle>
      {subject && (
        <SubjectTabs
          subject={subject}
          machineId={machineId}
          current="conversation"
          correlationId={conversation.correlationId}
        />
      )}
    </>
  );
}

function StoryStatus(key: SubjectKey) {
  const { overall, instances = [] } = useDiagnosis(key).data ?? {};
  return <OverallStatus overall={overall} instances={instances} />;
}
