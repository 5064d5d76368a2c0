import type { ReactNode } from "react";
import { paths } from "@/lib/paths.ts";
import { Link } from "@/ui/link.tsx";
import type { EventType, Message } from "../document.ts";

type Address = Message["addresses"][number];

/** What a partner needs besides the schema: the addresses, the instance key and the replies. */
export function MessageFacts(props: {
  readonly message: Message;
  readonly ofType: EventType | undefined;
}) {
  const { addresses, keys, replies, copied } = props.message;
  const addressesFor = (direction: Address["direction"]) =>
    addresses
      .filter((address) => address.direction === direction)
      .map((address) => <AddressLine key={JSON.stringify(address)} address={address} />);
  const { repliesTo = [], copied: copiedByThis = [] } = props.ofType ?? {};
  const facts: readonly (readonly [string, readonly ReactNode[]])[] = [
    ["Send it to", addressesFor("receives")],
    ["Receive it at", addressesFor("sends")],
    ["Instance key", keys.map((key) => <KeyLine key={JSON.stringify(key)} {...key} />)],
    ["Replies", [...replies.map(typeLink), ...copyRule(copied)]],
    ["Reply to", [...repliesTo.map(typeLink), ...copyRule(copiedByThis)]],
  ];
  const shown = facts.filter(([, lines]) => lines.length > 0);
  if (shown.length === 0) return null;
  return (
    <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-3.5 gap-y-1.5 border-b border-line px-3.5 py-2.5 text-12 wrap-anywhere">
      {shown.map(([name, lines]) => (
        <div key={name} className="contents">
          <dt className="whitespace-nowrap text-ink-3">{name}</dt>
          <dd>{lines}</dd>
        </div>
      ))}
    </dl>
  );
}

function copyRule(attributes: readonly string[]): readonly ReactNode[] {
  if (attributes.length === 0) return [];
  return [
    <p key="copy" className="text-ink-2">
      A reply must copy these attributes of the command:{" "}
      <span className="mono">{attributes.join(", ")}</span>.
    </p>,
  ];
}

function typeLink(type: string): ReactNode {
  return (
    <p key={type}>
      <Link href={paths.eventType(type)} className="mono link">
        {type}
      </Link>
    </p>
  );
}

function KeyLine({ machine, field, fallback }: Message["keys"][number]) {
  return (
    <p>
      <span className="mono">{field}</span>
      {fallback && (
        <>
          , or else <span className="mono">{fallback}</span>,
        </>
      )}{" "}
      <span className="text-ink-2">for {machine}</span>
    </p>
  );
}

function AddressLine({ address }: { readonly address: Address }) {
  const { protocol, host, kind, exchange, notes } = address;
  const server = `${protocol}://${host}`;
  if (kind === "path") return <p className="mono">POST {server + address.address}</p>;
  return (
    <p>
      {exchange !== undefined && (
        <>
          exchange <span className="mono">{exchange}</span>,{" "}
        </>
      )}
      {address.address !== null && (
        <>
          {kind} <span className="mono">{address.address || '""'}</span>{" "}
        </>
      )}
      <span className="text-ink-2">
        on <span className="mono">{server}</span>
      </span>
      {notes.length > 0 && <span className="block text-ink-3">{notes.join(" ")}</span>}
    </p>
  );
}
