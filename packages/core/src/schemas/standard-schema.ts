import { SagascopeError } from "../kernel/errors.ts";
import type { JsonValue } from "../kernel/json.ts";
import { isPromise } from "../kernel/realm.ts";
import { cloneJson, toJsonValue } from "../kernel/to-json-value.ts";

/** The most issues that a mismatch describes. */
const ISSUES_MAX = 5;
/** Names and messages are truncated, because they may quote the data. */
const TEXT_CHARS_MAX = 200;

/**
 * A schema in the Standard Schema form, such as those of zod, Valibot and ArkType.
 *
 * @typeParam Given - the values that it accepts
 * @typeParam Parsed - those values after its defaults and transforms
 */
export interface StandardSchema<Given = unknown, Parsed = unknown> {
  readonly "~standard": {
    readonly validate: (value: unknown) => Outcome<Parsed> | Promise<Outcome<Parsed>>;
    readonly types?: { readonly input: Given; readonly output: Parsed } | undefined;
  };
}

type Outcome<Parsed> =
  | { readonly value: Parsed; readonly issues?: undefined }
  | { readonly issues: readonly Issue[] };

interface Issue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

/** Creates the error for data that a schema refuses. `field` is the path of the first invalid field. */
type Refuse = (field: string, problem: string) => Error;

/** A schema returned a promise, which a step cannot wait for. */
class AsyncSchemaError extends SagascopeError {
  readonly code = "INVALID_SCHEMA";
  readonly fault = "caller";

  constructor(root: string) {
    super(
      `the schema of the ${root} is asynchronous, or one of its functions threw; check asynchronous rules in a step`,
    );
  }
}

export function isStandardSchema(source: unknown): source is StandardSchema {
  return typeof (source as Partial<StandardSchema> | null)?.["~standard"]?.validate === "function";
}

/**
 * Run a whole schema, with its refinements, defaults and transforms. Absent data counts as `{}`, unless the schema
 * accepts `undefined`.
 *
 * @param root - the data's name, with which the paths of its fields begin
 * @returns the schema's output, as it is stored
 */
export function parseWith(
  schema: StandardSchema,
  data: JsonValue | undefined,
  root: string,
  refuse: Refuse,
): JsonValue {
  // A schema may change the value that it is given.
  const outcome = schema["~standard"].validate(data && cloneJson(data));
  if (isPromise(outcome)) {
    outcome.catch(() => undefined); // An unhandled rejection would crash the process.
    throw new AsyncSchemaError(root);
  }
  if (outcome.issues === undefined) return toJsonValue(outcome.value);
  if (data === undefined) return parseWith(schema, {}, root, refuse);
  const [first = { message: "does not fit" }, ...others] = outcome.issues;
  const problems = [
    `is invalid: ${shortened(first.message)}`,
    ...others
      .slice(0, ISSUES_MAX - 1)
      .map((issue) => `${fieldOf(root, issue)} is invalid: ${shortened(issue.message)}`),
  ];
  throw refuse(fieldOf(root, first), problems.join("; "));
}

function fieldOf(root: string, { path = [] }: Issue): string {
  const keys = Array.from(path, (part) => (typeof part === "object" ? part.key : part));
  const parts = keys.map((key) => (typeof key === "number" ? `[${key}]` : `.${String(key)}`));
  return shortened(root + parts.join(""));
}

function shortened(text: string): string {
  return text.slice(0, TEXT_CHARS_MAX);
}
