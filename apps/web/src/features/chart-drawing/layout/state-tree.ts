import { groupBy } from "@sagascope/core/internal/group-by";
import type { Drawing, DrawingNode } from "../build/drawing.ts";

/** The nesting of states in containers. The container `undefined` is the drawing itself. */
export interface StateTree {
  readonly childrenOf: (container: string | undefined) => readonly DrawingNode[];
  /**
   * The direct child of `container` that is or contains `path`. Undefined if `path` is outside the container or is the
   * container itself.
   */
  readonly childIn: (container: string | undefined, path: string) => string | undefined;
  /** A state's ancestors, innermost first, ending with the drawing itself. */
  readonly around: (path: string) => readonly (string | undefined)[];
}

export function stateTreeOf(drawing: Drawing): StateTree {
  const parents = new Map(drawing.nodes.map(({ path, parent }) => [path, parent]));
  const children = groupBy(drawing.nodes, ({ parent }) => parent);
  return {
    childrenOf: (container) => children.get(container) ?? [],
    childIn: (container, path) => {
      for (let at: string | undefined = path; at !== undefined; at = parents.get(at)) {
        if (parents.has(at) && parents.get(at) === container && at !== container) return at;
      }
      return undefined;
    },
    around: (path) => {
      const found: (string | undefined)[] = [];
      for (let at = parents.get(path); ; at = parents.get(at)) {
        found.push(at);
        if (at === undefined) return found;
      }
    },
  };
}
