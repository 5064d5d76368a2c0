import { elideMiddle } from "@/lib/elide-middle.ts";
import { formatCount, formatKnownCount, formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { machineParamOf } from "@/trpc/subject-key.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { EnvelopeLink } from "@/ui/envelope-link.tsx";
import type { Moment } from "../instance.ts";

const SHOWN_MAX = 3;

/** Shows what caused the viewed step and which envelopes it published. */
export function ChainCard({ moment: { instance, step } }: { readonly moment: Moment }) {
  const { correlationId, subject, chain } = instance;
  const published = step?.published ?? [];
  const shown = published.slice(0, SHOWN_MAX);
  const count = published.length + (step?.morePublished ?? 0);
  return (
    <Card label="Causation" className="flex min-h-0 flex-col overflow-hidden">
      <CardHeader
        title="Causation"
        sub={<span className="mono">{elideMiddle(correlationId)}</span>}
      >
        <ButtonLink
          href={paths.conversation(correlationId, { subject, ...machineParamOf(instance) })}
          kind="ghost"
          size="sm"
          after="arrow"
        >
          Open
        </ButtonLink>
      </CardHeader>
      <dl className="grid min-h-0 flex-1 auto-rows-min grid-cols-[auto_minmax(0,1fr)] gap-x-3.5 overflow-y-auto px-3.5 py-2 text-12 leading-[19px]">
        <dt className="text-ink-3">caused by</dt>
        <dd className="truncate">
          {step?.causeKind === "event" ? (
            <EnvelopeLink correlationId={correlationId} id={step.causeRef ?? step.causeId}>
              {step.causeType ?? elideMiddle(step.causeId)}
            </EnvelopeLink>
          ) : (
            <span className="text-ink-2">{causeLabel(step?.causeKind)}</span>
          )}
        </dd>
        <dt className="text-ink-3">published</dt>
        <dd className="min-w-0">
          {shown.map(({ id, type }) => (
            <div key={id} className="truncate">
              <EnvelopeLink correlationId={correlationId} id={id}>
                {type}
              </EnvelopeLink>
            </div>
          ))}
          {count === 0 && <span className="text-ink-2">nothing in this transition</span>}
          {count > shown.length && (
            <span className="text-ink-3">
              {shown.length === 0
                ? `${formatPlural(count, "envelope")}, not listed`
                : `and ${formatCount(count - shown.length)} more`}
            </span>
          )}
        </dd>
      </dl>
      <p className="flex-none border-t border-line px-3.5 py-1.5 text-12 text-ink-3">
        {formatKnownCount(chain.envelopes, chain.envelopes >= chain.envelopesMax)}{" "}
        {chain.envelopes === 1 ? "envelope" : "envelopes"} in the conversation
      </p>
    </Card>
  );
}

function causeLabel(kind: string | undefined): string {
  if (kind === "effect") return "a service result";
  if (kind === "timer") return "a timer";
  return kind === "command" ? "an operator" : "not recorded";
}
