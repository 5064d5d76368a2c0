import type { JsonValue } from "../kernel/json.ts";
import type { CauseFacts } from "../projects/cause-rule.ts";
import type { Cause } from "./cause.ts";
import type { ErrorRecord } from "./letter.ts";

/** What may be shown of a value, and where it was masked. */
export interface Redacted {
  readonly value: JsonValue;
  /** JSON Pointers of what was masked. */
  readonly paths: readonly string[];
}

/** How letters are made safe to show and safe to replay. */
export interface LetterCapture {
  /** Mask secrets and personal data by the rules of a machine. Never throws: what cannot be walked becomes a marker. */
  redact(value: JsonValue, machineId: string | undefined): Redacted;
  /**
   * Mask secrets in an error's text: what is secret by its form, and every value that stands under a secret name in what is
   * known of the work.
   */
  scrub(text: string, machineId?: string, known?: unknown): string;
  /** Whether a machine leaves its snapshot out of dead letters. */
  omitsSnapshot?(machineId: string | undefined): boolean;
  /** The group a letter belongs to. */
  cause(facts: CauseFacts): Cause;
  /** Undefined when there is no key: such a letter cannot be replayed with what was masked. */
  seal(original: Uint8Array, letterId: string): { sealed: Uint8Array; keyId: string } | undefined;
}

/** Longest error message that a dead letter keeps. */
export const MESSAGE_CHARACTERS_MAX = 1000;
const NAME_CHARACTERS_MAX = 200;
const STACK_FRAMES_MAX = 6;
const CAUSES_MAX = 5;

/** An error as a letter and a timeline keep it: scrubbed, bounded, with the first frames of the user's own code. */
export function toErrorRecord(
  error: unknown,
  context: {
    readonly attempt: number;
    readonly at: Date;
    readonly source?: string;
    readonly scrub: (text: string) => string;
  },
): ErrorRecord {
  const cause = rootOf(error);
  const message = storable(context.scrub(cause.message), MESSAGE_CHARACTERS_MAX);
  const causes = causesOf(cause).map(({ name, message: text }) => ({
    name: storable(context.scrub(name), NAME_CHARACTERS_MAX),
    message: storable(context.scrub(text), MESSAGE_CHARACTERS_MAX),
  }));
  const frames = userFramesOf(cause.stack);
  // A message of many lines reaches into the stack, and may look like a frame.
  const stack = frames === undefined ? undefined : storable(context.scrub(frames));
  return {
    name: storable(context.scrub(cause.name), NAME_CHARACTERS_MAX),
    message,
    at: context.at.toISOString(),
    attempt: context.attempt,
    ...(context.source === undefined ? {} : { source: context.source }),
    ...(stack === undefined ? {} : { stack }),
    ...(causes.length === 0 ? {} : { causes }),
  };
}

/** PostgreSQL refuses NUL in text, and half a surrogate pair in JSON, which truncation can leave. */
function storable(text: string, charactersMax?: number): string {
  return text
    .replaceAll("\0", "\\u0000")
    .slice(0, charactersMax)
    .replace(/\p{Cs}/gu, "\uFFFD");
}

interface ErrorFacts {
  readonly name: string;
  readonly message: string;
  readonly stack?: string;
}

/** Our own wrapper says that a step failed; the error inside says why. */
function rootOf(error: unknown): ErrorFacts {
  if (!(error instanceof Error)) return { name: "Error", message: String(error) };
  const wrapped = (error as { code?: unknown }).code === "STEP_FAILED" && error.cause !== undefined;
  return wrapped ? rootOf(error.cause) : error;
}

/** The `cause` chain, outermost first. An `AggregateError` continues with its first error. Messages that a wrapper repeats are left out. */
function causesOf(error: ErrorFacts): readonly ErrorFacts[] {
  const chain = [error];
  let current: unknown = error;
  try {
    for (let depth = 0; depth < CAUSES_MAX; depth += 1) {
      const { cause } = current as { readonly cause?: unknown };
      current = cause ?? (current instanceof AggregateError ? current.errors[0] : undefined);
      if (current === undefined || current === null) break;
      const { name, message } =
        typeof current === "string"
          ? { name: "Error", message: current }
          : (current as Record<string, unknown>);
      if (typeof message !== "string" || chain.some((outer) => outer.message.includes(message)))
        continue;
      chain.push({ name: typeof name === "string" ? name : "Error", message });
    }
  } catch {
    // A getter threw. The dead letter must still be written, with the chain so far.
  }
  return chain.slice(1);
}

function userFramesOf(stack: string | undefined): string | undefined {
  const frames = (stack ?? "")
    .split("\n")
    .filter((line) => /^\s+at /.test(line) && !isForeignFrame(line))
    .slice(0, STACK_FRAMES_MAX)
    .map((line) => line.trim());
  return frames.length === 0 ? undefined : frames.join("\n");
}

/** Where this package's own code stands: its frames say nothing about the user's. */
const OWN_CODE = new URL("../", import.meta.url).pathname;

function isForeignFrame(line: string): boolean {
  const own = line.includes(OWN_CODE) && !line.includes(".test.");
  return own || /node:|node_modules/.test(line);
}
