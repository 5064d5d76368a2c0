/** A child of a container, with its successors. */
export interface ColumnItem {
  readonly path: string;
  /** The paths of the siblings that this child's arrows point to. */
  readonly next: readonly string[];
}

/**
 * The column count is the square root of this factor times the state count, which gives roughly a screen's aspect
 * ratio.
 */
const COLUMNS_PER_STATE = 0.65;
const COLUMNS_MIN = 3;
/**
 * If the longest column exceeds the length of evenly filled columns by more than this factor, the states are
 * redistributed evenly.
 */
const UNEVEN_MAX = 1.6;

/**
 * Arranges a container's children in columns, left to right in the order in which they are reached from `first`. If
 * that gives too many columns or one very long column, the states are redistributed evenly, so that a chart of 200
 * steps fills a page instead of one long row.
 */
export function columnsOf(
  items: readonly ColumnItem[],
  first: string | undefined,
): readonly (readonly string[])[] {
  if (items.length === 0) return [];
  const layers = layersOf(items, first);
  const columns = Math.max(COLUMNS_MIN, Math.ceil(Math.sqrt(items.length * COLUMNS_PER_STATE)));
  const rows = Math.ceil(items.length / columns);
  const longest = Math.max(...layers.map((layer) => layer.length));
  if (layers.length <= columns && longest <= Math.max(rows * UNEVEN_MAX, COLUMNS_MIN))
    return layers;
  const inOrder = layers.flat();
  return Array.from({ length: Math.ceil(inOrder.length / rows) }, (_, at) =>
    inOrder.slice(at * rows, (at + 1) * rows),
  );
}

/** Puts each child one layer after its last predecessor. Back edges are ignored. */
function layersOf(items: readonly ColumnItem[], first: string | undefined): string[][] {
  const byPath = new Map(items.map((item) => [item.path, item]));
  const start = items.filter(({ path }) => path === first);
  const order = reversePostorder([...start, ...items], byPath);
  const rank = new Map(order.map((path, at) => [path, at]));
  const layer = new Map<string, number>();
  const place = new Map<string, number[]>();
  for (const path of order) {
    const own = layer.get(path) ?? 0;
    layer.set(path, own);
    for (const next of byPath.get(path)?.next ?? []) {
      if ((rank.get(next) ?? -1) <= (rank.get(path) ?? 0)) continue;
      layer.set(next, Math.max(layer.get(next) ?? 0, own + 1));
      place.set(next, [...(place.get(next) ?? []), rank.get(path) ?? 0]);
    }
  }
  const layers: string[][] = [];
  for (const path of order) {
    const at = layer.get(path) ?? 0;
    layers[at] = [...(layers[at] ?? []), path];
  }
  const mean = (path: string) => {
    const from = place.get(path) ?? [rank.get(path) ?? 0];
    return from.reduce((sum, one) => sum + one, 0) / from.length;
  };
  return layers.map((paths) => paths.toSorted((a, b) => mean(a) - mean(b)));
}

/**
 * Reverse postorder of a depth-first search, so each child precedes its successors. Iterative, because a chain may have
 * thousands of states.
 */
function reversePostorder(
  starts: readonly ColumnItem[],
  byPath: ReadonlyMap<string, ColumnItem>,
): readonly string[] {
  const seen = new Set<string>();
  const finished: string[] = [];
  for (const { path } of starts) {
    const stack = seen.has(path) ? [] : [{ path, at: 0 }];
    seen.add(path);
    while (stack.length > 0) {
      const top = stack[stack.length - 1];
      if (top === undefined) break;
      const next = byPath.get(top.path)?.next[top.at];
      top.at += 1;
      if (next === undefined) {
        finished.push(top.path);
        stack.pop();
      } else if (byPath.has(next) && !seen.has(next)) {
        seen.add(next);
        stack.push({ path: next, at: 0 });
      }
    }
  }
  return finished.reverse();
}
