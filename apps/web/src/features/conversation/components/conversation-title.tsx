import { withoutListeners } from "@sagascope/core/internal/sagas";
import { mostUrgentShownAs, mostUrgentStatus } from "@sagascope/core/internal/status";
import { StatusCaveat } from "@/components/saga/status-caveat.tsx";
import { SubjectTabs } from "@/components/subject-tabs.tsx";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { StateChip, ToneChip } from "@/ui/chip.tsx";
import { IdText } from "@/ui/id-text.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { StatusBadge } from "@/ui/status-badge.tsx";
import type { Conversation, Summary } from "../conversation.ts";
import { ParticipantLinks } from "./participant-links.tsx";

/** Shows the subject, envelope counts, problems and participating machines. */
export function ConversationTitle(props: {
  readonly conversation: Conversation;
  readonly summary: Summary;
}) {
  const { conversation, summary } = props;
  const { envelopes, services, tookMs, gaps } = summary;
  const { waitingCount, letterCount, participants, participantCount } = conversation;
  const deciding = participants.filter(({ relation }) => relation !== "shared");
  // Show a status only if all participating instances are loaded, since an instance that is not loaded could have a
  // more urgent status.
  const status =
    participantCount === participants.length
      ? mostUrgentStatus(withoutListeners(deciding))
      : undefined;
  const consumers = [...new Set(conversation.letters.map(({ consumer }) => consumer))];
  const owner = consumers.length === 1 ? consumers[0] : formatPlural(consumers.length, "consumer");
  const subject = conversation.subject ?? participants[0]?.subject;
  return (
    <>
      <PageTitle
        title={summary.subject}
        mono
        actions={<ParticipantLinks conversation={conversation} subject={subject} />}
      >
        {status && <StatusBadge status={status} shownAs={mostUrgentShownAs(deciding)} />}
        <StatusCaveat instance={deciding.find((one) => one.displayStatus === status)} />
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
            {formatPlural(gaps, "cause")} not recorded
          </ToneChip>
        )}
      </PageTitle>
      {subject && (
        <SubjectTabs
          subject={subject}
          current="conversation"
          correlationId={conversation.correlationId}
        />
      )}
    </>
  );
}
