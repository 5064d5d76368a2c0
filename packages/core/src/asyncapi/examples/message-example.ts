import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { partOf } from "../../schemas/resolve-schema.ts";
import { messageData } from "../message-data.ts";
import type { OutlineMessage } from "../outline.ts";
import { exampleOf, type SchemaExample } from "./schema-example.ts";

/** A validated example of a message's payload. */
export interface MessageExample extends SchemaExample {
  /** Whether the example comes from the document, as opposed to being generated. */
  readonly isFromDocument: boolean;
}

/** A valid example from an imported document, or else one generated from the schema. */
export function messageExample(
  document: JsonObject,
  message: OutlineMessage,
  { kind, name }: { readonly kind: string; readonly name: string },
): MessageExample {
  const { payload = {}, examples, direction } = message;
  const { components = {}, channels = {} } = document;
  const given =
    kind === "import"
      ? examples.map((each) => partOf(each).payload).filter((each) => each !== undefined)
      : [];
  const { isEnvelope } = messageData(document, message);
  // Set the envelope's attributes explicitly. The JSON Schema sampler loses a constant if one part of an `allOf`
  // requires the field and another gives its value, as happens with `type`.
  const envelopeOf = (required: JsonValue, from: JsonValue): JsonObject => ({
    ...partOf(required),
    specversion: "1.0",
    type: message.type,
    id: "0198c6f1-2a64-7a0e-8000-000000000000",
    source: direction === "sends" ? `/${name}` : "/your-service",
    subject: "example-1",
    data: partOf(from).data ?? {},
  });
  const example = exampleOf(
    { $ref: "#/payload", payload, components, channels },
    ({ full, required }) => [
      ...given,
      ...(isEnvelope ? [envelopeOf(required, full), envelopeOf(required, required)] : []),
      full,
      required,
    ],
  );
  return { ...example, isFromDocument: given.some((each) => each === example.value) };
}
