import { runInNewContext } from "node:vm";
import { sample } from "openapi-sampler";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { compileSchema } from "../../schemas/compile-schema.ts";

export interface SchemaExample {
  /** The example; undefined if none could be generated. */
  readonly value: JsonValue | undefined;
  /** Why the example is not known to be valid. Undefined only if it passed validation. */
  readonly problem: string | undefined;
}

/** The sampler's values for a schema: with all fields, and with only the required ones. */
interface Samples {
  readonly full: JsonValue;
  readonly required: JsonValue;
}

/**
 * The CPU time limit for generating an example. Imported schemas are untrusted, so nested references or a backtracking
 * pattern could otherwise block the console.
 */
const CPU_MAX_MS = 2_000;
const CHARACTERS_MAX = 100_000;
/**
 * Detects a huge `minLength` or `minItems`. Such schemas are rejected in advance, because the sampler builds a long
 * string or array in one step that the time limit cannot interrupt.
 */
const HUGE = /"min(Length|Items)":(\d{5,}|[\d.]+e)/;

/**
 * Generate an example for a schema. Returns the first valid candidate, or else the first candidate with its validation
 * problem. Never throws.
 *
 * @param schema - must be self-contained, with no external references
 * @param candidatesOf - returns the candidate values, in order of preference
 */
export function exampleOf(
  schema: JsonObject,
  candidatesOf: (samples: Samples) => readonly JsonValue[] = ({ full, required }) => [
    full,
    required,
  ],
): SchemaExample {
  const run = (): SchemaExample => {
    const text = JSON.stringify(schema);
    if (HUGE.test(text)) return none("the schema requires very large values");
    const sampled = (skipNonRequired: boolean): JsonValue => {
      const copy = JSON.parse(text, withPlainClasses) as object;
      const options = { skipNonRequired, enablePatterns: true, quiet: true };
      return (sample(copy, options, copy) ?? null) as JsonValue;
    };
    const check = compileSchema(schema);
    const candidates = candidatesOf({ full: sampled(false), required: sampled(true) }).filter(
      (candidate) => JSON.stringify(candidate).length <= CHARACTERS_MAX,
    );
    const valid = candidates.find((candidate) => check(candidate) === undefined);
    const [first] = candidates;
    if (valid !== undefined) return { value: valid, problem: undefined };
    if (first === undefined) return none("the example is too large");
    return { value: first, problem: mismatchWords(check(first)) };
  };
  try {
    return withinCpuLimit(run) ?? none("the schema is too complex");
  } catch {
    return none("it is not a usable JSON Schema");
  }
}

/**
 * Call `run`, or return undefined if it needs too much CPU time. Node can only limit elapsed time, so if the timeout
 * was caused by a busy machine, `run` is retried with a longer timeout.
 */
export function withinCpuLimit<Result>(
  run: () => Result,
  timeout = 1.5 * CPU_MAX_MS,
): Result | undefined {
  const before = process.cpuUsage();
  try {
    return runInNewContext("run()", { run }, { timeout }) as Result;
  } catch (error) {
    if (Object(error).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1_000 >= CPU_MAX_MS ? undefined : withinCpuLimit(run, timeout * 2);
  }
}

/** Describe a schema mismatch, with the field's path relative to the checked value: `amount must be number`. */
export function mismatchWords(
  mismatch: ReturnType<ReturnType<typeof compileSchema>>,
): string | undefined {
  return mismatch && `${mismatch.field.replace(/^data\.?/, "") || "the value"} ${mismatch.problem}`;
}

const CLASSES: Readonly<Record<string, string>> = { "\\d": "[0-9]", "\\w": "[a-z]" };

/**
 * A `JSON.parse` reviver that rewrites `\d` and `\w` in a schema's patterns as bracket classes. The sampler treats the
 * shorthands as literal text, but understands brackets.
 */
function withPlainClasses(key: string, value: unknown): unknown {
  if (key !== "pattern" || typeof value !== "string") return value;
  return value.replace(/\[(?:\\.|[^\]\\])*\]|\\./g, (part) => CLASSES[part] ?? part);
}

function none(problem: string): SchemaExample {
  return { value: undefined, problem };
}
