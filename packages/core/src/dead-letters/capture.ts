import type { JsonValue } from "../kernel/json.ts";
import { isError } from "../kernel/realm.ts";
import { describeThrown, type Thrown } from "../kernel/thrown.ts";
import type { CauseFacts } from "../projects/cause-rule.ts";
import type { Cause } from "./cause.ts";
import type { ErrorRecord } from "./letter.ts";

/** A redacted value, and the paths that were masked. */
export interface Redacted {
  readonly value: JsonValue;
  /** JSON Pointers to the masked values. */
  readonly paths: readonly string[];
}

/** Masks values and error texts by their machine's rules. */
export interface Masking {
  /**
   * Mask secrets using a machine's rules. Never throws: a value that cannot be traversed is replaced
   * by a marker.
   */
  redact(value: JsonValue, machineId: string | undefined): Redacted;
  /**
   * Mask secrets in an error's text: anything that looks like a secret, and every value stored under a secret key in
   * `known`.
   */
  scrub(text: string, machineId?: string, known?: unknown): string;
}

/** Redacts dead letters for storage, and seals their originals for replay. */
export interface LetterCapture extends Masking {
  /** Like `scrub`, but it keeps quoted street lines, for text that may be data and not an error. */
  readonly scrubSecrets: Masking["scrub"];
  /** Masks as the console does, for operators' reports: also e-mail addresses and street lines. */
  readonly shown: Masking;
  /** Whether a machine leaves its snapshot out of dead letters. */
  omitsSnapshot?(machineId: string | undefined): boolean;
  /** The group that a dead letter belongs to. */
  cause(facts: CauseFacts): Cause;
  /**
   * Encrypt a dead letter's original for replay. Returns undefined if there is no seal key; the masked values are then
   * lost, and cannot be replayed.
   */
  seal(original: Uint8Array, letterId: string): { sealed: Uint8Array; keyId: string } | undefined;
}

/** Longest error message that a dead letter keeps. */
export const MESSAGE_CHARACTERS_MAX = 1000;
const NAME_CHARACTERS_MAX = 200;
const STACK_FRAMES_MAX = 6;
const CAUSES_MAX = 5;

/**
 * An error as stored in a dead letter or timeline: scrubbed, truncated, and with the first stack frames of user code.
 */
export function toErrorRecord(
  error: unknown,
  context: {
    readonly attempt: number;
    readonly at: Date;
    readonly source?: string;
    readonly scrub: (text: string) => string;
  },
): ErrorRecord {
  const root = rootOf(error);
  const masked = ({ name, message, code }: Thrown) => ({
    name: storable(context.scrub(name), NAME_CHARACTERS_MAX),
    message: storable(context.scrub(message), MESSAGE_CHARACTERS_MAX),
    ...(code === undefined ? {} : { code: storable(context.scrub(code), NAME_CHARACTERS_MAX) }),
  });
  const thrown = describeThrown(root);
  const causes = causesOf(root, thrown).map(masked);
  const frames = userFramesOf(thrown.stack);
  // A multi-line message is part of the stack and may look like a frame, so the frames are scrubbed too.
  const stack = frames === undefined ? undefined : storable(context.scrub(frames));
  return {
    ...masked(thrown),
    at: context.at.toISOString(),
    attempt: context.attempt,
    ...(context.source === undefined ? {} : { source: context.source }),
    ...(stack === undefined ? {} : { stack }),
    ...(causes.length === 0 ? {} : { causes }),
  };
}

/**
 * Truncate text and make it safe for PostgreSQL, which rejects NUL in text and a lone surrogate in JSON. Truncation
 * itself can leave a lone surrogate.
 */
export function storable(text: string, charactersMax?: number): string {
  return text
    .replaceAll("\0", "\\u0000")
    .slice(0, charactersMax)
    .replace(/\p{Cs}/gu, "\uFFFD");
}

/** Unwrap the engine's `STEP_FAILED` error, because only its cause explains the failure. */
function rootOf(error: unknown): unknown {
  const isWrapper = isError(error) && "code" in error && error.code === "STEP_FAILED";
  return isWrapper && error.cause !== undefined ? rootOf(error.cause) : error;
}

/**
 * The `cause` chain, outermost first. For an `AggregateError`, the chain continues with its first error. A cause is
 * left out if an outer error's message already contains its message.
 */
function causesOf(error: unknown, outermost: Thrown): readonly Thrown[] {
  const chain = [outermost];
  let current = error;
  try {
    for (let depth = 0; depth < CAUSES_MAX; depth += 1) {
      const { cause } = current as { readonly cause?: unknown };
      current = cause ?? (isAggregate(current) ? current.errors[0] : undefined);
      if (current === undefined || current === null) break;
      const { message } = typeof current === "string" ? { message: current } : (current as Thrown);
      if (typeof message !== "string" || chain.some((outer) => outer.message.includes(message)))
        continue;
      chain.push(describeThrown(current));
    }
  } catch {
    // A getter threw. The dead letter must still be written, with the chain so far.
  }
  return chain.slice(1);
}

function isAggregate(error: unknown): error is AggregateError {
  return (
    error instanceof AggregateError ||
    (isError(error) && error.name === "AggregateError" && "errors" in error)
  );
}

function userFramesOf(stack: string | undefined): string | undefined {
  const frames = (stack ?? "")
    .split("\n")
    .filter((line) => /^\s+at /.test(line) && !isForeignFrame(line))
    .slice(0, STACK_FRAMES_MAX)
    .map((line) => line.trim());
  return frames.length === 0 ? undefined : frames.join("\n");
}

/** This package's source directory. Stack frames from it are dropped, because they do not help to debug user code. */
const OWN_CODE = new URL("../", import.meta.url).pathname;

function isForeignFrame(line: string): boolean {
  const own = line.includes(OWN_CODE) && !line.includes(".test.");
  return own || /node:|node_modules/.test(line);
}
