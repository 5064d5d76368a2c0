import {
  bodyJson,
  escapePointerName,
  pointerNames,
  propertyText,
  readArrival,
  type Sample,
} from "@sagascope/core/internal";

/**
 * Where a value is in a message: a JSON Pointer into the body, `header:NAME`, `property:NAME`, or `key:POINTER` for a
 * Kafka key that is itself JSON.
 */
export type Field = string;

export const ROUTING_KEY: Field = "property:routingKey";
export const SUBJECT: Field = "property:subject";

const PROPERTIES = ["routingKey", "type", "correlationId"];
const FIELDS_MAX = 300;
const DEPTH_MAX = 6;
const SCHEMA_ID_BYTES = 5;
/** Kafka Connect's schema, and Debezium's earlier row and position. */
const CONNECT_METADATA = /^\/schema$|^(\/payload)?\/(before|source|transaction)$/;

/** A sampled message that can be decoded, with the text of each of its fields. */
export interface Row {
  readonly sample: Sample;
  readonly values: ReadonlyMap<Field, string>;
  /** Whether the body begins with a Schema Registry id. */
  readonly hasSchemaId: boolean;
  /** Whether the body is JSON inside a JSON string, as when a serialiser is given text that is JSON already. */
  readonly isQuoted?: boolean;
  readonly cloudEvent?: { readonly type: string; readonly source: string } | undefined;
}

/** Undefined if the message is neither JSON nor a CloudEvent. */
export function rowOf(sample: Sample): Row | undefined {
  const { body, headers, properties } = sample.message;
  const hasSchemaId = body[0] === 0;
  const outer = bodyJson(hasSchemaId ? body.subarray(SCHEMA_ID_BYTES) : body);
  const inner =
    typeof outer === "string" && outer.startsWith("{") ? bodyJson(Buffer.from(outer)) : undefined;
  const json = inner ?? outer;
  const arrival = readArrival({ body, headers }, {});
  const event = arrival.kind === "envelope" ? arrival.envelope : undefined;
  if (json === undefined && event === undefined) return undefined;

  const values = new Map<Field, string>();
  const isConnect = hasKeys(json, "schema", "payload") || hasKeys(json, "op", "after");
  const add = (field: Field, value: unknown, depth = 0): void => {
    if (values.size >= FIELDS_MAX || depth > DEPTH_MAX) return;
    if (isConnect && CONNECT_METADATA.test(field)) return;
    if (typeof value !== "object") {
      if (field !== "" && value !== undefined && value !== "") values.set(field, String(value));
      return;
    }
    const members = Object.entries(Array.isArray(value) ? value.slice(0, 1) : (value ?? {}));
    for (const [name, member] of members)
      add(`${field}/${escapePointerName(name)}`, member, depth + 1);
  };
  for (const name of PROPERTIES) add(`property:${name}`, propertyText(properties[name]));
  const key = propertyText(properties.key) ?? "";
  const keyJson = /^["{]/.test(key) ? bodyJson(Buffer.from(key)) : undefined;
  if (keyJson !== undefined) add("key:", keyJson);
  else if (!key.startsWith("0x")) add("property:key", key);
  for (const [name, value] of Object.entries(headers)) add(`header:${name}`, value);
  add("", event === undefined ? json : event.data);

  const cloudEvent = event && { type: event.type, source: event.source };
  // An event's own subject is never replaced, so no other field of it can be the order id.
  const own = event?.subject === undefined ? values : new Map([[SUBJECT, event.subject]]);
  return { sample, values: own, hasSchemaId, isQuoted: inner !== undefined, cloudEvent };
}

function hasKeys(json: unknown, ...keys: readonly string[]): boolean {
  return typeof json === "object" && json !== null && keys.every((key) => key in json);
}

/** Why a message that has no {@link rowOf} cannot be read. */
export function formatOf({ message: { body } }: Sample): string {
  if (body[0] === 0) return "Avro or Protobuf, from a Schema Registry";
  return body[0] === 0xac && body[1] === 0xed ? "serialised Java objects" : "not JSON";
}

/** A field's kind, and its name or pointer. */
export function partsOf(field: Field): readonly [kind: string, name: string] {
  if (field.startsWith("/")) return ["body", field];
  const colon = field.indexOf(":");
  return [field.slice(0, colon), field.slice(colon + 1)];
}

/** A field's last name, such as `id` for `/order/id`. */
export function leafOf(field: Field): string {
  const [kind, name] = partsOf(field);
  if (kind === "key") return "key";
  if (kind !== "body") return name;
  return pointerNames(name).findLast((part) => part !== "0") ?? "";
}

/** A field as it is printed. `--order-id` accepts the same text. */
export function fieldText(field: Field): string {
  return /^(key|property):/.test(field) ? leafOf(field) : field;
}
