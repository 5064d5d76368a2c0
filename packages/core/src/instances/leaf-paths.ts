/** The fields of an XState state node that identify it. */
export interface StateNodeFacts {
  readonly id: string;
  readonly path: readonly string[];
  readonly type: string;
}

/** The sorted paths of the active leaf states: `steps.reserve`. */
export function leafPaths(nodes: readonly StateNodeFacts[]): string[] {
  return nodes
    .filter(({ path, type }) => path.length > 0 && (type === "atomic" || type === "final"))
    .map(({ path }) => path.join("."))
    .sort();
}
