import type { CountedSpan } from "@sagascope/core/internal";

/** The delivery outcomes of one machine or relay. */
export interface DispatcherLine {
  readonly project: string;
  readonly name: string;
  /** Deliveries that finished without a dead letter. */
  readonly handled: number;
  /** Failed delivery and service call attempts that were retried. */
  readonly triedAgain: number;
  readonly deadLettered: number;
}

/**
 * Sum the engine's counts per consumer, busiest consumer first. The three numbers count attempts rather than
 * deliveries, because a service call's dead letter does not end a delivery.
 */
export function dispatcherLines(counted: readonly CountedSpan[]): readonly DispatcherLine[] {
  const lines = new Map<string, DispatcherLine>();
  for (const { project, machineId, consumed, retried, callsRetried, deadLettered } of counted) {
    const key = `${project} ${machineId}`;
    const line = lines.get(key);
    lines.set(key, {
      project,
      name: machineId,
      handled: (line?.handled ?? 0) + Math.max(0, consumed - deadLettered),
      triedAgain: (line?.triedAgain ?? 0) + retried + callsRetried,
      deadLettered: (line?.deadLettered ?? 0) + deadLettered,
    });
  }
  return [...lines.values()]
    .filter((line) => totalOf(line) > 0)
    .sort((one, other) => totalOf(other) - totalOf(one) || one.name.localeCompare(other.name));
}

function totalOf({ handled, triedAgain, deadLettered }: DispatcherLine): number {
  return handled + triedAgain + deadLettered;
}
