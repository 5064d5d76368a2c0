const GAP = "\n\t...";

/**
 * Shorten a stack trace, and keep its root cause. Java prints that last, with its own frames, and Python ends with the
 * error.
 */
export function cutStack(stack: string, charactersMax: number): string {
  if (stack.length <= charactersMax) return stack;
  const half = Math.floor(charactersMax / 2);
  const rootAt = stack.startsWith("Traceback (")
    ? stack.length - half
    : stack.lastIndexOf("\nCaused by: ");
  if (rootAt < half) return stack.slice(0, charactersMax);
  const root = stack.slice(rootAt, rootAt + half);
  return `${stack.slice(0, charactersMax - root.length - GAP.length)}${GAP}${root}`;
}
