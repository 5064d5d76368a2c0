import { type Line, type ProcessGraph, type Step, stalledText } from "./process-graph.ts";

/** A line is rare if a smaller share of the orders takes it. */
const RARE_SHARE = 0.02;
/** More lines cannot be read, or take seconds to lay out. The table has them all. */
const LINES_MAX = { folded: 24, unfolded: 120 } as const;

/** The part of a process that is drawn. */
export interface FoldedProcess {
  readonly steps: readonly Step[];
  readonly lines: readonly Line[];
}

/**
 * Leaves out the rare lines, and the steps that only they reach. A step with a problem always stays, and so does its
 * busiest way in and out, so that it seems neither to begin nor to end the process.
 *
 * @param pinned - further steps that stay, such as the selected one
 */
export function foldProcess(
  { steps, lines, sampled }: ProcessGraph,
  showsRare: boolean,
  pinned: readonly string[] = [],
): FoldedProcess {
  const ordersMin = showsRare ? 0 : RARE_SHARE * sampled;
  const kept = new Set([
    ...lines
      .filter(({ orders }) => orders >= ordersMin)
      .slice(0, showsRare ? LINES_MAX.unfolded : LINES_MAX.folded),
    ...lines.filter(stalledText),
  ]);
  const byId = new Map(steps.map((step) => [step.id, step]));
  const shown = new Set([
    ...pinned,
    ...steps
      .filter((step) => stalledText(step) || step.openLetters > 0 || step.firstOf >= ordersMin)
      .slice(0, LINES_MAX.unfolded)
      .map(({ id }) => id),
    ...[...kept].flatMap(({ from, to }) => [from, to]),
  ]);
  // The loop also visits the steps that it adds.
  for (const id of shown) {
    const { firstOf = 0, lastOf = 0 } = byId.get(id) ?? {};
    const ways = [
      { all: lines.filter(({ from, to }) => to === id && from !== id), without: firstOf },
      { all: lines.filter(({ from, to }) => from === id && to !== id), without: lastOf },
    ];
    for (const { all, without } of ways) {
      const [busiest] = all;
      const total = all.reduce((sum, { orders }) => sum + orders, 0);
      if (busiest === undefined || total < without || kept.has(busiest)) continue;
      kept.add(busiest);
      shown.add(busiest.from).add(busiest.to);
    }
  }
  return {
    steps: steps.filter(({ id }) => shown.has(id)),
    lines: lines.filter((line) => kept.has(line)),
  };
}
