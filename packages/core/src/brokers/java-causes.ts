import type { Failure } from "./dead-letter-queue.ts";

/** Suppressed exceptions and their causes are indented, so they do not match. */
const CAUSED_BY = /^Caused by: ([\w.$]+)(?:: (.+))?/gm;

/** The innermost cause in a Java stack trace; undefined if it has none. */
export function javaRootCause(
  stack: string | undefined,
): { readonly name: string; readonly message: string | undefined } | undefined {
  const [, name, message] = [...(stack ?? "").matchAll(CAUSED_BY)].at(-1) ?? [];
  return name === undefined ? undefined : { name, message };
}

/**
 * A Java exception, with its root cause if that is another exception. The cause then distinguishes groups within the
 * exception's family, as for the engine's own errors.
 */
export function withRootCause(error: Failure["error"]): Failure["error"] {
  const root = javaRootCause(error.stack);
  if (root === undefined) return error;
  const isRecorded = root.name === error.name && error.message.includes(root.message ?? "");
  return isRecorded ? error : { ...error, cause: { ...root, message: root.message ?? root.name } };
}
