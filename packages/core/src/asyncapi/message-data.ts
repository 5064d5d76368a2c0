import type { JsonObject } from "../kernel/json.ts";
import { flattened, partOf } from "../schemas/resolve-schema.ts";
import { SAGA_EVENT_OF } from "./extensions.ts";
import type { OutlineMessage } from "./outline.ts";
import { type DataField, type FieldTable, fieldTable } from "./schema-fields.ts";
import { createShapeReader, findMember } from "./schema-shape.ts";

export type { DataField };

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

/** Flatten a message's data into a table of fields. Pure; a recursive schema is shown once. */
export function messageData(
  document: JsonObject,
  message: Pick<OutlineMessage, "payload" | "dataSchema">,
): MessageData {
  const payload = flattened(document, message.payload);
  const { specversion, data: own } = partOf(payload.properties);
  const isEnvelope = specversion !== undefined && own !== undefined;
  const data = flattened(document, isEnvelope ? own : message.payload);
  const read = createShapeReader(document);
  const whole = read(message.payload);
  const inner = isEnvelope
    ? findMember(read, whole, { kind: "property", name: "data" })
    : undefined;
  return {
    origin: originOf(message, data, isEnvelope),
    isEnvelope,
    ...(typeof data.description === "string" && { description: data.description }),
    ...fieldTable(read, inner ?? whole, inner ? "data" : ""),
  };
}

/** The fields of a message that are not its data. `envelope` applies only if the payload is an envelope. */
export function otherFields(
  document: JsonObject,
  message: Pick<OutlineMessage, "payload" | "headers">,
  part: "envelope" | "headers",
): FieldTable {
  const read = createShapeReader(document);
  return part === "headers"
    ? fieldTable(read, read(message.headers), "headers")
    : fieldTable(read, read(message.payload), "", "data");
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
