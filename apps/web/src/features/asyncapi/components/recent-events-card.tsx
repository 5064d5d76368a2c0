import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Link } from "@/ui/link.tsx";
import { Note } from "@/ui/note.tsx";
import type { EventType } from "../document.ts";

/** A warning for each declared schema that recent events break. Machines that share a schema share a warning. */
export function SchemaWarnings({ checks }: Pick<EventType, "checks">) {
  const broken = checks.filter((check) => check.broken > 0);
  const textOf = ({ name: _name, ...finding }: (typeof checks)[number]) => JSON.stringify(finding);
  return [...new Map(broken.map((check) => [textOf(check), check]))].map(([text, check]) => {
    const names = broken.filter((other) => textOf(other) === text).map(({ name }) => name);
    const count = `${formatCount(check.broken)} of ${formatPlural(check.checked, "recent event")}`;
    const verb = check.broken === 1 ? "breaks" : "break";
    return (
      <Note
        key={text}
        kind="warn"
        className="flex-none"
        title={`${count} ${verb} the schema of ${[...new Set(names)].join(", ")}:`}
      >
        {check.problem}
        {check.subject !== undefined && (
          <>
            , for example for{" "}
            <Link href={paths.subject(check.subject)} className="mono link">
              {check.subject}
            </Link>
          </>
        )}
        .
      </Note>
    );
  });
}

/** Whether an event type's recent events fit its schemas, and its open dead letters. */
export function RecentEventsCard({
  type,
  view,
}: {
  readonly type: string;
  readonly view: EventType;
}) {
  const { openLetters } = view;
  return (
    <Card label="Recent events" className="flex-none">
      <CardHeader title="Recent events" />
      <div className="flex flex-col gap-1.5 px-3.5 py-2.5 text-12 text-ink-2">
        <p>{checkSummary(view)}</p>
        {openLetters === 0 ? (
          <p>No open dead letters.</p>
        ) : (
          <Link href={paths.deadLetters({ type })} className="link">
            {formatPlural(openLetters, "open dead letter")}
          </Link>
        )}
      </div>
    </Card>
  );
}

function checkSummary({ checks, isComplete }: EventType): string {
  if (checks.some(({ broken }) => broken > 0)) return "Some break a declared schema.";
  if (!isComplete) return "Not every declared schema could be checked.";
  if (checks.length === 0)
    return "None was checked: that needs a declared schema and a recent event.";
  const checked = Math.max(...checks.map((check) => check.checked));
  const which = checked === 1 ? "The newest fits" : `The newest ${formatCount(checked)} fit`;
  return `${which} every declared schema.`;
}
