import { RANK, rankOf } from "../../kernel/priority.ts";
import { type LaneName, laneKey, type Work } from "../../planner/work/work.ts";
import type { DeliveryRecord } from "../../ports/records.ts";
import type { BatchWork } from "../batches/sort-work.ts";

/** The time of work that has not been postponed. It precedes every reading of the monotonic clock. */
export const AT_ONCE = 0;

/**
 * Work that runs before a lane's deliveries: a call result, timer or command. This is safe for timers, because the
 * store returns a timer only once no earlier event is pending.
 */
interface Urgent {
  readonly work: Work;
  readonly notBeforeMs: number;
}

/** The buffered work of one subject for one consumer. */
export interface Lane {
  readonly key: string;
  readonly name: LaneName;
  /** Waiting deliveries in id order; the first one blocks the others until it is settled. */
  readonly queue: DeliveryRecord[];
  readonly urgent: Urgent[];
  /** The work in flight. */
  current: Work | undefined;
  /** Monotonic time before which the first delivery is not tried. */
  notBeforeMs: number;
  /**
   * Whether the store has more deliveries for this lane. If so, general reads skip it, and it is read separately when
   * it has buffer space.
   */
  hasMore: boolean;
  /** Monotonic time before which the lane's backlog is not read. */
  readAtMs: number;
  /**
   * How many consecutive reads found the lane's next delivery waiting for a timer. Reset when the lane makes progress.
   */
  timerWaits: number;
}

type DeliveryWork = Extract<Work, { readonly kind: "delivery" | "relay-result" }>;

export function createLane(name: LaneName): Lane {
  return {
    key: laneKey(name),
    name: { machineId: name.machineId, subject: name.subject },
    queue: [],
    urgent: [],
    current: undefined,
    notBeforeMs: AT_ONCE,
    hasMore: false,
    readAtMs: AT_ONCE,
    timerWaits: 0,
  };
}

export function isDelivery(work: Work): work is DeliveryWork {
  return work.kind === "delivery" || work.kind === "relay-result";
}

export function isDoingDelivery({ current }: Lane): boolean {
  return current !== undefined && isDelivery(current);
}

/**
 * Whether a delivery is a suspected poison message. `deliveries` exceeds `attempts` only if a worker died while holding
 * the delivery.
 */
export function isSuspect(delivery: DeliveryRecord): boolean {
  return delivery.deliveries > delivery.attempts;
}

/** Whether a delivery cannot run yet, because its envelope is large and is still in the store. */
export function lacksEnvelope({ isLarge, envelope }: DeliveryRecord): boolean {
  return isLarge === true && envelope === "";
}

/** A suspected poison message: work that may have crashed a worker, and so runs in isolation. */
export type Suspect = Extract<Work, { readonly kind: "delivery" | "timer" }>;

/** Whether the work is a timer that an earlier worker fetched without settling, for example because it crashed. */
function isSuspectTimer(work: Work): work is Extract<Work, { readonly kind: "timer" }> {
  return work.kind === "timer" && work.timer.deliveries > 1;
}

/**
 * The urgent work that may run. Excludes timers that are queued behind another timer or a call's result, even if that
 * earlier work is waiting to be retried.
 */
function unblocked(urgent: readonly Urgent[]): readonly Urgent[] {
  if (urgent.length < 2) return urgent;
  const first = urgent.findIndex(
    ({ work }) =>
      work.kind === "timer" || (work.kind === "effect-result" && work.effect.kind === "invoke"),
  );
  return urgent.filter(({ work }, at) => work.kind !== "timer" || at === first);
}

/**
 * A lane's suspected poison message, if one is due: either a timer or the first delivery. A suspected delivery blocks
 * the queue until it has run in isolation.
 */
export function suspectOf(
  { queue, urgent, notBeforeMs }: Lane,
  dueByMs: number | "any time",
): Suspect | undefined {
  const isDue = (atMs: number) => dueByMs === "any time" || atMs <= dueByMs;
  for (const { work, notBeforeMs: atMs } of unblocked(urgent)) {
    if (isSuspectTimer(work) && isDue(atMs)) return work;
  }
  const [head] = queue;
  if (head === undefined || !isSuspect(head) || !isDue(notBeforeMs)) return undefined;
  return lacksEnvelope(head) ? undefined : { kind: "delivery", delivery: head };
}

/** Take a suspected timer out of its lane. A suspected delivery stays at the head of the queue until it is settled. */
export function removeSuspect({ urgent }: Lane, suspect: Suspect): void {
  const at = urgent.findIndex(({ work }) => work === suspect);
  if (at >= 0) urgent.splice(at, 1);
}

/** When the lane's next work is due, or undefined if it has none. */
export function dueAtMs({ urgent, queue, notBeforeMs }: Lane): number | undefined {
  let due = queue.length > 0 ? notBeforeMs : undefined;
  for (const { notBeforeMs: atMs } of unblocked(urgent))
    due = due === undefined ? atMs : Math.min(due, atMs);
  return due;
}

/**
 * A lane has the highest rank of its work, because that work runs in order. A call's result never ranks low: until it
 * is committed, its call holds a lease and counts against its limit.
 */
export function rankOfLane({ urgent, queue }: Lane): number {
  let rank: number = urgent.length > 0 ? RANK.normal : RANK.low;
  for (const { priority } of queue) rank = Math.max(rank, rankOf(priority));
  for (const { work } of urgent)
    if (work.kind === "effect-result") rank = Math.max(rank, rankOf(work.effect.call.priority));
  return rank;
}

/** Take the lane's next due work. Suspects are skipped. */
export function nextOf(lane: Lane, nowMs: number, only: "results" | undefined): Work | undefined {
  return takeUrgent(lane, nowMs, only) ?? (only === undefined ? headOf(lane, nowMs) : undefined);
}

function takeUrgent(
  { urgent }: Lane,
  nowMs: number,
  only: "results" | undefined,
): Work | undefined {
  if (urgent.length === 0) return undefined;
  const next = unblocked(urgent).find(
    ({ work, notBeforeMs }) =>
      notBeforeMs <= nowMs &&
      (only === undefined || work.kind === "effect-result") &&
      !isSuspectTimer(work),
  );
  if (next !== undefined) urgent.splice(urgent.indexOf(next), 1);
  return next?.work;
}

function headOf({ queue, notBeforeMs }: Lane, nowMs: number): Work | undefined {
  const [delivery] = queue;
  if (delivery === undefined || notBeforeMs > nowMs || isSuspect(delivery)) return undefined;
  return lacksEnvelope(delivery) ? undefined : { kind: "delivery", delivery };
}

/**
 * The queued work that may be committed together with `current`: further successful call results after a successful
 * call result, or further deliveries after a delivery. Stops at the first item that is of another kind or has been
 * attempted before.
 */
export function followingIn(
  { urgent, queue }: Lane,
  current: Work,
  countMax: number,
): readonly BatchWork[] {
  const following: BatchWork[] = [];
  if (isAnswer(current)) {
    for (const { work, notBeforeMs } of urgent) {
      if (following.length >= countMax || notBeforeMs > AT_ONCE || !isAnswer(work)) break;
      following.push(work);
    }
  } else if (current.kind === "delivery" && urgent.length === 0 && queue[0] === current.delivery) {
    for (const delivery of queue.slice(1, countMax + 1)) {
      if (delivery.attempts > 0 || delivery.dueInMs > 0 || isSuspect(delivery)) break;
      if (lacksEnvelope(delivery)) break;
      following.push({ kind: "delivery", delivery });
    }
  }
  return following;
}

function isAnswer(work: Work): work is Extract<Work, { readonly kind: "effect-result" }> {
  return (
    work.kind === "effect-result" &&
    work.effect.kind === "invoke" &&
    work.outcome.kind === "answered"
  );
}

/**
 * Insert a delivery in id order. This usually appends, but a row that committed late goes before the rows with higher
 * ids.
 */
export function insertInOrder(queue: DeliveryRecord[], delivery: DeliveryRecord): void {
  const at = queue.findLastIndex(({ id }) => !isLower(delivery.id, id)) + 1;
  queue.splice(at, 0, delivery);
}

/** Whether id `one` is numerically lower than `other`. Ids are integer strings without leading zeros. */
function isLower(one: string, other: string): boolean {
  return one.length === other.length ? one < other : one.length < other.length;
}
