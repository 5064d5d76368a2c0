// Which receiver holds up the orders at a step. The diagnosis, incidents, quiet orders and the map all ask here. Browser-safe.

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

/** Orders that wait in a stuck queue prove a stall if it is less likely than this that all of them were abandoned. */
const COINCIDENCE_MAX = 0.005;
/** Orders that waited before a receiver stopped show another cause if it is less likely than this that they were abandoned. */
const EARLIER_COINCIDENCE_MAX = 0.05;
/** A consumer that has just left may have handled orders since the reading that last found it missing. */
const BYPASS_AFTER_MS = 2 * MINUTE_MS;
/** A stoppage is noticed up to two readings after it begins. */
const READING_LAG_MS = 30_000;

type Subscriber = Pick<ReceiverDefinition, "name" | "topic" | "types">;

interface StepEvents {
  /** The types that the step's orders have had. */
  readonly types: readonly TopicEvent[];
  /** The event that the next one answers, or else the last. */
  readonly trigger: TiedEvent;
  /** The most frequent first. */
  readonly next: readonly TiedEvent[];
}

/** When an order reached a step, and when its newest event was stored. */
export interface Arrival {
  readonly atMs: number;
  readonly storedAtMs: number;
}

/** When a step's orders stopped going on. */
export interface StepProgress {
  /** The arrival of the newest order that has had the most frequent next type. */
  readonly passedAtMs?: number | undefined;
  /** The first orders that have arrived since then, and still wait. */
  readonly firstWaiting: readonly Arrival[];
  /** The key of the receiver in whose queue an open incident has found this step's orders. */
  readonly blamedKey?: string | undefined;
}

export interface WaitingStep extends StepEvents, StepProgress {
  readonly summary: Pick<StepSummary, "usual" | "firstMs" | "isEnd">;
  /** The newest orders that have had enough time to go on, newest first. */
  readonly due: { readonly newest: readonly (Arrival & { readonly isWaiting: boolean })[] };
}

export interface Culprit {
  /** One is the culprit. Several are candidates between which no fact decides, with the stuck ones first. */
  readonly receivers: readonly ReceiverState[];
  /** Those of them that are stuck, and have a waiting order's message. */
  readonly stuck: readonly ReceiverState[];
  /** Those of the stuck ones that the orders depend on, however few orders wait. */
  readonly confirmed: readonly ReceiverState[];
}

/** The receivers that a step may wait for by the project's declarations alone: the next type's sender, or else those of the trigger. */
export function declaredReceivers<Receiver extends Subscriber>(
  step: StepEvents,
  receivers: readonly Receiver[],
): Receiver[] {
  const senders = sendersOf(step, receivers);
  return senders.length > 0 ? senders : triggeredBy(step, receivers);
}

/** The broker's facts decide first, and then the declarations. */
export function findCulprit(step: WaitingStep, all: readonly ReceiverState[]): Culprit {
  const waiting = [...step.firstWaiting, ...step.due.newest.filter((one) => one.isWaiting)];
  const isHolding = (one: ReceiverState) => waiting.some((order) => holds(one, order));
  if (step.next.length === 0 || step.summary.isEnd) {
    const triggered = triggeredBy(step, all);
    const stuck = triggered.filter((one) => isHolding(one) && mayOweNextEvent(one, step));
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
  // A working receiver is ruled out only if it has since been empty, and a stuck one was seen to stop.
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

/** No message that was stored by this time is still ready in the receiver's queue. */
export function drainedAtOf({ reading }: ReceiverState): number {
  return Math.max(reading?.emptyAtMs ?? 0, reading?.clearedAtMs ?? 0);
}

function holds(receiver: ReceiverState, { storedAtMs }: Arrival): boolean {
  return isStuck(receiver) && drainedAtOf(receiver) < storedAtMs;
}

/** Whether an order went on although its message is still in a queue without a consumer, as a stopped mailer's is. */
function isBypassed(receiver: ReceiverState, { passedAtMs = 0 }: WaitingStep): boolean {
  const { atMs = 0, noConsumerMs } = receiver.reading ?? {};
  if (noConsumerMs === undefined) return false;
  return passedAtMs > Math.max(atMs - noConsumerMs, drainedAtOf(receiver)) + BYPASS_AFTER_MS;
}

/** Whether the orders stopped going on when a receiver stopped: neither earlier, nor later, nor by chance. */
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
 * At a step from which orders do not go on, whether that may be because of a stuck receiver. It is not if orders ended there
 * while the receiver worked, as cancelled ones do, or if it gets all of an order's events, as an audit log does.
 */
function mayOweNextEvent(receiver: ReceiverState, { types, summary }: WaitingStep): boolean {
  if (types.length > 1 && types.every((type) => receivesAny(receiver, [type]))) return false;
  return !hasWorked(receiver) || summary.firstMs > (stuckSinceOf(receiver) ?? 0) - WAIT_MIN_MS;
}
