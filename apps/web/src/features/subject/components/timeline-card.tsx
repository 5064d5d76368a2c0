import { absenceText } from "@sagascope/core/internal/words";
import { cx } from "@/lib/cx.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { type SubjectKey, subjectKeyOf } from "@/trpc/subject-key.ts";
import { SUBJECT_CHANGES, SUBJECT_PACE } from "@/trpc/use-diagnosis.ts";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useIsLimitedRole } from "@/trpc/use-me.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import type { GlyphName } from "@/ui/glyph-shapes.tsx";
import { Link } from "@/ui/link.tsx";
import { TONE_TEXT, type Tone } from "@/ui/state-table.ts";
import { Time } from "@/ui/time.tsx";

type Entry = RouterOutputs["subjects"]["timeline"]["entries"][number];

const APPEARANCES = {
  step: { glyph: "st-visited", tone: "blue" },
  event: { glyph: "send", tone: "plain" },
  failure: { glyph: "st-failed", tone: "amber" },
  letter: { glyph: "st-dead", tone: "red" },
  action: { glyph: "user", tone: "plain" },
  resolution: { glyph: "st-done", tone: "green" },
} as const satisfies Record<Entry["kind"], { glyph: GlyphName; tone: Tone }>;

/** The history of the subject's story, oldest first. */
export function TimelineCard(key: SubjectKey) {
  const trpc = useTRPC();
  const query = useLiveQuery(
    trpc.subjects.timeline.queryOptions(subjectKeyOf(key)),
    SUBJECT_CHANGES,
    // No notification announces an observed event.
    { ...SUBJECT_PACE, pollWhile: ({ entries }) => entries.every(({ kind }) => kind !== "step") },
  );
  const isPartial = useIsLimitedRole();
  const sub = query.data?.more
    ? `the last ${query.data.entries.length} entries`
    : `${isPartial ? "your role's" : "all"} machines, oldest first`;
  return (
    <Card label="Timeline" className="overflow-hidden">
      <CardHeader title="Timeline" sub={sub} />
      <QueryView
        query={query}
        what="the timeline"
        consequence="Its instances may still be running."
        rows={8}
      >
        {({ entries }) =>
          entries.length === 0 ? (
            <EmptyState title={absenceText({ isPartial })} because="none" />
          ) : (
            <ol>
              {entries.map((entry) => (
                <EntryRow key={entry.id} entry={entry} />
              ))}
            </ol>
          )
        }
      </QueryView>
    </Card>
  );
}

function EntryRow({
  entry: { kind, at, actor, subject, title, detail, href },
}: {
  readonly entry: Entry;
}) {
  const { glyph, tone } = APPEARANCES[kind];
  return (
    <li className="border-line not-last:border-b">
      <Link
        href={href}
        className="flex flex-wrap gap-x-3 px-3.5 py-1.5 text-12 -outline-offset-2 hover:bg-surface-2"
      >
        <Time at={at} show="ms" className="min-w-20 flex-none text-ink-3" />
        <span className="w-36 flex-none font-strong wrap-anywhere max-narrow:flex-1">{actor}</span>
        <span className="flex min-w-0 flex-1 gap-2 max-narrow:basis-full">
          <Glyph name={glyph} size="sm" className={cx("mt-0.5 flex-none", TONE_TEXT[tone])} />
          <span className="line-clamp-3 max-drawer:line-clamp-6 min-w-0 wrap-anywhere">
            {title} <span className="text-ink-3">{detail}</span>
          </span>
        </span>
        {subject && <span className="mono max-w-48 truncate text-ink-2">{subject}</span>}
      </Link>
    </li>
  );
}
