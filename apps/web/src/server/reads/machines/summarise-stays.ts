import { withParents } from "./state-paths.ts";

export interface SampledStep {
  readonly subject: string;
  readonly revision: number;
  readonly chartId: number;
  readonly at: Date;
  readonly states: readonly string[];
  readonly entered: readonly string[];
}

export interface Percentiles {
  readonly medianMs: number;
  readonly p95Ms: number;
}

/** How long instances stayed in a state before they left it. */
export interface StateDuration extends Percentiles {
  readonly path: string;
  readonly stays: number;
}

/** By nearest rank; undefined if there are no durations. */
export function percentilesOf(durations: readonly number[]): Percentiles | undefined {
  const sorted = durations.toSorted((a, b) => a - b);
  const rank = (share: number) => sorted[Math.ceil(share * sorted.length) - 1] ?? 0;
  return sorted.length === 0 ? undefined : { medianMs: rank(0.5), p95Ms: rank(0.95) };
}

/**
 * The median and p95 (nearest rank) duration of completed stays. A stay is one visit to a state. It ends when the state
 * is left or re-entered, not at a step in a nested state or in another parallel region. A stay whose beginning is not
 * among the steps is left out.
 *
 * @param steps - ordered by subject and revision
 * @param chartIds - count only stays that began on these chart versions
 */
export function summariseStays(
  steps: readonly SampledStep[],
  chartIds: readonly number[],
): StateDuration[] {
  const durations = new Map<string, number[]>();
  const open = new Map<string, SampledStep>();
  for (const [index, step] of steps.entries()) {
    const before = steps[index - 1];
    const follows = before?.subject === step.subject && before.revision === step.revision - 1;
    if (!follows) open.clear();
    const active = withParents(step.states);
    for (const [path, began] of open) {
      if (active.has(path) && !step.entered.includes(path)) continue;
      open.delete(path);
      if (!chartIds.includes(began.chartId)) continue;
      const known = durations.get(path) ?? [];
      known.push(step.at.getTime() - began.at.getTime());
      durations.set(path, known);
    }
    const wasActive = follows
      ? withParents(before.states)
      : step.revision === 1
        ? new Set()
        : active;
    for (const path of active) {
      if (step.entered.includes(path) || !wasActive.has(path)) open.set(path, step);
    }
  }
  return [...durations].flatMap(([path, each]) => {
    const percentiles = percentilesOf(each);
    return percentiles ? { path, stays: each.length, ...percentiles } : [];
  });
}
