/** The state of an assigned partition that decides whether it is paused. */
export interface PartitionState {
  readonly partition: number;
  /** The distance from the partition's first unsettled offset to the end of the received offsets. */
  readonly ahead: number;
  /** Whether the partition is being revoked. */
  readonly isLeaving: boolean;
}

export interface PlannedPauses {
  readonly pause: readonly number[];
  readonly resume: readonly number[];
}

/**
 * Backpressure per partition. A partition is paused once it is `aheadMax` past its first unsettled message, and resumed
 * below half of that. This bounds the settled but uncommitted messages that are redelivered if the consumer crashes.
 * All partitions are paused while the buffer is full, and a `resting` one until the others have had their turn.
 */
export function planPauses(
  states: readonly PartitionState[],
  paused: ReadonlySet<number>,
  {
    isFull,
    aheadMax,
    resting,
  }: {
    readonly isFull: boolean;
    readonly aheadMax: number;
    readonly resting?: ReadonlySet<number>;
  },
): PlannedPauses {
  const mayFetch = ({ partition, ahead, isLeaving }: PartitionState): boolean =>
    !isFull &&
    !isLeaving &&
    !resting?.has(partition) &&
    ahead < (paused.has(partition) ? aheadMax / 2 : aheadMax);
  const numbers = (chosen: readonly PartitionState[]) => chosen.map(({ partition }) => partition);
  return {
    pause: numbers(states.filter((state) => !mayFetch(state) && !paused.has(state.partition))),
    resume: numbers(states.filter((state) => mayFetch(state) && paused.has(state.partition))),
  };
}
