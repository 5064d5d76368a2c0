import type { SubjectDiagnosis } from "@sagascope/core/internal";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { StateGlyph } from "@/ui/chip.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";

/** The subject's open dead letters, including those of relays, feeds and other non-machine consumers. */
export function OpenLettersCard({ letters }: Pick<SubjectDiagnosis, "letters">) {
  return (
    <Card label="Open dead letters" className="overflow-hidden">
      <CardHeader title="Open dead letters" sub="oldest first" />
      {letters.length === 0 && <EmptyState title="This subject has no open dead letters." />}
      <ul>
        {letters.map(({ id, error, consumer, eventType, attempts, lastSeenAt }) => (
          <li key={id} className="border-line not-last:border-b">
            <Link
              href={paths.deadLetter(id)}
              className="flex gap-2 px-3.5 py-2 -outline-offset-2 hover:bg-surface-2"
            >
              <StateGlyph state="dead" decorative className="mt-0.5" />
              <span className="min-w-0 flex-1 wrap-anywhere">
                <b className="block font-strong">{error}</b>
                <span className="text-12 text-ink-2">
                  {[consumer, eventType, attempts > 0 && formatPlural(attempts, "attempt")]
                    .filter(Boolean)
                    .join(", ")}
                  , <Time at={lastSeenAt} show="age" />
                </span>
              </span>
            </Link>
          </li>
        ))}
      </ul>
    </Card>
  );
}
