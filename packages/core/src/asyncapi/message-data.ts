import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { flattened, listOf, partOf, resolved } from "../schemas/resolve-schema.ts";
import { constraintWords } from "./constraint-words.ts";
import { SAGA_EVENT_OF } from "./extensions.ts";
import type { OutlineMessage } from "./outline.ts";
import { alternativesOf, unitedFields } from "./united-fields.ts";

/** One field of a message's data, in reading order. */
export interface DataField {
  /** The field's path, in the notation used by document changes: `data.lines[].price`. */
  readonly path: string;
  readonly name: string;
  /** The nesting depth; 0 for top-level fields. */
  readonly depth: number;
  readonly type: string;
  readonly isRequired: boolean;
  /** The field's description and constraints as text; may be empty. */
  readonly meaning: string;
}

/** A message's data, as its document describes it. */
export interface MessageData {
  /**
   * The source of the schema: explicitly `declared`, `inferred` from real envelopes, only the fields `named` by the
   * chart, or `any` object.
   */
  readonly origin: "declared" | "inferred" | "named" | "any";
  /** Whether the data is an envelope's `data`, as opposed to the whole payload. */
  readonly isEnvelope: boolean;
  /** The description of the schema as a whole. */
  readonly description?: string;
  readonly fields: readonly DataField[];
  /** Whether `fields` was truncated. */
  readonly isCut: boolean;
}

const FIELDS_MAX = 300;
const DEPTH_MAX = 6;

/** Flatten a message's data into a table of fields. Pure; a recursive schema is shown once. */
export function messageData(
  document: JsonObject,
  message: Pick<OutlineMessage, "payload" | "dataSchema">,
): MessageData {
  const payload = flattened(document, message.payload);
  const { specversion, data: own } = partOf(payload.properties);
  const isEnvelope = specversion !== undefined && own !== undefined;
  const schema = isEnvelope ? own : message.payload;
  const data = flattened(document, schema);
  const found: DataField[] = [];
  for (const field of fieldsOf(document, schema, isEnvelope ? "data" : "", 0, []))
    if (found.push(field) > FIELDS_MAX) break;
  return {
    origin: originOf(message, data, isEnvelope),
    isEnvelope,
    ...(typeof data.description === "string" && { description: data.description }),
    fields: found.slice(0, FIELDS_MAX),
    isCut: found.length > FIELDS_MAX,
  };
}

function originOf(
  { dataSchema }: Pick<OutlineMessage, "dataSchema">,
  data: JsonObject,
  isEnvelope: boolean,
): MessageData["origin"] {
  if (data["x-inferred"] !== undefined) return "inferred";
  if (dataSchema !== undefined || !isEnvelope || data[SAGA_EVENT_OF] !== undefined)
    return "declared";
  return Object.keys(partOf(data.properties)).length > 0 ? "named" : "any";
}

function* fieldsOf(
  document: JsonObject,
  source: JsonValue | undefined,
  path: string,
  depth: number,
  above: readonly unknown[],
): Generator<DataField> {
  const { oneOf, anyOf } = flattened(document, source);
  const targets = [source, ...listOf(oneOf ?? anyOf)].map((one) => resolved(document, one));
  if (depth > DEPTH_MAX || targets.some((target) => above.includes(target))) return;
  const { properties, required, onlyIn } = unitedFields(document, source);
  for (const [name, inner] of properties) {
    const schema = flattened(document, inner);
    const at = path === "" ? name : `${path}.${name}`;
    const variants = onlyIn.get(name);
    yield {
      path: at,
      name,
      depth,
      type: typeWords(document, schema),
      isRequired: required.has(name),
      meaning: [variants && `in ${variants.join(" or ")}`, meaningOf(document, schema)]
        .filter(Boolean)
        .join("; "),
    };
    const { items } = [schema, ...alternativesOf(document, schema)].find((one) => one.items) ?? {};
    yield* fieldsOf(document, items ?? inner, items ? `${at}[]` : at, depth + 1, [
      ...above,
      ...targets,
    ]);
  }
}

function typeWords(document: JsonObject, schema: JsonObject): string {
  const { type, format, items, enum: values, oneOf, anyOf } = schema;
  if (Array.isArray(values)) return "enum";
  if (items !== undefined) return `array of ${typeWords(document, flattened(document, items))}`;
  if (oneOf !== undefined || anyOf !== undefined) return "one of several";
  if (type === "string" && typeof format === "string") return format;
  return type === undefined ? "any" : [type].flat().join(" or ");
}

function meaningOf(document: JsonObject, schema: JsonObject): string {
  const { description, title, items, oneOf, anyOf } = schema;
  const words =
    typeof description === "string" ? description : typeof title === "string" ? title : "";
  const ofItems = constraintWords(flattened(document, items));
  return [
    words,
    ...constraintWords(schema),
    ofItems.length === 0 ? "" : `each item: ${ofItems.join(", ")}`,
    listOf(oneOf ?? anyOf)
      .map((option) => optionWords(document, flattened(document, option)))
      .join(" or "),
  ]
    .filter((part) => part !== "")
    .join("; ");
}

/** One alternative of a union, such as a nullable field. */
function optionWords(document: JsonObject, option: JsonObject): string {
  const type = typeWords(document, option);
  const constraints = constraintWords(option);
  return constraints.length === 0 ? type : `${type} (${constraints.join(", ")})`;
}
