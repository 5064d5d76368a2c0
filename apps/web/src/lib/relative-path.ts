/** A state's path relative to the parent of `from`, or the full path if the state is outside that parent. */
export function relativePath(path: string, from: string): string {
  const container = from.slice(0, from.lastIndexOf(".") + 1);
  return container !== "" && path.startsWith(container) ? path.slice(container.length) : path;
}
