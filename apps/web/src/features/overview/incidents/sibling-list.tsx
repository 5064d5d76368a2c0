import { useQuery } from "@tanstack/react-query";
import { formatPlural } from "@/lib/format-number.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { type RouterOutputs, UNBATCHED, useTRPC } from "@/trpc/react.tsx";
import { ButtonLink } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { StateGlyph } from "@/ui/chip.tsx";
import type { StateName } from "@/ui/state-table.ts";

const POLL_MS = 10_000;

type Answer = RouterOutputs["incidents"]["sibling"];

/** The other databases' consoles, each with what needs a person there. */
export function SiblingList({ names }: { readonly names: readonly string[] }) {
  return (
    <Card label="Sibling consoles" className="overflow-clip">
      <CardHeader title="Sibling consoles" />
      <ul>
        {names.map((name) => (
          <SiblingRow key={name} name={name} />
        ))}
      </ul>
    </Card>
  );
}

/** Each row has its own unbatched request, so that a slow console delays no other. */
function SiblingRow({ name }: { readonly name: string }) {
  const { data, error } = useQuery(
    useTRPC().incidents.sibling.queryOptions(
      { name },
      { trpc: UNBATCHED, refetchInterval: POLL_MS, retry: false },
    ),
  );
  const answer = error ? { failed: messageOf(error) } : data;
  const { state, text } = describe(answer);
  return (
    <li className="flex min-h-11 items-center gap-3 border-line px-3.5 py-1.5 not-last:border-b">
      <StateGlyph state={state} size="md" decorative className="flex-none" />
      <p className="min-w-0 flex-1 text-14 leading-6 wrap-anywhere">
        <b className="font-strong">{name}</b> <span className="text-ink-2">{text}</span>
      </p>
      {answer && "href" in answer && (
        <ButtonLink size="sm" href={answer.href} aria-label={`Open the incidents of ${name}`}>
          Open
        </ButtonLink>
      )}
    </li>
  );
}

function describe(answer: Answer | undefined): {
  readonly state: StateName;
  readonly text: string;
} {
  if (answer === undefined) return { state: "waiting", text: "is being checked…" };
  if ("failed" in answer)
    return { state: "stuck", text: `was not checked: ${answer.failed}. There may be incidents.` };
  const { incidents, failingInputs, isStalled, hasWorker } = answer;
  const problems = [
    incidents > 0 && formatPlural(incidents, "open incident"),
    !hasWorker && "no running worker",
    hasWorker && isStalled && "stalled work",
    failingInputs > 0 && `${formatPlural(failingInputs, "input")} that cannot be read`,
  ].filter((problem) => problem !== false);
  return problems.length === 0
    ? { state: "done", text: "has no open incidents" }
    : { state: "failed", text: `has ${new Intl.ListFormat("en").format(problems)}` };
}
