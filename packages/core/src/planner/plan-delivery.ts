import { roundedDataOf } from "../envelope/data-text.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { CANCEL_EVENT, START_EVENT } from "../envelope/event-names.ts";
import { findRecipient } from "../envelope/forwarded-copy.ts";
import { fingerprintOf } from "../inbox/fingerprint.ts";
import { ERASED_FINGERPRINT, matchReceipt, type Receipt } from "../inbox/receipt.ts";
import { whyTooLate } from "../instances/cancel-saga.ts";
import type { MachineEvent } from "../instances/machine-events.ts";
import { atEngineTime } from "../kernel/engine-time.ts";
import { parseExact } from "../kernel/json-text.ts";
import { ForeignSubjectError, ownsSubject } from "../kernel/share.ts";
import { wakeParent } from "../ports/child-calls.ts";
import type { InstanceRecord } from "../ports/records.ts";
import { settleOnly } from "../ports/step-commit.ts";
import { MISSING_KEY } from "../projects/instance-key.ts";
import { isTerminated } from "../sagas/saga-state.ts";
import { DataMismatchError } from "../schemas/errors.ts";
import { answerOf } from "./events/event-answers.ts";
import { planEvent } from "./events/plan-event.ts";
import {
  attemptsExhaustedPlan,
  attemptsMaxOf,
  failedPlan,
  type Handling,
  refusedPlan,
} from "./failures/failure-plans.ts";
import type { MachineRuntime } from "./machines/machine-runtime.ts";
import { isMaskedRepeat, refuseMasked } from "./own-events.ts";
import type { Plan } from "./plan.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import { refuseCancellation, refuseEvent } from "./refuse-event.ts";
import { type ParentCommand, parentCommandOf } from "./saga/child-commands.ts";
import { isAwaitedSuccess, planUnawaitedReply, planUndeclaredReply } from "./saga/plan-reply.ts";
import type { ResolvedHandling } from "./saga/reply.ts";
import { lacksCodeForGood, planUntakenUndo } from "./saga/undo-request.ts";
import { planSecondStart } from "./second-start.ts";
import { toMachineEvent } from "./to-machine-event.ts";
import {
  type DeliverySettlements,
  type DeliveryWork,
  laneOfDelivery,
} from "./work/delivery-work.ts";

/**
 * Plan the outcome of one envelope. Pure, so a dry run is this function without the commit.
 *
 * The checks run in this order: shape, route, share, known duplicate, unawaited reply, data, and attempts used up by worker
 * crashes. `planEvent` plans an event that passes them.
 */
export function planDelivery(
  env: PlanEnvironment,
  work: DeliveryWork,
  settlements: DeliverySettlements,
): Plan {
  const { decoded, delivery, instance } = work;
  const handling: Handling = { env, work, settlements };
  if (decoded.kind === "corrupt") {
    return refusedPlan(handling, { reason: "corrupt", error: decoded.error });
  }
  const { envelope } = decoded;
  if (isForwardedElsewhere(env, work, envelope)) return settledPlan("ignored", work, settlements);
  if (delivery.subject === "") {
    const error = new Error(MISSING_KEY);
    return refusedPlan({ ...handling, envelope }, { reason: "corrupt", error });
  }
  if (delivery.sink === env.project) {
    if (isOwnPublication(env, envelope)) return settledPlan("ignored", work, settlements);
    const problem = `no route matches type '${envelope.type}' on topic '${delivery.topic}'`;
    const error = Object.assign(new Error(problem), { code: "NO_ROUTE" });
    return refusedPlan({ ...handling, envelope }, { reason: "unknown_event", error });
  }
  if (
    env.share !== undefined &&
    instance === undefined &&
    !ownsSubject(env.share, delivery.subject)
  ) {
    const error = new ForeignSubjectError(delivery.subject, env.share);
    return refusedPlan({ ...handling, envelope }, { reason: "foreign_subject", error });
  }
  const lookup =
    instance === undefined
      ? env.machines.current(delivery.sink)
      : env.machines.version(delivery.sink, instance.chartId);
  if (lookup.kind === "missing") {
    const undo = lacksCodeForGood(env, work) && planUntakenUndo({ ...handling, envelope });
    if (undo) return undo;
    return { outcome: "held", why: lookup.why, isElsewhere: true };
  }
  return planResolved({ env, work, settlements, envelope, runtime: lookup.runtime });
}

function planResolved(handling: ResolvedHandling): Plan {
  const { env, work, settlements, runtime, envelope } = handling;
  const { delivery, dedup } = work;
  // The receipt belongs to erased data, so treat the envelope as a duplicate. The store itself rejects an erased
  // envelope id; this check catches the same `dedupKey` under a new id.
  if (work.receipt?.fingerprint === ERASED_FINGERPRINT) {
    const done = settlements.done.map((one) => ({ ...one, isErased: true }));
    return settledPlan("duplicate", work, { ...settlements, done });
  }
  if (isMaskedRepeat(env, work, envelope, runtime))
    return settledPlan("duplicate", work, settlements);
  const mapped = toMachineEvent(envelope, delivery.event, runtime, delivery.topic);
  if (mapped.kind !== "event") {
    const reply = mapped.kind === "unknown_event" ? planUndeclaredReply(handling) : undefined;
    return reply ?? refusedPlan(handling, { reason: mapped.kind, error: mapped.error });
  }
  const { type, address } = mapped.event;
  const command = parentCommandOf(envelope, delivery.topic);
  const answered = command && planUnneededCommand(handling, command);
  if (answered !== undefined) return answered;
  const isStart = type === START_EVENT || type === runtime.definition.logic.startEvent;
  if (isStart && command === undefined && isRedeliveredStart(handling, type)) {
    const status = work.receipt?.result.answer === "pending" ? "pending" : "taken";
    return { ...settledPlan("duplicate", work, settlements), answer: { status } };
  }
  if (type === START_EVENT && work.instance !== undefined && command === undefined) {
    return planSecondStart(handling, mapped.event);
  }
  // Ignore an actor's event once the instance is no longer active, as XState ignores events from a stopped actor.
  if (address !== undefined && work.instance?.status !== "active") {
    return settledPlan("ignored", work, settlements);
  }
  if (type === CANCEL_EVENT && isUndone(runtime, work.instance)) {
    return { ...settledPlan("ignored", work, settlements), answer: { status: "taken" } };
  }
  if (dedup.kind === "failed") return failedPlan(handling, dedup.error);
  const fingerprint = fingerprintOf(mapped.event);
  const receipt = work.receipt ?? findPreStartReceipt(work);
  const match = matchReceipt(receipt, fingerprint);
  const isRepeat =
    match === "duplicate" || (match === "mismatch" && matchesRounded(handling, mapped.event));
  if (receipt && isRepeat && !isAwaitedSuccess(handling, mapped.event)) {
    const answer = answerOf(runtime, type, receipt.result);
    return { ...settledPlan("duplicate", work, settlements), answer };
  }
  if (match === "mismatch" && !isRepeat) {
    const error = new Error(`id '${envelope.id}' was already processed with different content`);
    const plan = refusedPlan(handling, { reason: "idempotency_mismatch", error });
    return work.receipt && !work.receipt.result.reportedAs
      ? plan
      : withOwnWorkKey(plan, fingerprint);
  }
  const undo = planUntakenUndo(handling);
  if (undo !== undefined) return undo;
  const unawaited = planUnawaitedReply(handling, mapped.event);
  if (unawaited !== undefined) return unawaited;
  const undoesChild = command?.action === "undo" && work.instance?.phase === "completed";
  // A parent whose call waits for the child learns from the child's outcome that its cancellation came too late.
  const isUnobserved = type === CANCEL_EVENT && !command?.parent.effectIds.length;
  // The engine writes a parent's cancellation, so a route's schema and the limit on causation do not apply to it.
  const isFromParent = type === CANCEL_EVENT && command !== undefined;
  // An instance that has ended uses no event, so the event's data does not matter.
  const hasEnded = work.instance !== undefined && work.instance.status !== "active";
  const refusal =
    (isUnobserved
      ? refuseCancellation(work, runtime, undoesChild, command?.isRootUndo)
      : undefined) ??
    (isFromParent || hasEnded
      ? undefined
      : (refuseEvent(env, work, envelope, runtime) ?? refuseMasked(env, work, envelope)));
  if (refusal !== undefined) return refusedPlan(handling, refusal);
  if (delivery.attempts >= attemptsMaxOf(handling)) return attemptsExhaustedPlan(handling);
  try {
    return atEngineTime(env.clock, () => planEvent(handling, mapped.event, fingerprint));
  } catch (error) {
    if (error instanceof DataMismatchError)
      return refusedPlan(handling, { reason: "corrupt", error });
    return failedPlan(handling, error);
  }
}

/**
 * Whether a start event is a redelivery, because its id has already been processed. Its data may differ, because
 * providers add fields such as a delivery counter. A match on a project's own `dedupKey` does not prove a redelivery.
 */
function isRedeliveredStart({ work, runtime }: ResolvedHandling, type: string): boolean {
  const { instance, receipt } = work;
  const { dedupKey = "id" } = runtime.definition;
  return (
    !!instance &&
    dedupKey === "id" &&
    !!receipt &&
    !receipt.result.reportedAs &&
    (receipt.result.event ?? type) === type
  );
}

/** The receipt of an event with the same deduplication key that waits for the instance's start. */
function findPreStartReceipt({ dedup, preStartEvents }: DeliveryWork): Receipt | undefined {
  if (dedup.kind !== "key") return undefined;
  const { scope, key } = dedup.key;
  return preStartEvents?.find(({ receipt }) => receipt?.scope === scope && receipt.key === key)
    ?.receipt;
}

/**
 * Append the fingerprint to the work keys of a plan's dead letters. An earlier event with the same id is still kept or has
 * been reported, so the plain work key belongs to its dead letter.
 */
function withOwnWorkKey({ commit, ...plan }: Plan, fingerprint: string): Plan {
  const deadLetters = (commit?.deadLetters ?? []).map((one) => ({
    ...one,
    workKey: `${one.workKey}:${fingerprint}`,
  }));
  return { ...plan, commit: commit && { ...commit, deadLetters } };
}

/** Plan a parent's command that has nothing to act on, because the child has ended or was never started. */
function planUnneededCommand(
  { work, settlements, runtime: { saga } }: ResolvedHandling,
  { action, parent, isRootUndo }: ParentCommand,
): Plan | undefined {
  const { instance } = work;
  const isAwaited = parent.effectIds.length > 0;
  const done = [...settlements.done, ...wakeParent(parent)];
  const ignored = settledPlan("ignored", work, { ...settlements, done });
  // An awaited cancellation is not ignored, because the child's start may be a dead letter that is replayed later.
  if (instance === undefined) return isAwaited && action !== "undo" ? undefined : ignored;
  if (instance.status === "active") return undefined;
  const isTooLate =
    saga === undefined || whyTooLate(saga, instance.snapshot, isRootUndo) !== undefined;
  if (action === "undo" && instance.phase === "completed" && !(isTooLate && isAwaited))
    return undefined;
  return ignored;
}

function settledPlan(
  outcome: Plan["outcome"],
  work: DeliveryWork,
  { done }: DeliverySettlements,
): Plan {
  return { outcome, commit: settleOnly(laneOfDelivery(work), done) };
}

/**
 * Whether an instance ended without a result and has nothing left to compensate. A terminated instance may still have
 * uncompensated steps.
 */
function isUndone({ saga }: MachineRuntime, instance: InstanceRecord | undefined): boolean {
  if (instance?.phase === "cancelled") return !isTerminated(instance, saga !== undefined);
  return instance?.phase === "compensated";
}

/** Whether the envelope was forwarded for another delivery. One without any route on its topic is still reported. */
function isForwardedElsewhere(
  { project }: PlanEnvironment,
  { delivery: { topic, sink } }: DeliveryWork,
  envelope: Envelope,
): boolean {
  const recipient = findRecipient(envelope);
  if (recipient === undefined) return false;
  return recipient.topic !== topic || (sink !== recipient.machine && sink !== project);
}

/** Whether one of this project's machines published the envelope. Such an event need not have a consumer. */
function isOwnPublication({ machines }: PlanEnvironment, { source, machineid }: Envelope): boolean {
  return (
    machineid !== undefined &&
    source === `xsm/${machineid}` &&
    machines.current(machineid).kind === "found"
  );
}

/**
 * Whether the receipt matches the event once its long numbers are rounded. Earlier releases rounded them, both in
 * fingerprints and in the events that they stored.
 */
function matchesRounded({ work, envelope }: ResolvedHandling, { type }: MachineEvent): boolean {
  const rounded = roundedDataOf(envelope) ?? {};
  return [rounded, parseExact(JSON.stringify(rounded))].some(
    (payload) => fingerprintOf({ type, payload }) === work.receipt?.fingerprint,
  );
}
