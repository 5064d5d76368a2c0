import type { SubjectDiagnosis } from "@sagascope/core/internal";
import { workLabel } from "@sagascope/core/internal/sagas";
import type { ReactNode } from "react";
import { headlineOf, pathText } from "@/components/diagnosis/cause-words.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useIsLimitedRole } from "@/trpc/use-me.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { StateGlyph } from "@/ui/chip.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";

/** The open dead letters of a subject's story, including those of child sagas, and of relays, feeds and other non-machine consumers. */
export function OpenLettersCard(
  props: Pick<SubjectDiagnosis, "letters" | "diagnosis"> & { readonly subject: string },
) {
  const visible = useIsLimitedRole() ? " that your role can see" : "";
  const inChildren = (props.diagnosis?.causes ?? []).filter(
    ({ letterId, links }) => letterId !== undefined && links[0]?.kind === "child",
  );
  const letters = props.letters.filter(
    ({ id }) => !inChildren.some(({ letterId }) => letterId === id),
  );
  return (
    <Card label="Open dead letters" className="overflow-hidden">
      <CardHeader title="Open dead letters" sub="oldest first" />
      {letters.length + inChildren.length === 0 && (
        <EmptyState title={`This subject has no open dead letters${visible}.`} />
      )}
      <ul>
        {letters.map(({ id, error, consumer, subject, eventType, attempts, lastSeenAt }) => (
          <Row key={id} id={id} title={error}>
            {[
              subject === props.subject ? consumer : `${consumer} (${subject})`,
              workLabel(eventType),
              attempts > 0 && formatPlural(attempts, "attempt"),
            ]
              .filter(Boolean)
              .join(", ")}
            , <Time at={lastSeenAt} show="age" />
          </Row>
        ))}
        {inChildren.map((cause) => (
          <Row key={cause.root} id={cause.letterId ?? ""} title={headlineOf(cause)}>
            {pathText(cause.path)}
          </Row>
        ))}
      </ul>
    </Card>
  );
}

function Row(props: { readonly id: string; readonly title: string; readonly children: ReactNode }) {
  return (
    <li className="border-line not-last:border-b">
      <Link
        href={paths.deadLetter(props.id)}
        className="flex gap-2 px-3.5 py-2 -outline-offset-2 hover:bg-surface-2"
      >
        <StateGlyph state="dead" decorative className="mt-0.5" />
        <span className="min-w-0 flex-1 wrap-anywhere">
          <b className="block font-strong">{props.title}</b>
          <span className="text-12 text-ink-2">{props.children}</span>
        </span>
      </Link>
    </li>
  );
}
