import {
  CANCEL_EVENT,
  isCancelOrUndo,
  START_EVENT,
  UNDO_EVENT,
} from "../../envelope/event-names.ts";
import { hasSenderId } from "../../envelope/generated-id.ts";
import { identityDigestOf } from "../../inbox/fingerprint.ts";
import type { ReceiptResult } from "../../inbox/receipt.ts";
import {
  DEFERRED_MAX,
  deferredEventsOf,
  holdsEqualEvent,
  withDeferred,
} from "../../instances/deferred-events.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import type { StepResult } from "../../instances/step-result.ts";
import { asPriority, PRIORITY_EXTENSION } from "../../kernel/priority.ts";
import { PRE_START_REVISION, type PreStartEvent } from "../../ports/kept-events.ts";
import { type StepCommit, settleOnly } from "../../ports/step-commit.ts";
import { requestsOf } from "../../sagas/chart-requests.ts";
import type { ModelStep } from "../../sagas/saga-model.ts";
import { buildStepCommit, type StepCause } from "../build-step-commit.ts";
import { causationDepthOf } from "../causation-depth.ts";
import { refusedPlan } from "../failures/failure-plans.ts";
import { positionOf } from "../instance-letter.ts";
import type { Plan } from "../plan.ts";
import { mayCreateInstance, unusedEventRefusal } from "../refuse-event.ts";
import { findCancellationAtStart } from "../saga/cancel-after.ts";
import { parentCommandOf } from "../saga/child-commands.ts";
import { findMissedWait, missedWaitLetter } from "../saga/missed-wait.ts";
import { withAwaitedReply } from "../saga/plan-reply.ts";
import { type ResolvedHandling, settled } from "../saga/reply.ts";
import { planSecondStart } from "../second-start.ts";
import { takeStep } from "../take-step.ts";
import { laneOfDelivery } from "../work/delivery-work.ts";
import { type ChartResponse, decideEvent, type EventDecision } from "./decide-event.ts";
import { answerOf, answerStatusOf } from "./event-answers.ts";
import { chartFactsOf, responseOf } from "./event-facts.ts";
import { receiptOf } from "./event-receipt.ts";
import { keepIn, keptTimerOf, newKeptMark } from "./kept-events.ts";
import { preStartReceiptsOf, receivePreStartEvents } from "./pre-start-events.ts";
import { findOriginal, findRepeatQuery } from "./repeats.ts";
import { withReportReceipt } from "./report-receipt.ts";

/** A valid event whose id has not been processed, and the step that it would cause. */
interface Arrival {
  readonly handling: ResolvedHandling;
  /** The event as it was sent. Receipts compare this form. */
  readonly sent: MachineEvent;
  readonly fingerprint: string;
  /** The event after its route's schema has parsed it, with the ids that record its cause. */
  readonly event: MachineEvent;
  readonly cause: StepCause;
  /** Undefined if the instance has ended, or is missing and the event may not create it. */
  readonly step: StepResult | undefined;
  /** The saga's wait step for this event, if that step has a compensation and can no longer take the event. */
  readonly missedWait: ModelStep | undefined;
}

/**
 * Offer an event to its instance, and plan what {@link decideEvent} decides.
 *
 * @throws if the route's schema or the machine's code throws
 */
export function planEvent(
  handling: ResolvedHandling,
  sent: MachineEvent,
  fingerprint: string,
): Plan {
  const { env, work, runtime, envelope } = handling;
  const { instance, delivery } = work;
  const command = parentCommandOf(envelope, delivery.topic);
  const cause = causeOf(handling, sent);
  const missedWait = instance && findMissedWait(runtime, instance, sent.type);
  const isOffered = instance
    ? (instance.status === "active" && !missedWait) ||
      command !== undefined ||
      sent.type === UNDO_EVENT
    : mayCreateInstance(handling);
  // The engine writes a parent's cancellation, so a route's schema does not apply to it.
  const hasSchema =
    (isOffered || !instance || missedWait) && !(command && sent.type === CANCEL_EVENT);
  const parse = hasSchema
    ? env.dataParser?.(delivery.sink, delivery.topic, envelope.type)
    : undefined;
  const parsed = parse ? { ...sent, payload: parse(sent.payload) } : sent;
  // A saga's early event only waits for its step, so what follows it stays with the step before.
  const ids = runtime.saga
    ? { envelopeId: envelope.id }
    : { envelopeId: envelope.id, correlationId: cause.correlationId };
  const event = Object.assign({}, parsed, ids);
  const step = isOffered
    ? takeStep(runtime.compiled, instance, event, delivery.subject)
    : undefined;
  const arrival = { handling, sent, fingerprint, event, cause, step, missedWait };
  const isCommand = command !== undefined && instance !== undefined;
  const response =
    step && !isCommand ? responseOf(runtime.compiled, instance, event, step) : "none";
  if (isCommand || response === "takes") return planStep(arrival, "take", undefined);
  if (step && env.ignoresUnusedEvents)
    return planStep(arrival, response === "defers" ? "defer" : "ignore", undefined);
  return planUntaken(arrival, response);
}

function planUntaken(arrival: Arrival, response: ChartResponse): Plan {
  const { handling, sent, event } = arrival;
  const { env, work, runtime, envelope } = handling;
  const { instance, delivery, recentReceipts = [], preStartEvents = [] } = work;
  const isSecondStart = instance && event.type === runtime.compiled.logic.startEvent;
  if (isSecondStart) return planSecondStart(handling, sent);
  if (recentReceipts === "unread" && findRepeatQuery(env, work))
    return { outcome: "held", why: "its receipts have not been read", needsFullRead: true };
  const hasId = hasSenderId(envelope);
  // An event that still waits has not led to the current state, so an equal one with a new id does not repeat it.
  const isComparable =
    recentReceipts !== "unread" && !(hasId && holdsEqualEvent(instance?.snapshot ?? null, event));
  const original = isComparable ? findOriginal(recentReceipts, sent, hasId) : undefined;
  const facts = chartFactsOf(runtime.compiled, instance, event, response);
  const isFull = facts.isFull || preStartEvents.length >= DEFERRED_MAX;
  const mayKeep =
    !work.isReplay &&
    parentCommandOf(envelope, delivery.topic) === undefined &&
    env.canKeepEvents?.() === true;
  // A missing instance may have ended and been deleted by retention. If the event can be kept, `afterEnd` applies only
  // when it expires.
  const mayBeLate = facts.instance === "ended" || (!instance && hasId && !mayKeep);
  const isOptedOut =
    !isCancelOrUndo(event.type) &&
    ((mayBeLate && runtime.definition.afterEnd === "ignore") ||
      (facts.isEarly && env.ignoresEarly?.(delivery.sink, delivery.topic, envelope.type) === true));
  const isRepeat = original !== undefined;
  // If a wait has a compensation, its event reports an effect such as a payment, even when the event has no data.
  const hasContent = facts.hasContent || arrival.missedWait !== undefined;
  const decision = decideEvent({
    ...facts,
    hasContent,
    isFull,
    isOptedOut,
    isRepeat,
    hasId,
    mayKeep,
  });
  if (work.isReplay && decision !== "defer")
    return { outcome: "ignored", droppedEvent: event.type };
  if (decision === "report") return planReport(arrival, isFull);
  if (instance === undefined && decision === "keep") return planPreStart(arrival);
  // An initial state that defers or rejects an event still creates the instance.
  const hasStep = arrival.step !== undefined && (instance !== undefined || response !== "none");
  if (hasStep) return planStep(arrival, decision, original?.result);
  const result = original?.result ?? { answer: "refused", states: instance?.states ?? [] };
  const plan = settled(handling, decision === "repeat" ? "duplicate" : "ignored");
  return { ...plan, answer: answerOf(runtime, event.type, result) };
}

/**
 * Plan the step of an event. One that is ignored gets a step too, so that the history shows it.
 *
 * @param original - the receipt of the event that this one repeats
 */
function planStep(
  arrival: Arrival,
  decision: Exclude<EventDecision, "report">,
  original: ReceiptResult | undefined,
): Plan {
  const { handling, sent, event, cause } = arrival;
  const { env, work, settlements, runtime, envelope } = handling;
  const { instance, delivery } = work;
  const waiting = instance === undefined ? (work.preStartEvents ?? []) : [];
  const own = markedStep(arrival, decision, original !== undefined);
  const early = waiting.map((one) => one.event);
  const first = receivePreStartEvents(runtime.compiled, own, early);
  const { waitedMs = 0 } = delivery;
  const overdue = !instance && findCancellationAtStart(runtime, first, waitedMs);
  const step = overdue ? receivePreStartEvents(runtime.compiled, own, [...early, overdue]) : first;
  const answer =
    decision === "repeat"
      ? (original?.answer ?? "taken")
      : answerStatusOf(runtime, decision, event.type, step);
  const isOriginal = decision !== "ignore" && original === undefined;
  const revision = (instance?.revision ?? 0) + 1;
  const result = resultOf(sent, { revision, states: step.states }, answer, isOriginal);
  const received = waiting.map(({ event: { kept } }) => ({
    kind: "timer-fired" as const,
    ref: kept.timerRef,
    revision: PRE_START_REVISION,
  }));
  const built = buildStepCommit(
    env,
    runtime,
    delivery.subject,
    instance,
    step,
    cause,
    received.length === 0 ? settlements.done : [...settlements.done, ...received],
    {
      // A reply that is repeated after a restart already has a receipt.
      receipt: work.receipt ? undefined : receiptOf(handling, arrival.fingerprint, result),
      parent: parentCommandOf(envelope, delivery.topic)?.parent,
      keyTag: work.keyTag,
      waitedMs,
      acceptedAtMs: delivery.acceptedAtMs,
      priority:
        env.routePriority?.(delivery.sink, delivery.topic, envelope.type) ??
        asPriority(envelope.extensions[PRIORITY_EXTENSION]),
    },
  );
  const preStartReceipts = preStartReceiptsOf(waiting, step);
  const commit: StepCommit = waiting.length === 0 ? built : { ...built, preStartReceipts };
  const plan: Plan = {
    outcome: "processed",
    step,
    commit,
    answer: answerOf(runtime, event.type, result),
  };
  return withAwaitedReply(plan, handling, sent);
}

/** The event's step, with the event kept, or marked as a repeat if the chart has deferred it. */
function markedStep(
  { handling, event, step }: Arrival,
  decision: EventDecision,
  isRepeat: boolean,
): StepResult {
  if (step === undefined) throw new Error("the event has no step");
  if (decision === "keep")
    return keepIn(step, { ...event, kept: newKeptMark(handling.env.newId(), handling.work.dedup) });
  if (decision !== "defer" || !isRepeat) return step;
  const deferred = deferredEventsOf(step.snapshot);
  return withDeferred(
    step,
    deferred.map((one) => (one === event ? { ...one, isRepeat } : one)),
  );
}

function planPreStart(arrival: Arrival): Plan {
  const { handling, sent, cause } = arrival;
  const { env, work, settlements } = handling;
  const kept = newKeptMark(env.newId(), work.dedup);
  const event = { ...arrival.event, kept };
  const { topic, envelope } = work.delivery;
  const receipt = receiptOf(
    handling,
    arrival.fingerprint,
    resultOf(sent, { revision: 1, states: [] }, "pending", true),
  );
  const preStartEvent: PreStartEvent = { event, receipt, topic, envelope };
  const { causeEventId, causeDepth, correlationId } = cause;
  const timer = {
    ...keptTimerOf(event, kept),
    ...{ revision: PRE_START_REVISION, causeEventId, causeDepth, correlationId, preStartEvent },
  };
  const commit = settleOnly(laneOfDelivery(work), settlements.done, { timers: [timer] });
  return { outcome: "processed", commit, answer: { status: "pending" } };
}

function planReport(arrival: Arrival, isFull: boolean): Plan {
  const { handling, sent, event, missedWait: wait } = arrival;
  const { env, work, settlements, runtime } = handling;
  const { instance } = work;
  if (!instance || !wait) {
    const plan = refusedPlan(handling, unusedEventRefusal(handling, event, isFull));
    const receipt = receiptOf(handling, arrival.fingerprint, {
      revision: instance?.revision ?? 0,
      states: [],
    });
    const isIdentified = hasSenderId(handling.envelope);
    return isIdentified ? withReportReceipt(env, runtime, plan, receipt) : plan;
  }
  const letter = missedWaitLetter(env, runtime, positionOf(instance), wait, event);
  // The receipt prevents a redelivery from reopening the dead letter after the event has been compensated.
  const result = resultOf(sent, instance, "refused", true);
  const writes = {
    deadLetters: [letter],
    receipt: receiptOf(handling, arrival.fingerprint, result),
  };
  return {
    outcome: "dead_lettered",
    reason: letter.reason,
    error: letter.errors[0],
    commit: settleOnly(instance, settlements.done, writes),
    answer: answerOf(runtime, event.type, result),
  };
}

function causeOf({ work, runtime, envelope }: ResolvedHandling, event: MachineEvent): StepCause {
  // An event from the instance's own actor, or a reply to its request, inherits the instance's correlation id.
  const isAnswer =
    event.address !== undefined ||
    requestsOf(runtime.compiled.chart).some(
      ({ success, failure }) => event.type === success || event.type === failure,
    );
  const inherited = isAnswer ? work.instance?.correlationId : undefined;
  const traceparent = work.traceparent ?? envelope.extensions.traceparent;
  return {
    kind: "event",
    id: envelope.id,
    seq: work.delivery.eventSeq,
    event: event.type,
    causeEventId: envelope.id,
    causeDepth: causationDepthOf(envelope),
    correlationId: envelope.correlationid ?? inherited ?? envelope.id,
    ...(typeof traceparent === "string" ? { traceparent } : {}),
  };
}

/** @param isOriginal - whether a later equal event may count as a repeat of this one */
function resultOf(
  sent: MachineEvent,
  { revision, states }: Pick<ReceiptResult, "revision" | "states">,
  answer: ReceiptResult["answer"],
  isOriginal: boolean,
): ReceiptResult {
  if (sent.type === START_EVENT) return { revision, states };
  const identity = isOriginal ? identityDigestOf(sent) : undefined;
  return {
    revision,
    states,
    ...(!(isOriginal && answer === "taken") && { answer }),
    ...(isOriginal && { event: sent.type }),
    ...(identity !== undefined && { identity }),
  };
}
