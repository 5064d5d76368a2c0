import { runInNewContext } from "node:vm";
import type { JsonObject, JsonValue } from "@sagascope/core";
import { compileSchema } from "@sagascope/core/internal";
import { sample } from "openapi-sampler";

export interface SchemaExample {
  /** Undefined if none could be generated. */
  readonly value: JsonValue | undefined;
  /** Why it is not known to be valid. Undefined only if it passed validation. */
  readonly problem: string | undefined;
}

/** The sampler's values for a schema: with all fields, and with only the required ones. */
interface Samples {
  readonly full: JsonValue;
  readonly required: JsonValue;
}

/** Imported schemas are untrusted: nested references or a backtracking pattern could otherwise block the console. */
const CPU_MAX_MS = 2_000;
const CHARACTERS_MAX = 100_000;
/** The sampler builds a long string or array in one step, which the time limit cannot interrupt. */
const HUGE = /"min(Length|Items)":(\d{5,}|[\d.]+e)/;

/**
 * The first candidate that is valid, or else the first one with its problem. Never throws.
 *
 * @param schema - self-contained: its references point into itself
 * @param candidatesOf - in order of preference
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

/** Undefined if it needs too much CPU time. Node can only limit elapsed time, so on a busy machine it gets another, longer attempt. */
function withinCpuLimit<Result>(run: () => Result, timeout = 1.5 * CPU_MAX_MS): Result | undefined {
  const before = process.cpuUsage();
  try {
    return runInNewContext("run()", { run }, { timeout }) as Result;
  } catch (error) {
    if (Object(error).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1_000 >= CPU_MAX_MS ? undefined : withinCpuLimit(run, timeout * 2);
  }
}

/** A mismatch as a sentence whose field is relative to the checked value: `amount must be number`. */
export function mismatchWords(
  mismatch: ReturnType<ReturnType<typeof compileSchema>>,
): string | undefined {
  return mismatch && `${mismatch.field.replace(/^data\.?/, "") || "the value"} ${mismatch.problem}`;
}

const CLASSES: Readonly<Record<string, string>> = { "\\d": "[0-9]", "\\w": "[a-z]" };

/** A reviver for the sampler's copy of a schema. The sampler takes `\d` and `\w` for literal text, but understands brackets. */
function withPlainClasses(key: string, value: unknown): unknown {
  if (key !== "pattern" || typeof value !== "string") return value;
  return value.replace(/\[(?:\\.|[^\]\\])*\]|\\./g, (part) => CLASSES[part] ?? part);
}

function none(problem: string): SchemaExample {
  return { value: undefined, problem };
}
