import type { Clock } from "../kernel/clock.ts";
import { systemClock } from "../kernel/clock.ts";
import type { MintId } from "../kernel/ids.ts";
import { newId } from "../kernel/ids.ts";
import { isDate } from "../kernel/realm.ts";
import { buildEnvelope, ensureEnvelope, originOf } from "./build-envelope.ts";
import type { Envelope, ExtensionValue } from "./envelope.ts";
import { ATTEMPT_EXTENSION, DEFAULT_SOURCE, SPECVERSION } from "./envelope.ts";
import { EnvelopeCorruptError } from "./errors.ts";

/** The input of `createEnvelope`; omitted attributes get a default or stay unset. */
export interface NewEnvelope {
  /** The event's type, by which routes select it. */
  readonly type: string;
  /** What the event is about, such as an order id. By default, it selects the instance. */
  readonly subject?: string;
  /** Any JSON-serializable value. It is copied. */
  readonly data?: unknown;
  /** The event's source; `xsm` by default. */
  readonly source?: string;
  /** The event's id; a new UUIDv7 by default. */
  readonly id?: string;
  /** The event's time; the current time by default. */
  readonly time?: string | Date;
  /** The media type of `data`; `application/json` by default. */
  readonly datacontenttype?: string;
  /** The id that all events of one conversation share. */
  readonly correlationid?: string;
  /** The id of the event that caused this one. */
  readonly causationid?: string;
  /** The id of the machine that published the event. */
  readonly machineid?: string;
  /** The version of the machine that published the event. */
  readonly machineversion?: string;
  /** Further CloudEvents attributes, such as `traceparent`. */
  readonly extensions?: Readonly<Record<string, ExtensionValue | undefined>>;
}

/** Injectable sources of ids and time. */
export interface EnvelopeSources {
  readonly clock?: Clock;
  readonly mintId?: MintId;
}

/**
 * Create an envelope; a missing id and time are filled in.
 *
 * @throws {EnvelopeCorruptError} naming the invalid attribute
 */
export function createEnvelope(fields: NewEnvelope, sources: EnvelopeSources = {}): Envelope {
  const { clock = systemClock, mintId = newId } = sources;
  const { id = mintId(), source = DEFAULT_SOURCE, time = clock.now() } = fields;
  const { type, subject, datacontenttype, data, extensions } = fields;
  const { correlationid, causationid, machineid, machineversion } = fields;
  return buildEnvelope({
    specversion: SPECVERSION,
    id,
    type,
    source,
    subject,
    time: timeText(time),
    datacontenttype,
    correlationid,
    causationid,
    machineid,
    machineversion,
    data,
    extensions,
  });
}

/** The changes accepted by {@link replaceEnvelope}; `undefined` removes an optional attribute. */
export type EnvelopeChanges = Partial<NewEnvelope>;

/**
 * Copy an envelope with some attributes changed. The id is kept unless `changes` sets it.
 *
 * @throws {EnvelopeCorruptError} naming the invalid attribute
 */
export function replaceEnvelope(envelope: Envelope, changes: EnvelopeChanges): Envelope {
  const checked = ensureEnvelope(envelope);
  const parts: Record<string, unknown> = { ...checked, ...changes };
  if (changes.time !== undefined) parts.time = timeText(changes.time);
  const origin = originOf(checked);
  return buildEnvelope(
    parts,
    {},
    checked.data,
    parts.data === checked.data ? origin : origin && {},
  );
}

/**
 * Copy an envelope with its attempt extension set to `attempt`.
 *
 * @throws {EnvelopeCorruptError} if `attempt` is not a non-negative integer
 */
export function withAttempt(envelope: Envelope, attempt: number): Envelope {
  const extensions = { ...envelope.extensions, [ATTEMPT_EXTENSION]: attempt };
  return replaceEnvelope(envelope, { extensions });
}

/** The value of an envelope's attempt extension, or 0 if it is absent. */
export function attemptOf(envelope: Envelope): number {
  const attempt = envelope.extensions[ATTEMPT_EXTENSION];
  return typeof attempt === "number" ? attempt : 0;
}

function timeText(time: string | Date): string {
  if (!isDate(time)) return time;
  if (Number.isNaN(time.getTime())) throw new EnvelopeCorruptError("time", "must be a valid date");
  return time.toISOString();
}
