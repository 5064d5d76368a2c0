// Finds the culprit: the receiver that blocks the orders at a step. Used by the diagnosis, incidents, the list of quiet orders and
// the map. Browser-safe.

import { MINUTE_MS } from "../../kernel/time-units.ts";
import type { ReceiverDefinition } from "../../projects/project.ts";
import {
  hasWorked,
  isStuck,
  type ReceiverState,
  receiverKeyOf,
  stuckSinceOf,
} from "../../receivers/receiver-state.ts";
import type { StepSummary } from "./step-summary.ts";
import { isDue, WAIT_MIN_MS } from "./usual-step.ts";
import type { TiedEvent, TopicEvent } from "./usually.ts";
import { withTied } from "./usually-text.ts";

/** A stuck receiver is blamed only if the probability that all the orders in its queue were merely abandoned is below this. */
const COINCIDENCE_MAX = 0.005;
/**
 * A stuck receiver is not blamed if orders were overdue before it stopped, and the probability that they were merely abandoned
 * is below this.
 */
const EARLIER_COINCIDENCE_MAX = 0.05;
/** An order that advances this soon after a queue lost its consumer may still have been handled by that consumer. */
const BYPASS_AFTER_MS = 2 * MINUTE_MS;
/** A stoppage is noticed up to two readings after it begins. */
const READING_LAG_MS = 30_000;

type Subscriber = Pick<ReceiverDefinition, "name" | "topic" | "types">;

interface StepEvents {
  /** The event types that the orders at this step already have. */
  readonly types: readonly TopicEvent[];
  /** The event that triggers the next one or, if that is unknown, the order's last event. */
  readonly trigger: TiedEvent;
  /** The most frequent first. */
  readonly next: readonly TiedEvent[];
}

/** When an order reached a step, and when its newest event was stored. */
export interface Arrival {
  readonly atMs: number;
  readonly storedAtMs: number;
}

/** The point at which orders stopped advancing from a step. */
export interface StepProgress {
  /** When the newest order that advanced to the most frequent next type had reached this step. */
  readonly passedAtMs?: number | undefined;
  /** The oldest orders that reached this step after `passedAtMs`, and still wait at it. */
  readonly firstWaiting: readonly Arrival[];
  /** The key of the receiver in whose queue an open incident has found this step's orders. */
  readonly blamedKey?: string | undefined;
  /** When the first order ended with this step's last event, at this or any other step. Set only if nothing follows this step. */
  readonly firstEndMs?: number | undefined;
}

export interface WaitingStep extends StepEvents, StepProgress {
  readonly summary: Pick<StepSummary, "usual" | "firstMs" | "isEnd">;
  /** The newest orders that have had enough time to advance, newest first. */
  readonly due: { readonly newest: readonly (Arrival & { readonly isWaiting: boolean })[] };
}

export interface Culprit {
  /** The culprit or, if the evidence does not identify one, all candidates, with the stuck ones first. */
  readonly receivers: readonly ReceiverState[];
  /** The `receivers` that are stuck, and whose queue holds a waiting order's message. */
  readonly stuck: readonly ReceiverState[];
  /** The `stuck` receivers that the orders are known to depend on. These can cause a stall even if few orders wait. */
  readonly confirmed: readonly ReceiverState[];
}

/**
 * The receivers that a step may wait for, judged only by the project's declarations: the service that sends the next event type,
 * or else every receiver of the triggering event.
 */
export function declaredReceivers<Receiver extends Subscriber>(
  step: StepEvents,
  receivers: readonly Receiver[],
): Receiver[] {
  const senders = sendersOf(step, receivers);
  return senders.length > 0 ? senders : triggeredBy(step, receivers);
}

/** Find the receiver that blocks a step's orders. The broker's readings take precedence over the project's declarations. */
export function findCulprit(step: WaitingStep, all: readonly ReceiverState[]): Culprit {
  const waiting = [...step.firstWaiting, ...step.due.newest.filter((one) => one.isWaiting)];
  const isHolding = (one: ReceiverState) => waiting.some((order) => holds(one, order));
  if (step.next.length === 0 || step.summary.isEnd) {
    const triggered = triggeredBy(step, all);
    const stuck = triggered.filter((one) => isHolding(one) && mayBlockNextEvent(one, step));
    return { receivers: stuck.length > 0 ? stuck : triggered, stuck, confirmed: stuck };
  }
  const needed = all.filter((one) => !isBypassed(one, step));
  const senders = sendersOf(step, needed);
  const possible = [...new Set([...senders, ...triggeredBy(step, needed)])];
  const blamed = possible.filter((one) => receiverKeyOf(one) === step.blamedKey);
  const known = senders.length > 0 ? senders : blamed;
  const stopped = possible.filter(
    (one) => isHolding(one) && stoppedWithOrders(one, step, known.includes(one)),
  );
  // Rule out a receiver that has no reading. Rule out any other only if its queue has drained since the first waiting order was
  // stored, and a stopped receiver was seen working earlier.
  const isRuledOut = (one: ReceiverState): boolean =>
    one.reading === undefined ||
    (stopped.some(hasWorked) && drainedAtOf(one) >= (step.firstWaiting[0]?.storedAtMs ?? 0));
  const receivers =
    known.length > 0
      ? [...known, ...(known.some(isHolding) ? [] : stopped)]
      : possible.filter((one) => stopped.length === 0 || stopped.includes(one) || !isRuledOut(one));
  const stuck = receivers.filter(isHolding);
  const confirmed = stuck.filter((one) => stopped.includes(one));
  return { receivers: [...new Set([...stuck, ...receivers])], stuck, confirmed };
}

function sendersOf<Receiver extends Subscriber>(
  step: StepEvents,
  receivers: readonly Receiver[],
): Receiver[] {
  const services = step.next.slice(0, 1).flatMap(withTied);
  const senders = receivers.filter(({ name }) => services.some(({ service }) => service === name));
  const triggered = triggeredBy(step, senders);
  return triggered.length > 0 ? triggered : senders.filter((one) => receivesAny(one, step.types));
}

function triggeredBy<Receiver extends Subscriber>(
  { trigger }: StepEvents,
  receivers: readonly Receiver[],
): Receiver[] {
  return receivers.filter((one) => receivesAny(one, withTied(trigger)));
}

function receivesAny(receiver: Subscriber, events: readonly TopicEvent[]): boolean {
  return events.some(
    ({ topic, event }) => receiver.topic === topic && receiver.types.includes(event),
  );
}

/** The latest time by which the receiver's queue had delivered every stored message; 0 if unknown. */
export function drainedAtOf({ reading }: ReceiverState): number {
  return Math.max(reading?.emptyAtMs ?? 0, reading?.clearedAtMs ?? 0);
}

function holds(receiver: ReceiverState, { storedAtMs }: Arrival): boolean {
  return isStuck(receiver) && drainedAtOf(receiver) < storedAtMs;
}

/**
 * Whether an order advanced while its message was still in this receiver's queue, which has no consumer. Orders then do not
 * depend on the receiver, as with a mailer.
 */
function isBypassed(receiver: ReceiverState, { passedAtMs = 0 }: WaitingStep): boolean {
  const { atMs = 0, noConsumerMs } = receiver.reading ?? {};
  if (noConsumerMs === undefined) return false;
  return passedAtMs > Math.max(atMs - noConsumerMs, drainedAtOf(receiver)) + BYPASS_AFTER_MS;
}

/**
 * Whether the orders stopped advancing at the time that the receiver stopped. Unless `isKnown` says that they depend on the
 * receiver, its queue must also hold too many of them to be explained by abandoned orders.
 */
function stoppedWithOrders(receiver: ReceiverState, step: WaitingStep, isKnown: boolean): boolean {
  const { passedAtMs = 0, firstWaiting, summary, due } = step;
  const sinceMs = Math.max(stuckSinceOf(receiver) ?? 0, drainedAtOf(receiver));
  if (passedAtMs > sinceMs) return false;
  if (isKnown) return true;
  const workedAtMs = sinceMs - READING_LAG_MS;
  const earlier = firstWaiting.filter(
    ({ atMs, storedAtMs }) =>
      hasWorked(receiver) &&
      storedAtMs < workedAtMs &&
      (summary.usual ? isDue(summary.usual, atMs, workedAtMs) : workedAtMs - atMs > WAIT_MIN_MS),
  );
  const held = due.newest.filter((order) => order.isWaiting && holds(receiver, order));
  const before = due.newest.filter(({ atMs }) => atMs <= passedAtMs);
  const abandonedShare = summary.usual?.share
    ? 1 - summary.usual.share
    : before.filter(({ isWaiting }) => isWaiting).length / (before.length || 1);
  return (
    abandonedShare ** earlier.length >= EARLIER_COINCIDENCE_MAX &&
    abandonedShare ** held.length < COINCIDENCE_MAX
  );
}

/**
 * For a step that is an end, or that no order has left: whether this stuck receiver may be the reason. It is not if orders also
 * ended with that event while it worked, as cancelled orders do, or if it receives all of an order's events, as an audit log does.
 */
function mayBlockNextEvent(receiver: ReceiverState, step: WaitingStep): boolean {
  const { types, summary, firstEndMs = summary.firstMs } = step;
  if (types.length > 1 && types.every((type) => receivesAny(receiver, [type]))) return false;
  return !hasWorked(receiver) || firstEndMs > (stuckSinceOf(receiver) ?? 0) - WAIT_MIN_MS;
}
