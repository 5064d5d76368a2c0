import type { JsonValue } from "../kernel/json.ts";

/** The only supported CloudEvents version. */
export const SPECVERSION = "1.0";

/** The extension that counts an envelope's attempts. Informational only: the engine never bases a decision on it. */
export const ATTEMPT_EXTENSION = "xsmattempt";

/** Maximum nesting depth within `data`; `data` itself has depth 0. */
export const MAX_DATA_DEPTH = 64;

/** Default maximum size of an encoded envelope, in UTF-8 bytes, inclusive: 1 MiB. */
export const DEFAULT_MAX_BYTES = 1_048_576;

/** Maximum length of an attribute value, in Unicode characters. Extension values have no separate limit. */
export const MAX_ATTRIBUTE_CHARACTERS = 1_024;

export const DEFAULT_CONTENT_TYPE = "application/json";

export const DEFAULT_SOURCE = "xsm";

/** The value types that CloudEvents allows for an extension. Numbers must be integers. */
export type ExtensionValue = string | number | boolean;

/**
 * A CloudEvents 1.0 event. Deeply frozen, and shares no references with its input.
 *
 * `id` is the idempotency key; `subject` is the instance's key and the unit of ordering. Extensions are nested here and
 * flat on the wire. Binary data is held as `{ data_base64: "…" }`, so that it stays JSON.
 */
export interface Envelope {
  readonly specversion: typeof SPECVERSION;
  readonly id: string;
  readonly type: string;
  readonly source: string;
  readonly subject?: string;
  /** RFC 3339 by convention; any text unless decoded with `time: "strict"`. */
  readonly time?: string;
  readonly datacontenttype: string;
  /** The event's data. Absent when the event has none; never `null`. */
  readonly data?: JsonValue;
  /** An id shared by all the events of one conversation, such as one business process. */
  readonly correlationid?: string;
  /** The id of the envelope that caused this one. */
  readonly causationid?: string;
  readonly machineid?: string;
  readonly machineversion?: string;
  readonly extensions: Readonly<Record<string, ExtensionValue>>;
}

/** The string attributes of an envelope, in wire order. On the wire, `data` follows `datacontenttype`. */
export const TEXT_ATTRIBUTES = [
  "id",
  "type",
  "source",
  "subject",
  "time",
  "datacontenttype",
  "correlationid",
  "causationid",
  "machineid",
  "machineversion",
] as const;

const ATTRIBUTES: ReadonlySet<string> = new Set(["specversion", "data", ...TEXT_ATTRIBUTES]);

/** Whether a name is a built-in attribute, and so cannot be used for an extension. */
export function isEnvelopeAttribute(name: string): boolean {
  return ATTRIBUTES.has(name);
}
