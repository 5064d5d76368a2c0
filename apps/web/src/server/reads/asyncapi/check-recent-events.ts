import type { JsonObject } from "@sagascope/core";
import {
  compileSchema,
  messageData,
  type OutlineMessage,
  type sampleEnvelopes,
} from "@sagascope/core/internal";
import { mismatchWords, withinCpuLimit } from "./schema-example.ts";

type Samples = Awaited<ReturnType<typeof sampleEnvelopes>>;

/** A schema that one machine or service declares for an event type. */
export interface DeclaredMessage {
  readonly name: string;
  readonly document: JsonObject;
  readonly message: OutlineMessage;
  /** The topics on which it sends or receives the type. */
  readonly topics: readonly string[];
}

/** How the recent events of a type fit one declared schema. */
export interface SchemaCheck {
  readonly name: string;
  readonly checked: number;
  readonly broken: number;
  /** The newest mismatch. It names the field, but never its value. */
  readonly problem?: string;
  readonly subject?: string;
  readonly id?: string;
}

/** Each schema costs a compilation. */
const SCHEMAS_MAX = 20;

/**
 * Validate recorded events against each declared schema. `isComplete` is false if a schema was left out, because there
 * are too many, or it is unusable or too slow.
 */
export function checkRecentEvents(
  messages: readonly DeclaredMessage[],
  samples: Samples,
): { readonly checks: readonly SchemaCheck[]; readonly isComplete: boolean } {
  const declared = messages.filter(
    ({ document, message, topics }) =>
      samples.some(({ topic }) => topics.includes(topic)) &&
      messageData(document, message).origin === "declared",
  );
  const checks: SchemaCheck[] = [];
  withinCpuLimit(() => {
    checks.length = 0; // a timeout on a busy machine repeats the run
    for (const one of declared.slice(0, SCHEMAS_MAX)) checks.push(...checkOne(one, samples));
  });
  return { checks, isComplete: checks.length === declared.length };
}

function checkOne(
  { name, document, message, topics }: DeclaredMessage,
  samples: Samples,
): SchemaCheck[] {
  const { components = {}, channels = {} } = document;
  const check = compileOrSkip({
    $ref: "#/payload",
    payload: message.payload ?? {},
    components,
    channels,
  });
  if (check === undefined) return [];
  const { isEnvelope } = messageData(document, message);
  const events = samples.filter(({ topic }) => topics.includes(topic));
  const broken = events.flatMap(({ envelope }) => {
    const problem = mismatchWords(check(isEnvelope ? envelope : (envelope.data ?? {})));
    const { subject, id } = envelope;
    return problem === undefined
      ? []
      : { problem, id: String(id), ...(typeof subject === "string" && { subject }) };
  });
  return [{ name, checked: events.length, broken: broken.length, ...broken[0] }];
}

function compileOrSkip(schema: JsonObject): ReturnType<typeof compileSchema> | undefined {
  try {
    return compileSchema(schema);
  } catch {
    return undefined;
  }
}
