import { type JsonValue, MAX_JSON_DEPTH, someJson } from "../kernel/json.ts";
import { hasLongNumber, textDepth } from "../kernel/json-text.ts";
import { readJson } from "../kernel/read-json.ts";
import { stringifyDoubles } from "../kernel/scan-json.ts";
import { buildEnvelope, originOf } from "./build-envelope.ts";
import type { Envelope } from "./envelope.ts";

/** The JSON text of an envelope's data as it was received; undefined if it was built from values. */
export function dataTextOf(envelope: Envelope): string | undefined {
  if (envelope.data === undefined) return undefined;
  const text = originOf(envelope)?.dataText?.();
  if (text === undefined || text.length <= MAX_JSON_DEPTH) return text;
  // Discard text that is nested too deeply, because PostgreSQL's JSON parser would overflow on it. The check on the
  // parsed value can miss such nesting when a duplicate key overrides it.
  return textDepth(text) > MAX_JSON_DEPTH ? undefined : text;
}

/** The data with every JSON number as a double, so that a schema sees the types that were sent. */
export function roundedDataOf(envelope: Envelope): JsonValue | undefined {
  const mayDiffer = someJson(
    envelope.data,
    (part) => typeof part === "string" && hasLongNumber(part),
  );
  const text = mayDiffer ? dataTextOf(envelope) : undefined;
  return text === undefined ? envelope.data : readJson(text);
}

/**
 * For an envelope built from values: encode large numbers in its data so that they are read back as numbers rather than
 * strings.
 */
export function keepingNumbers(envelope: Envelope): Envelope {
  const { data } = envelope;
  const isLarge = (part: unknown) =>
    typeof part === "number" && Math.abs(part) > Number.MAX_SAFE_INTEGER;
  if (!someJson(data, isLarge)) return envelope;
  return buildEnvelope({ ...envelope }, {}, data, { dataText: () => stringifyDoubles(data) });
}
