import { SagascopeError } from "../kernel/errors.ts";
import { ignoringRejections } from "../kernel/ignoring-rejections.ts";
import { cloneJson, type JsonValue } from "../kernel/json.ts";
import { isPromise } from "../kernel/realm.ts";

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

/** A schema threw, or returned a promise, which a step cannot wait for. */
class SchemaFailedError extends SagascopeError {
  readonly code = "INVALID_SCHEMA";
  readonly fault = "caller";

  /** @param thrown - absent if the schema is asynchronous */
  constructor(root: string, thrown?: { readonly cause: unknown }) {
    const problem = thrown
      ? `threw: ${shortened(String(Object(thrown.cause).message ?? thrown.cause))}`
      : "is asynchronous; check asynchronous rules in a step";
    super(`the schema of the ${root} ${problem}`, thrown);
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
 * @param toJson - converts the output. The client needs none, and its bundle has no room for the conversion.
 * @returns the schema's output, as it is stored
 */
export function parseWith(
  schema: StandardSchema,
  data: JsonValue | undefined,
  root: string,
  refuse: Refuse,
  toJson: (output: unknown, root: string) => JsonValue,
): JsonValue {
  const outcome = ignoringRejections(() => validate(schema, data, root));
  if (outcome.issues === undefined) return toJson(outcome.value, root);
  if (data === undefined) return parseWith(schema, {}, root, refuse, toJson);
  const { field, problem } = describeIssues(outcome.issues, root);
  throw refuse(field, problem);
}

/**
 * What a schema finds wrong with data, if anything.
 *
 * @throws {SchemaFailedError} if the schema throws, or is asynchronous
 */
export function findIssue(
  schema: StandardSchema,
  data: JsonValue,
  root: string,
): Mismatch | undefined {
  const { issues } = ignoringRejections(() => validate(schema, data, root));
  return issues && describeIssues(issues, root);
}

interface Mismatch {
  readonly field: string;
  readonly problem: string;
}

function describeIssues(
  [first = { message: "does not fit" }, ...others]: readonly Issue[],
  root: string,
): Mismatch {
  const problems = [
    `is invalid: ${shortened(first.message)}`,
    ...others
      .slice(0, ISSUES_MAX - 1)
      .map((issue) => `${fieldOf(root, issue)} is invalid: ${shortened(issue.message)}`),
  ];
  return { field: fieldOf(root, first), problem: problems.join("; ") };
}

function validate(
  schema: StandardSchema,
  data: JsonValue | undefined,
  root: string,
): Outcome<unknown> {
  // A schema may change the value that it is given.
  const copy = (): unknown => data && cloneJson(data);
  try {
    const outcome = schema["~standard"].validate(copy());
    if (!isPromise(outcome)) return outcome as Outcome<unknown>;
    outcome.catch(() => undefined);
    // zod also returns a promise if one of the schema's functions throws. Its synchronous method throws that error.
    (schema as { safeParse?(value: unknown): unknown }).safeParse?.(copy());
  } catch (cause) {
    if (Object(cause).constructor?.name !== "$ZodAsyncError")
      throw new SchemaFailedError(root, { cause });
  }
  throw new SchemaFailedError(root);
}

function fieldOf(root: string, { path = [] }: Issue): string {
  const keys = Array.from(path, (part) => (typeof part === "object" ? part.key : part));
  const parts = keys.map((key) => (typeof key === "number" ? `[${key}]` : `.${String(key)}`));
  return shortened(root + parts.join(""));
}

function shortened(text: string): string {
  return text.slice(0, TEXT_CHARS_MAX);
}
