import { dataToBytes } from "../../envelope/data-bytes.ts";
import { DEFAULT_CONTENT_TYPE, type Envelope } from "../../envelope/envelope.ts";
import { readEnvelope } from "../../envelope/read-envelope.ts";
import { InvalidConfigError } from "../../kernel/errors.ts";
import type { FeedRecord } from "../../projects/feed.ts";
import type { FeedEncoding } from "./feed-encoding.ts";
import {
  type StateChange,
  stateChangeFields,
  stateChangeId,
  stateChangeJson,
} from "./state-change.ts";

const CONTENT_TYPE = "application/json";
const FIRST_REVISION = 1;
const FIRST_SCHEMA_VERSION = 1;
/** Envelope extensions that supply the message's fingerprint and serializer id. */
const FINGERPRINT_EXTENSION = "fingerprint";
const SERIALIZER_EXTENSION = "serializerid";

export interface StateChangeOptions {
  /** The name of the store that the changes come from; defaults to the topic. */
  readonly store?: string;
  /** First part of every address; default `sagascope`. */
  readonly root?: string;
  /** The fingerprint to use for envelopes without a `fingerprint` extension. */
  readonly fingerprint?: string;
  /** The payload content type to use for envelopes without one; default `application/json`. */
  readonly payloadContentType?: string;
}

/**
 * Encodes events as `statesman.state-change/v1`, for consumers of Statesman outboxes. An event becomes a change of
 * `<machine>/<subject>`, or of `<source>/<subject>` if no machine published it. The event id is the address's
 * partition, since one step may publish several events at one revision.
 *
 * @throws {InvalidConfigError} if a setting is blank
 */
export function stateChangeEncoding(options: StateChangeOptions = {}): FeedEncoding {
  for (const setting of ["store", "root", "payloadContentType"] as const) {
    if (options[setting]?.trim() === "") throw new InvalidConfigError(setting, "must not be blank");
  }
  return {
    batchContentType: CONTENT_TYPE,
    encode: (record) => {
      const change = stateChangeOf(record, options);
      return {
        messageId: stateChangeId(change),
        contentType: CONTENT_TYPE,
        body: stateChangeJson(change),
        fields: stateChangeFields(change),
      };
    },
  };
}

/** @throws {EnvelopeCorruptError} if the stored event is not a valid envelope */
export function stateChangeOf(record: FeedRecord, options: StateChangeOptions): StateChange {
  const envelope = readEnvelope(record.envelope);
  const { machineid, subject = "", correlationid, causationid } = envelope;
  const payload = payloadOf(envelope, record, options);
  const fingerprint = extensionText(envelope, FINGERPRINT_EXTENSION) ?? options.fingerprint;
  return {
    store: options.store ?? record.topic,
    address: {
      root: options.root ?? "sagascope",
      path: `${machineid ?? record.source}/${subject}`,
      partition: record.id,
    },
    revision: record.revision ?? FIRST_REVISION,
    globalPosition: BigInt(record.position),
    occurredAt: record.recordedAt,
    operation: "Publish",
    status: "Committed",
    valueType: record.type,
    schemaVersion: majorOf(envelope.machineversion),
    source: record.source,
    ...(fingerprint === undefined ? {} : { fingerprint }),
    ...payload,
    ...(correlationid === undefined ? {} : { correlationId: correlationid }),
    ...(causationid === undefined ? {} : { causationId: causationid }),
    metadata: Object.fromEntries(
      Object.entries(envelope.extensions).map(([name, value]) => [name, String(value)]),
    ),
  };
}

function payloadOf(
  envelope: Envelope,
  record: FeedRecord,
  options: StateChangeOptions,
): Pick<StateChange, "payload" | "contentType" | "serializerId"> {
  if (envelope.data === undefined) return {};
  const named = (JSON.parse(record.envelope) as { readonly datacontenttype?: unknown })
    .datacontenttype;
  const serializerId = extensionText(envelope, SERIALIZER_EXTENSION);
  return {
    payload: dataToBytes(envelope),
    contentType:
      typeof named === "string" ? named : (options.payloadContentType ?? DEFAULT_CONTENT_TYPE),
    ...(serializerId === undefined ? {} : { serializerId }),
  };
}

function extensionText(envelope: Envelope, extension: string): string | undefined {
  const value = envelope.extensions[extension];
  return value === undefined ? undefined : String(value);
}

/** The major version: `3` for `3.1.0`. A missing or non-numeric version counts as 1. */
function majorOf(version: string | undefined): number {
  const [, major] = /^(\d{1,9})/.exec(version ?? "") ?? [];
  return major === undefined ? FIRST_SCHEMA_VERSION : Number(major);
}
