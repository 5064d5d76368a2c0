import { paths } from "@/lib/paths.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Link } from "@/ui/link.tsx";
import type { EventType } from "../document.ts";

type Party = EventType["producers"][number];

const KINDS = {
  machine: "machine",
  import: "imported service",
  observer: "external service",
  relay: "relay",
  feed: "feed",
} as const satisfies Record<Party["kind"], string>;

/** The producers or consumers of an event type. */
export function PartiesCard(props: {
  readonly title: string;
  readonly parties: readonly Party[];
  /** Shown if there are none. */
  readonly none: string;
}) {
  const { title, parties, none } = props;
  return (
    <Card label={title} className="flex-none">
      <CardHeader title={title} sub={String(parties.length)} />
      {parties.length === 0 ? (
        <p className="px-3.5 py-2.5 text-12 text-ink-3">{none}</p>
      ) : (
        <ul className="px-3.5 py-1.5 text-12 wrap-anywhere">
          {parties.map((party) => (
            <li key={`${party.kind} ${party.name} ${party.topic}`} className="py-1">
              <PartyName party={party} />
              <p className="text-ink-3">
                {KINDS[party.kind]}
                {party.project !== null && ` of ${party.project}`}, on{" "}
                <span className="mono">{party.topic}</span>
              </p>
            </li>
          ))}
        </ul>
      )}
    </Card>
  );
}

function PartyName({ party: { kind, name } }: { readonly party: Party }) {
  if (kind !== "machine" && kind !== "import") return <span className="mono">{name}</span>;
  return (
    <Link href={paths.asyncapiDocument(kind, name)} className="mono link">
      {name}
    </Link>
  );
}
