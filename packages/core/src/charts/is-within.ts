/** Whether the state at `path` is the state at `outer`, or a descendant of it. The root's path is empty. */
export function isWithin(path: string, outer: string): boolean {
  return outer === "" || path === outer || path.startsWith(`${outer}.`);
}
