import type { Figure } from "../contenders/contender.ts";

export interface Task {
  readonly figure: Figure;
  /** The number of messages, workflows or repetitions. */
  readonly count: number;
  /** The number of concurrent workflows. */
  readonly atOnce: number;
}

/** The result of one contender running one task once. */
export interface Measurement {
  readonly seconds: number;
  /** CPU seconds of the contender's own process. */
  readonly clientCpuSeconds: number;
  /** CPU seconds of the server's processes; absent if they cannot be measured. */
  readonly serverCpuSeconds?: number;
  /** The duration of each operation in milliseconds, for tasks that time them individually. */
  readonly timesMs: readonly number[];
  /** For each message sent to an idle worker, the time from its commit to its handler. */
  readonly afterCommitMs?: readonly number[];
  /** Why the contender's completed work could be lost in a crash; absent if it is durable. */
  readonly notDurable?: string;
}
