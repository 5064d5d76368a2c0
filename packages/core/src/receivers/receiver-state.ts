import type { ReceiverProblem } from "../brokers/broker-monitor.ts";
import {
  growingSinceOf,
  type ReceiverRecord,
  STALE_MS,
  type StoredReading,
} from "./receiver-record.ts";

/** A receiver's current backlog and consumers. Durations end at `atMs`, and cover only what a worker has watched. */
export interface ReceiverReading
  extends Pick<
    StoredReading,
    "atMs" | "backlog" | "consumers" | "hasConsumers" | "emptyAtMs" | "clearedAtMs"
  > {
  readonly noConsumerMs?: number | undefined;
  /** For how long it has made no progress since it lost its consumers, even if one has connected again. */
  readonly stoppedMs?: number | undefined;
  /** Set if a service polls the queue with `basic.get`. */
  readonly isPolled?: true;
  readonly growingMs?: number | undefined;
  /** The backlog before it began to grow. */
  readonly grownFrom?: number | undefined;
  /** For how long it has had no consumer or a growing backlog. It is 0 at first, so ask {@link isStuck}. */
  readonly stuckMs: number;
}

/** What is known about a receiver now. It has either `reading` or `unread`. */
export interface ReceiverState {
  readonly project: string;
  readonly name: string;
  readonly topic: string;
  readonly types: readonly string[];
  /** `rabbitmq` or `kafka`, once a worker has asked. */
  readonly broker?: string | undefined;
  /** Its queue or consumer group. */
  readonly address: string;
  readonly reading?: ReceiverReading | undefined;
  readonly unread?:
    | {
        readonly reason: ReceiverProblem["reason"] | "not_read" | "stale";
        readonly detail?: string | undefined;
      }
    | undefined;
  /** For how long it was watched in the last four weeks, before its current stoppage. */
  readonly watchedMs: number;
  /** The share of `watchedMs` for which it was stuck. */
  readonly stuckShare: number;
}

/** The parts of a receiver's state that follow from its record. */
export function stateOfRecord(
  record: ReceiverRecord | undefined,
  nowMs: number,
): Pick<ReceiverState, "broker" | "reading" | "unread" | "watchedMs" | "stuckShare"> {
  if (record === undefined) return { unread: { reason: "not_read" }, watchedMs: 0, stuckShare: 0 };
  const { broker, last, problem, days } = record;
  const totalOf = (column: 1 | 2): number =>
    Math.max(0, days.reduce((sum, day) => sum + day[column], 0) - (last?.stuck?.watchedMs ?? 0));
  const watchedMs = totalOf(1);
  const history = { broker, watchedMs, stuckShare: watchedMs === 0 ? 0 : totalOf(2) / watchedMs };
  // One failed request does not withdraw a recent reading, so that an incident does not flap.
  const isCurrent = problem === undefined || problem.reason === "unreachable";
  if (isCurrent && last !== undefined && nowMs - last.atMs <= STALE_MS)
    return { ...history, reading: readingOf(last) };
  const isRecent = nowMs - record.atMs <= STALE_MS;
  return { ...history, unread: (isRecent ? problem : undefined) ?? { reason: "stale" } };
}

function readingOf(last: StoredReading): ReceiverReading {
  const { atMs, backlog, consumers, hasConsumers, emptyAtMs, clearedAtMs } = last;
  const since = (ms: number | undefined) => (ms === undefined ? undefined : atMs - ms);
  const growingMs = since(growingSinceOf(last));
  return {
    atMs,
    backlog,
    consumers,
    hasConsumers,
    emptyAtMs,
    clearedAtMs,
    noConsumerMs: since(last.noConsumerSinceMs),
    stoppedMs: last.stoppedAtMs === undefined ? undefined : since(last.stuck?.sinceMs),
    ...(hasConsumers === false && last.noConsumerSinceMs === undefined && { isPolled: true }),
    growingMs,
    grownFrom: growingMs === undefined ? undefined : last.rise?.from,
    stuckMs: since(last.stuck?.sinceMs) ?? 0,
  };
}

/** Whether the broker now reports no consumer, no progress since it had none, or a growing backlog. */
export function isStuck({ reading }: Pick<ReceiverState, "reading">): boolean {
  return (reading?.noConsumerMs ?? reading?.stoppedMs ?? reading?.growingMs) !== undefined;
}

/** When a stuck receiver's stoppage began. */
export function stuckSinceOf(receiver: ReceiverState): number | undefined {
  const { reading } = receiver;
  return reading && isStuck(receiver) ? reading.atMs - reading.stuckMs : undefined;
}

/** Whether a worker has seen the receiver work, before any current stoppage. */
export function hasWorked({ watchedMs, stuckShare }: ReceiverState): boolean {
  return watchedMs > 0 && stuckShare < 1;
}

export function receiverKeyOf({ project, name }: ReceiverState): string {
  return JSON.stringify(["receiver", project, name]);
}

/**
 * What became of a message for this receiver. Brokers count messages and do not list them, so:
 * - `consumed`: the receiver has since had no unacknowledged message from that time;
 * - `delivered`: nothing waits, but a consumer may hold it unacknowledged;
 * - `waiting`: the receiver is stuck, and has had a backlog at every reading since.
 *
 * @param storedAtMs - when Sagascope stored its copy; the sender's clock may be wrong
 */
export function whereIsMessage(
  { reading }: Pick<ReceiverState, "reading">,
  storedAtMs: number,
): "waiting" | "delivered" | "consumed" | "unknown" {
  if (reading === undefined) return "unknown";
  const { atMs, backlog, clearedAtMs = 0, emptyAtMs = 0 } = reading;
  if (clearedAtMs >= storedAtMs) return "consumed";
  if (backlog === 0) return atMs >= storedAtMs ? "delivered" : "unknown";
  // A message that was delivered returns to the queue if its consumer dies.
  return emptyAtMs < storedAtMs && isStuck({ reading }) ? "waiting" : "unknown";
}
