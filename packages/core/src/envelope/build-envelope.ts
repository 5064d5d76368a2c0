import { InvalidJsonError } from "../kernel/errors.ts";
import { isJsonObject, type JsonValue } from "../kernel/json.ts";
import { toStoredJson } from "../kernel/lost-values.ts";
import { checkExtensions } from "./check-extensions.ts";
import { checkText } from "./check-text.ts";
import type { Envelope } from "./envelope.ts";
import { DEFAULT_CONTENT_TYPE, MAX_DATA_DEPTH, SPECVERSION, TEXT_ATTRIBUTES } from "./envelope.ts";
import { EnvelopeCorruptError } from "./errors.ts";
import { isRfc3339 } from "./rfc3339.ts";

/** How strictly attributes are validated. */
export interface EnvelopeChecks {
  /** `lenient`, the default, accepts any string as `time`, for older producers; `strict` requires RFC 3339. */
  readonly time?: "lenient" | "strict";
}

/** The unvalidated attributes of an envelope, with `extensions` as a nested object. */
export type EnvelopeParts = Readonly<Record<string, unknown>>;

/**
 * Marks an envelope as validated. The property is non-enumerable, so copies lose it, and it points to the envelope
 * itself, so inheriting objects do not match. A WeakSet would instead grow with every envelope created between two full
 * garbage collections.
 */
const BUILT = Symbol("built");
const ORIGIN = Symbol("origin");

/**
 * How an envelope was received. Only received envelopes have an origin, and their extension names follow the lenient
 * rule.
 */
interface Origin {
  /** The JSON text of the data. Lazy, because handling an event does not need it. */
  readonly dataText?: () => string | undefined;
}

/** How an envelope was received; undefined for one that was built from values or decoded strictly. */
export function originOf(envelope: Envelope): Origin | undefined {
  return Reflect.get(envelope, ORIGIN);
}

/**
 * Validate all parts and build a frozen envelope.
 *
 * @param checkedData - already validated data, which is reused without copying if it is identical to `parts.data`
 * @throws {EnvelopeCorruptError} naming the first attribute that is missing or malformed
 */
export function buildEnvelope(
  parts: EnvelopeParts,
  checks: EnvelopeChecks = {},
  checkedData?: JsonValue,
  origin?: Origin,
): Envelope {
  if (parts.specversion !== SPECVERSION) {
    throw new EnvelopeCorruptError("specversion", `must be the string "${SPECVERSION}"`);
  }
  const attributes: Record<string, unknown> = { specversion: SPECVERSION };
  for (const name of TEXT_ATTRIBUTES) {
    const text = checkText(name, parts[name]);
    if (text !== undefined) attributes[name] = text;
  }
  checkTime(attributes.time, checks);
  attributes.datacontenttype ??= DEFAULT_CONTENT_TYPE;
  const data = parts.data === checkedData ? checkedData : checkData(parts.data, parts.type);
  if (data !== undefined) attributes.data = data;
  attributes.extensions = checkExtensions(parts.extensions, origin !== undefined);
  if (origin !== undefined) Object.defineProperty(attributes, ORIGIN, { value: origin });

  Object.defineProperty(attributes, BUILT, { value: attributes });
  return Object.freeze(attributes) as unknown as Envelope;
}

/** Add data without copying it. It must be deeply frozen JSON within `MAX_DATA_DEPTH`. */
export function withCheckedData(envelope: Envelope, data: JsonValue): Envelope {
  return buildEnvelope({ ...envelope, data }, {}, data);
}

/** Return the envelope itself if `buildEnvelope` already validated it, and otherwise a validated copy. */
export function ensureEnvelope(envelope: Envelope): Envelope {
  const isBuilt = isJsonObject(envelope) && Reflect.get(envelope, BUILT) === envelope;
  return isBuilt ? envelope : buildEnvelope({ ...envelope });
}

function checkTime(time: unknown, checks: EnvelopeChecks): void {
  if (checks.time !== "strict" || time === undefined) return;
  if (typeof time !== "string" || !isRfc3339(time)) {
    throw new EnvelopeCorruptError("time", "must be an RFC 3339 timestamp");
  }
}

/** Validate and copy an envelope's data. `null` counts as absent. */
function checkData(data: unknown, type: unknown): JsonValue | undefined {
  if (data === undefined || data === null) return undefined;
  return copyData(data, type) ?? undefined;
}

function copyData(data: unknown, type: unknown): JsonValue {
  try {
    return toStoredJson(data, `data of event '${type}'`, MAX_DATA_DEPTH);
  } catch (error) {
    if (!(error instanceof InvalidJsonError)) throw error;
    const problem =
      error.reason === "depth"
        ? `is nested deeper than ${MAX_DATA_DEPTH}`
        : `cannot be written as JSON: ${error.message}`;
    throw new EnvelopeCorruptError("data", problem, { cause: error });
  }
}
