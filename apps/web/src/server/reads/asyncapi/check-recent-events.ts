import type { JsonObject } from "@sagascope/core";
import {
  compileSchema,
  messageData,
  type OutlineMessage,
  type sampleEnvelopes,
} from "@sagascope/core/internal";
import { mismatchWords, withinCpuLimit } from "@sagascope/core/internal/examples";
import { groupBy } from "@sagascope/core/internal/group-by";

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
  // An imported channel may have several messages for one type, of which an event must fit only one.
  const alternatives = [
    ...groupBy(declared, ({ name, message }) =>
      JSON.stringify([name, message.direction, message.channel]),
    ).values(),
  ];
  const checks: SchemaCheck[] = [];
  withinCpuLimit(() => {
    checks.length = 0; // a timeout on a busy machine repeats the run
    for (const one of alternatives.slice(0, SCHEMAS_MAX)) checks.push(...checkOne(one, samples));
  });
  return { checks, isComplete: checks.length === alternatives.length };
}

function checkOne(alternatives: readonly DeclaredMessage[], samples: Samples): SchemaCheck[] {
  const checks = alternatives.flatMap(({ document, message }) => {
    const { components = {}, channels = {} } = document;
    const payload = message.payload ?? {};
    const check = compileOrSkip({ $ref: "#/payload", payload, components, channels });
    return check ? { check, isEnvelope: messageData(document, message).isEnvelope } : [];
  });
  const [first] = alternatives;
  if (first === undefined || checks.length < alternatives.length) return [];
  const { name, topics } = first;
  const events = samples.filter(({ topic }) => topics.includes(topic));
  const broken = events.flatMap(({ envelope }) => {
    const problems = checks.map(({ check, isEnvelope }) =>
      mismatchWords(check(isEnvelope ? envelope : (envelope.data ?? {}))),
    );
    const problem = problems.includes(undefined) ? undefined : problems[0];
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
