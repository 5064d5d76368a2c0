/** The wire format's name. It is versioned independently of the records' schema version. */
export const STATE_CHANGE_FORMAT = "statesman.state-change/v1";

/** The address of a piece of state. */
export interface StateAddress {
  readonly root: string;
  readonly path: string;
  readonly partition: string;
}

/** A state change message in Statesman's format. */
export interface StateChange {
  readonly store: string;
  readonly address: StateAddress;
  /** The number of this change among the changes of its address. */
  readonly revision: number;
  /** The position in one store's feed; meaningless in another store. */
  readonly globalPosition: bigint;
  readonly occurredAt: Date;
  readonly operation: string;
  readonly status: string;
  readonly valueType: string;
  readonly schemaVersion: number;
  readonly source: string;
  readonly fingerprint?: string;
  /** The payload's content type; absent exactly when there is no payload. */
  readonly contentType?: string;
  /** The payload's serializer; never inferred. */
  readonly serializerId?: string;
  /** The change's payload. It is opaque: forwarded, never parsed. */
  readonly payload?: Uint8Array;
  readonly correlationId?: string;
  readonly causationId?: string;
  readonly metadata: Readonly<Record<string, string>>;
  readonly error?: string;
}

/** An address as text: `root::path::partition`. */
export function canonicalAddress({ root, path, partition }: StateAddress): string {
  return `${root}::${path}::${partition}`;
}

/** The id that consumers deduplicate by. Unlike positions, it is stable across exports, restores and replays. */
export function stateChangeId({
  store,
  address,
  revision,
}: Pick<StateChange, "store" | "address" | "revision">): string {
  return `${store}/${canonicalAddress(address)}#${revision}`;
}

type Member = readonly [name: string, json: string | undefined];

/**
 * The message as JSON: camelCase, with enums by name. Absent fields are omitted, so adding an optional field does not
 * change older messages. `globalPosition` is a JSON number with all its digits; readers that parse numbers as doubles
 * should key on `messageId`. Cache lifetimes are omitted on purpose, since they are not part of a change.
 */
export function stateChangeJson(change: StateChange): string {
  const members = membersOf(change).flatMap(([name, json]) =>
    json === undefined ? [] : [`${JSON.stringify(name)}:${json}`],
  );
  return `{${members.join(",")}}`;
}

/** The same message as flat text fields, with the payload as bytes. */
export function stateChangeFields(
  change: StateChange,
): readonly (readonly [string, string | Uint8Array])[] {
  return membersOf(change).flatMap(([name, json]): (readonly [string, string | Uint8Array])[] => {
    if (json === undefined) return [];
    if (name === "payload") return [[name, change.payload ?? new Uint8Array()]];
    return [[name, json.startsWith('"') ? (JSON.parse(json) as string) : json]];
  });
}

function membersOf(change: StateChange): readonly Member[] {
  const { address, payload } = change;
  const bytes = payload === undefined ? undefined : Buffer.from(payload);
  return [
    ["format", text(STATE_CHANGE_FORMAT)],
    ["messageId", text(stateChangeId(change))],
    ["store", text(change.store)],
    ["root", text(address.root)],
    ["path", text(address.path)],
    ["partition", text(address.partition)],
    ["address", text(canonicalAddress(address))],
    ["revision", String(change.revision)],
    ["globalPosition", change.globalPosition.toString()],
    ["occurredAt", text(change.occurredAt.toISOString())],
    ["operation", text(change.operation)],
    ["status", text(change.status)],
    ["valueType", text(change.valueType)],
    ["schemaVersion", String(change.schemaVersion)],
    ["source", text(change.source)],
    ["fingerprint", text(change.fingerprint)],
    ["contentType", bytes && text(change.contentType)],
    ["serializerId", bytes && text(change.serializerId)],
    ["payload", bytes && text(bytes.toString("base64"))],
    ["correlationId", text(change.correlationId)],
    ["causationId", text(change.causationId)],
    ["metadata", JSON.stringify(change.metadata)],
    ["error", text(change.error)],
  ];
}

function text(value: string | undefined): string | undefined {
  return value === undefined ? undefined : JSON.stringify(value);
}
