import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { compileSchema } from "../schemas/compile-schema.ts";
import { inferSchema } from "../schemas/infer-schema.ts";
import { listOf, partOf } from "../schemas/resolve-schema.ts";
import { SAGA_EVENT_OF } from "./extensions.ts";
import { dataOf } from "./generated-messages.ts";
import { maskedLike } from "./masked-like.ts";
import { type OutlineMessage, outlineOf } from "./outline.ts";

/** A real envelope recorded on a topic. */
export interface TrafficSample {
  readonly topic: string;
  readonly type: string;
  readonly envelope: JsonObject;
}

/** The most examples per message. */
const EXAMPLES_MAX = 2;

/**
 * Enrich a generated document with recorded traffic. Undeclared data gets a schema that fits all samples, marked
 * `x-inferred`, and the messages of machines get examples. Both come from masked samples, because even a key can be a
 * secret. An observed service's messages get no examples.
 *
 * @param samples - newest first for each message
 */
export function withTraffic(
  document: JsonObject,
  samples: readonly TrafficSample[],
  redact: (value: JsonValue) => JsonValue,
): JsonObject {
  const components = partOf(document.components);
  const messages = { ...partOf(components.messages) };
  for (const outlined of outlineOf(document).messages) {
    const seen = samples.filter(
      ({ topic, type }) => topic === outlined.topic && type === outlined.type,
    );
    const message = partOf(messages[outlined.key]);
    if (seen.length === 0 || Object.keys(message).length === 0) continue;
    const masked = seen.map(({ envelope }) => partOf(maskedLike(envelope, redact(envelope))));
    const typed = withInferredData(message, outlined, masked);
    messages[outlined.key] = outlined.isObserved ? typed : withExamples(typed, masked, components);
  }
  return { ...document, components: { ...components, messages } };
}

function withInferredData(
  message: JsonObject,
  { dataSchema }: OutlineMessage,
  seen: readonly JsonObject[],
): JsonObject {
  const isTyped = dataSchema !== undefined || dataOf(message)[SAGA_EVENT_OF] !== undefined;
  const payload = isTyped ? undefined : inferred(message, seen);
  return payload === undefined ? message : { ...message, payload };
}

function withExamples(
  message: JsonObject,
  seen: readonly JsonObject[],
  components: JsonObject,
): JsonObject {
  const check = compileSchema({ ...partOf(message.payload), components });
  const examples = seen
    .filter((envelope) => check(envelope) === undefined)
    .slice(0, EXAMPLES_MAX)
    .map((envelope, at) => ({
      name: `seen-${at + 1}`,
      summary: "A recorded envelope, with secrets masked.",
      payload: envelope,
    }));
  return examples.length === 0 ? message : { ...message, examples };
}

/** The payload with an inferred schema for the data that the chart does not describe. */
function inferred(message: JsonObject, seen: readonly JsonObject[]): JsonValue | undefined {
  const payload = partOf(message.payload);
  const [envelope, own, ...further] = listOf(payload.allOf);
  if (envelope === undefined || own === undefined) return message.payload;
  const schema = inferSchema(seen.map(({ data }) => data ?? {}));
  const { title } = dataOf(message);
  const data = {
    ...(title !== undefined && { title }),
    ...schema,
    description: `Inferred from ${seen.length === 1 ? "one envelope" : `${seen.length} envelopes`}; not declared.`,
    "x-inferred": { envelopes: seen.length },
  };
  const properties = { ...partOf(partOf(own).properties), data };
  return { ...payload, allOf: [envelope, { ...partOf(own), properties }, ...further] };
}
