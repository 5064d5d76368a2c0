import {
  bodyJson,
  escapePointerName,
  isJsonObject,
  pointerNames,
  propertyText,
  readArrival,
  type Sample,
  valueAt,
} from "@sagascope/core/internal";
import { type Framework, findFramework, GENERIC_TYPE, PATTERN } from "./frameworks.ts";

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
  readonly hasObjectPattern?: boolean;
  /** Its type is undefined if it is the {@link GENERIC_TYPE}. */
  readonly cloudEvent?: { readonly type: string | undefined; readonly source: string } | undefined;
  readonly framework?: Framework | undefined;
}

/** Undefined if the message is neither JSON nor a CloudEvent. */
export function rowOf(sample: Sample): Row | undefined {
  const { body, headers, properties } = sample.message;
  const hasSchemaId = body[0] === 0;
  const outer = bodyJson(hasSchemaId ? body.subarray(SCHEMA_ID_BYTES) : body);
  // With Connect's schemas, Debezium's outbox router puts the string beside a schema.
  const text = hasKeys(outer, "schema", "payload") ? valueAt(outer, "/payload") : outer;
  const inner =
    typeof text === "string" && text.startsWith("{") ? bodyJson(Buffer.from(text)) : undefined;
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

  const pattern = valueAt(json, PATTERN);
  const hasObjectPattern = isJsonObject(pattern) && hasKeys(json, "data");
  if (hasObjectPattern) values.set(PATTERN, Object.values(pattern).join("."));
  if (event?.subject !== undefined) values.set(SUBJECT, event.subject);
  const type = event?.type === GENERIC_TYPE ? undefined : event?.type;
  const cloudEvent = event && { type, source: event.source };
  const framework = event ? undefined : findFramework(values);
  const isQuoted = inner !== undefined;
  return { sample, values, hasSchemaId, isQuoted, hasObjectPattern, cloudEvent, framework };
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
  if (field === "" || field.startsWith("/")) return ["body", field];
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

/** The outermost of the fields that has this text, or this last name. */
export function findNamed(fields: readonly Field[], name: string): Field | undefined {
  return fields
    .filter((one) => fieldText(one) === name || leafOf(one) === name)
    .sort((a, b) => a.length - b.length)[0];
}

/** The words of a field's names in lower case: `order`, `customer` and `id` for `/order/customerId`. */
export function wordsOf(field: Field): string[] {
  const spaced = partsOf(field)[1].replace(/([a-z])([A-Z])/g, "$1 $2");
  return spaced.toLowerCase().match(/[a-z\d]+/g) ?? [];
}
