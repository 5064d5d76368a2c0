import { useQuery } from "@tanstack/react-query";
import { useTRPC } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";

const FIELDS_SHOWN = 12;

const ORIGINS = {
  declared: "as its schema declares",
  inferred: "inferred from recorded envelopes",
  named: "no schema is declared, but these fields are known",
  any: "",
} as const;

/** Shows an event's payload fields from the machine's AsyncAPI document, and offers an example payload. */
export function EventHelp(props: {
  readonly machineId: string;
  readonly event: string;
  readonly onFill: (payload: string) => void;
}) {
  const { machineId, event, onFill } = props;
  const trpc = useTRPC();
  const document = useQuery(trpc.asyncapi.get.queryOptions({ kind: "machine", name: machineId }));
  const message = document.data?.messages.find(
    (one) => one.direction === "receives" && (one.event === event || one.type === event),
  );
  const example = useQuery(
    trpc.asyncapi.example.queryOptions(
      { kind: "machine", name: machineId, message: message?.key ?? "" },
      { enabled: message !== undefined && message.data.fields.length > 0 },
    ),
  );
  const payload: unknown = Object(example.data?.value).data;
  if (document.isPending) return <p className="text-12 text-ink-3">Loading the payload schema…</p>;
  if (document.isError) {
    return <p className="text-12 text-ink-3">The payload schema could not be loaded.</p>;
  }
  if (!message || message.data.fields.length === 0) {
    return <p className="text-12 text-ink-3">{event} has no payload schema.</p>;
  }
  const { fields, origin } = message.data;
  const top = fields.filter(({ depth }) => depth === 0);
  return (
    <section aria-label={`Payload of ${event}`} className="rounded-2 bg-surface-2 px-3 py-2">
      <div className="flex items-center gap-2">
        <h3 className="min-w-0 flex-1 text-12">
          <b className="font-strong">Payload fields</b>{" "}
          <span className="text-ink-3">{ORIGINS[origin]}</span>
        </h3>
        <Button
          size="sm"
          disabled={payload === undefined}
          onClick={() => onFill(JSON.stringify(payload, undefined, 2))}
        >
          Fill in the fields
        </Button>
      </div>
      {example.data?.problem !== undefined && (
        <p className="text-12 text-amber">No valid example: {example.data.problem}.</p>
      )}
      <dl className="mt-1 grid grid-cols-[auto_minmax(0,1fr)] gap-x-3 text-12 leading-[19px]">
        {top.slice(0, FIELDS_SHOWN).map(({ path, name, type, isRequired, meaning }) => (
          <div key={path} className="contents">
            <dt className="mono">{name}</dt>
            <dd className="truncate text-ink-2" title={meaning}>
              {type}
              {isRequired ? "" : ", optional"}
              {meaning && <span className="text-ink-3">; {meaning}</span>}
            </dd>
          </div>
        ))}
      </dl>
      {top.length > FIELDS_SHOWN && (
        <p className="text-12 text-ink-3">and {top.length - FIELDS_SHOWN} more fields</p>
      )}
    </section>
  );
}
