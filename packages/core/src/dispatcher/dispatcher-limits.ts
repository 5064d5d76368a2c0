import { defaultInFlightBytes, readBytesOf } from "../kernel/in-flight-bytes.ts";

/** The dispatcher's buffer, batch and concurrency limits. */
export interface DispatcherLimits {
  /** Maximum buffered deliveries. The same limit applies separately to due timers. */
  readonly heldMax: number;
  /** Maximum deliveries, or due timers, per read. */
  readonly readMax: number;
  /** Maximum work items per transaction. */
  readonly batchMax: number;
  /** Maximum transactions in flight. */
  readonly batchesMax: number;
  /**
   * Minimum number of ready work items needed to start a transaction while another is in flight. With fewer, the items
   * wait until that transaction ends.
   */
  readonly besideMin: number;
  /** Fallback polling interval for work without a notification: late-committing rows, timers and lost notifications. */
  readonly sweepMs: number;
  /** The memory for cached instances that have no call in flight. What a batch loads is limited in proportion. */
  readonly cacheBytesMax: number;
  /** The memory for buffered events, running calls, their instances and their results. Default: about half of the heap. */
  readonly inFlightBytesMax?: number;
}

export const DEFAULT_LIMITS: DispatcherLimits = {
  heldMax: 2_000,
  readMax: 1_000,
  batchMax: 200,
  batchesMax: 2,
  besideMin: 16,
  sweepMs: 250,
  cacheBytesMax: 64 * 2 ** 20,
};

/**
 * How many ready lanes the next transaction takes. If there are enough for two transactions and none is in flight, it
 * takes half. In a single batch the lanes would all finish together, and from then on the worker and the database would
 * take turns idling.
 */
export function nextBatchSize(
  { batchMax, batchesMax, besideMin }: DispatcherLimits,
  readyLanes: number,
  inFlight: number,
): number {
  const shouldSplit = inFlight === 0 && batchesMax > 1 && readyLanes >= 2 * besideMin;
  return shouldSplit ? Math.min(batchMax, Math.ceil(readyLanes / 2)) : batchMax;
}

/** Maximum relay results per transaction. It can be high because one statement usually settles them all. */
export const RELAY_RESULTS_MAX = 1_000;

/** The limits of a worker, with a default for each one that is not given. */
export function withDefaultLimits(given?: Partial<DispatcherLimits>): Required<DispatcherLimits> {
  const inFlightBytesMax = given?.inFlightBytesMax ?? defaultInFlightBytes();
  return { ...DEFAULT_LIMITS, ...given, inFlightBytesMax };
}

/**
 * The JSON size of the instances that one batch may load, and of the results that it may commit. Planning and writing
 * make several copies of each.
 */
export function loadBytesMaxOf({ cacheBytesMax, inFlightBytesMax }: DispatcherLimits): number {
  return Math.ceil(Math.min(cacheBytesMax / 8, readBytesOf(inFlightBytesMax) / 2));
}
