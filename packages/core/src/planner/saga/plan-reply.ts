import { wireOf } from "../../dead-letters/build-letter.ts";
import type { DeadLetterReason } from "../../dead-letters/letter.ts";
import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import type { Envelope } from "../../envelope/envelope.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import { canonicalJson } from "../../kernel/canonical-json.ts";
import type { JsonObject } from "../../kernel/json.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import { awaitsOperator, isConfirmed } from "../../ports/ledger-standing.ts";
import type { InstanceRecord, PastLetter } from "../../ports/records.ts";
import { findStepCall, ownUndoOf, runOf, skipAnswersOf } from "../../ports/saga-snapshot.ts";
import {
  type RequestLetterKey,
  requestOfLetter,
  resolveRequestLetter,
} from "../../ports/saga-work-keys.ts";
import { type EventWrite, type Settlement, settleOnly } from "../../ports/step-commit.ts";
import { type ChartRequest, requestsOf } from "../../sagas/chart-requests.ts";
import { parseRequestId, REQUEST_ID, type RequestId } from "../../sagas/request-id.ts";
import { findStep } from "../../sagas/saga-model.ts";
import { SAGA_STATES } from "../../sagas/saga-names.ts";
import { eventsOf } from "../build-step-commit.ts";
import { causationDepthOf } from "../causation-depth.ts";
import { type Handling, refusedPlan } from "../failures/failure-plans.ts";
import { positionOf } from "../instance-letter.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { Plan } from "../plan.ts";
import { stateLetter } from "../state-letter.ts";
import { laneOfDelivery } from "../work/delivery-work.ts";
import { failedCompensationOf } from "./failed-compensation.ts";
import {
  awaitsCompensation,
  isCompensatedAfter,
  judgeLateCompensation,
  judgeLateRefusal,
  judgeLateSuccess,
  wasUndoneThroughLetter,
} from "./late-answers.ts";
import { type Judgement, reportUnknownOutcome } from "./report-unknown-outcome.ts";
import { compensatedByReplay } from "./saga-events.ts";

type ResolvedHandling = Handling & {
  readonly runtime: MachineRuntime;
  readonly envelope: Envelope;
};

/** A reply to a request of this instance. */
interface Reply {
  readonly handling: ResolvedHandling;
  readonly instance: InstanceRecord;
  readonly request: ChartRequest;
  readonly id: RequestId;
  readonly event: MachineEvent;
  /** The request's entry, if the ledger lists it and was loaded. */
  readonly entry: LedgerEntry | undefined;
}

/**
 * Plan a reply that no request is waiting for: a duplicate, a late reply, or a reply to another request.
 *
 * @returns undefined if the chart should receive the event, because it is the awaited reply or not a reply at all
 */
export function planUnawaitedReply(
  handling: ResolvedHandling,
  event: MachineEvent,
): Plan | undefined {
  const {
    runtime,
    envelope,
    work: { instance, ledger },
  } = handling;
  const answered = requestsOf(runtime.compiled.chart).filter(
    ({ success, failure }) => event.type === success || event.type === failure,
  );
  if (answered.length === 0) return undefined;
  const id = parseRequestId(envelope.extensions[REQUEST_ID]);
  if (id === undefined)
    return refuse(handling, "corrupt", `must repeat the attribute '${REQUEST_ID}' of its command`);
  if (id.machineId !== runtime.machineId) return settled(handling, "ignored");
  if (instance === undefined)
    return refuse(
      handling,
      "no_instance",
      "has no instance; it must repeat the subject of its command",
    );
  const request = answered.find(
    ({ step, isCompensation }) => step === id.step && isCompensation === (id.undo !== undefined),
  );
  if (request === undefined)
    return refuse(
      handling,
      "corrupt",
      `does not answer the command that its '${REQUEST_ID}' names`,
    );
  const entry = ledger?.find(({ key }) => key === id.ofStep);
  const reply = { handling, instance, request, id, event, entry };
  const isSpent =
    isCurrent(instance, id) && ownUndoOf(runOf(instance.snapshot), id.ofStep) !== "undo";
  // A further confirmation of a spent id says nothing about the compensation that has replaced it.
  if (isSpent && id.undo === "undo") return settled(handling, "ignored");
  const isOwnUndo =
    isSpent &&
    id.undo === "undo-late" &&
    (isWaitingFor(instance, request) || !lettersOf(handling, id).some(({ isSent }) => isSent));
  if (id.undo !== undefined && id.undo !== "undo" && !isOwnUndo)
    return planReplayedUndo(reply, { ...id, undo: id.undo });
  if (!isCurrent(instance, id) && entry === undefined)
    return refuse(
      handling,
      "unused_event",
      "answers a request of another instance, or one that a rewind replaced",
    );
  if (isCurrent(instance, id) && isWaitingFor(instance, request)) return undefined;
  return request.isCompensation ? planAfterCompensation(reply) : planAfterStep(reply);
}

/**
 * Whether an event is the success that a step's request waits for. A restart can repeat a request id, and a service may
 * then send its stored reply again, so this event counts even if it has a receipt from the earlier run.
 */
export function isAwaitedSuccess(
  { runtime, envelope, work: { instance } }: ResolvedHandling,
  event: MachineEvent,
): boolean {
  return requestsOf(runtime.compiled.chart).some(
    (request) =>
      !request.isCompensation &&
      request.success === event.type &&
      instance !== undefined &&
      isWaitingFor(instance, request) &&
      findStepCall(instance.snapshot, request.step)?.requestId === envelope.extensions[REQUEST_ID],
  );
}

/** Whether an envelope replies to a request of this saga that it does not wait for. Its plan then needs the saga's ledger. */
export function isUnawaitedReply({ extensions }: Envelope, instance: InstanceRecord): boolean {
  const id = parseRequestId(extensions[REQUEST_ID]);
  if (id?.machineId !== instance.machineId) return false;
  const group = id.undo === undefined ? SAGA_STATES.steps : SAGA_STATES.compensating;
  const isAtRequest =
    instance.status === "active" &&
    instance.states.some((state) => state.startsWith(`${group}.${id.step}.`));
  return !(isAtRequest && isCurrent(instance, id) && (id.undo ?? "undo") === "undo");
}

/**
 * Plan a reply that the instance's chart does not declare, as when a deploy has moved its request into a child saga. The
 * route then also brings the child's replies, and a migrated instance may still get its own.
 *
 * @returns undefined if the envelope is no such reply
 */
export function planUndeclaredReply(handling: ResolvedHandling): Plan | undefined {
  const { env, runtime, envelope, work, settlements } = handling;
  const id = parseRequestId(envelope.extensions[REQUEST_ID]);
  // The command has the request id too.
  if (id === undefined || envelope.source === `xsm/${id.machineId}`) return undefined;
  if (id.machineId !== runtime.machineId) return settled(handling, "ignored");
  const { instance, ledger } = work;
  const isDeclared = requestsOf(runtime.compiled.chart).some(({ step }) => step === id.step);
  if (!instance || isDeclared || !ledger?.some(({ key }) => key === id.ofStep)) return undefined;
  const why = `its service replied '${envelope.type}' after a migration had removed the request`;
  const deadLetters = reportUnknownOutcome(env, runtime, positionOf(instance), {
    request: { ...id, undo: "undo-unconfirmed" },
    cause: { eventType: envelope.type, envelopeId: envelope.id },
    evidence: { kind: "unconfirmed", why },
  });
  const commit = settleOnly(instance, settlements.done, { deadLetters });
  const error = deadLetters[0]?.errors[0];
  return { outcome: "dead_lettered", reason: "unknown_outcome", error, commit };
}

function isCurrent({ snapshot }: InstanceRecord, { step, ofStep }: RequestId): boolean {
  return findStepCall(snapshot, step)?.requestId === ofStep;
}

function isWaitingFor({ status, states }: InstanceRecord, request: ChartRequest): boolean {
  return (
    status === "active" && states.some((one) => one === request.waiting || one === request.paused)
  );
}

/**
 * Plan a reply to the saga's own compensation that is no longer awaited. If that compensation has ended the saga in
 * `compensationFailed`, a late success updates the saga's dead letter. It also reopens the dead letter if it was
 * resolved, because the operator may have undone the step a second time.
 */
function planAfterCompensation(reply: Reply): Plan {
  const { handling, instance, request, id, event } = reply;
  const { env, runtime, envelope, settlements } = handling;
  if (event.type !== request.success) return settled(handling, "ignored");
  if (!isCurrent(instance, id) || failedCompensationOf(runtime, instance) !== request)
    return wasSkipped(instance, id) ? planSkippedUndo(reply) : settled(handling, "ignored");
  const { step, service, command } = request;
  const update = {
    name: LATE_COMPENSATION,
    message: `step '${step}' is compensated: ${service} replied '${event.type}' late; resume the saga to finish it`,
    at: env.clock.now().toISOString(),
    attempt: 1,
    source: command,
  };
  const cause = { eventType: event.type, envelopeId: envelope.id, update };
  const deadLetters = [stateLetter(env, runtime, positionOf(instance), cause)];
  return { outcome: "processed", commit: settleOnly(instance, settlements.done, { deadLetters }) };
}

/** Whether an operator passed over the request's compensation. If not, a further confirmation is only a duplicate. */
function wasSkipped(instance: InstanceRecord, id: RequestId): boolean {
  const skip = skipAnswersOf(instance.snapshot)?.[id.ofStep];
  if (skip !== undefined) return !skip.isCompensated;
  const call = isCurrent(instance, id) ? findStepCall(instance.snapshot, id.step) : undefined;
  return call?.compensationReply === "operator";
}

/** Plan the confirmation of a compensation that an operator has skipped, and may have replaced with a replay. */
function planSkippedUndo(reply: Reply): Plan {
  const second = planSecondUndo(reply);
  if (second !== undefined) return second;
  const { handling, id, entry } = reply;
  // Without a late success, the step was confirmed before this compensation, and only a restart's copy is unanswered.
  const isAfterSuccess =
    entry !== undefined &&
    isConfirmed(entry) &&
    !lettersOf(handling, id).some((one) => requestOfLetter(one)?.undo === "undo-late");
  if (isAfterSuccess && awaitsCompensation(entry) && findOpenTimeout(reply) !== undefined) {
    const evidence = { kind: "undone-after-restart" } as const;
    return reported(reply, { ...id, undo: "undo-unconfirmed" }, { evidence });
  }
  return entry?.state === "undone" ? settled(handling, "ignored") : planLateCompensation(reply);
}

/** Report a confirmed compensation that is not the step's only one. Undefined unless a replay or an operator has made another. */
function planSecondUndo(reply: Reply): Plan | undefined {
  const { id, entry } = reply;
  const letters = lettersOf(reply.handling, id);
  const letter = letters.find((one) => one.id === entry?.deadLetterId);
  const key = letter && requestOfLetter(letter);
  const wasSent = letters.some((one) => one.sentOccurrence && one.errorName !== "Rejected");
  if (letter === undefined || key === undefined) return undefined;
  if (!wasSent && !wasUndoneThroughLetter(letter)) return undefined;
  // The new occurrence must not hide that the replay's command is still on its way.
  const isStillSent = letter.isSent && id.undo !== key.undo && letter.resolution !== "compensated";
  const occurrence = Number(letter.sentOccurrence) + 1;
  const sent: Settlement = { kind: "letter-sent", letterId: letter.id, occurrence };
  return reported(reply, key, { evidence: { kind: "undone-twice" } }, isStillSent ? [sent] : []);
}

function lettersOf({ work }: Handling, { ofStep }: RequestId): readonly PastLetter[] {
  return work.pastLetters?.filter((one) => requestOfLetter(one)?.ofStep === ofStep) ?? [];
}

/** The open dead letter of the request's timeout. A confirmed step has one if a restart has sent its id again. */
function findOpenTimeout({ handling, id }: Reply): PastLetter | undefined {
  return lettersOf(handling, id).find(
    (one) => one.resolution === null && requestOfLetter(one)?.undo === "undo-unconfirmed",
  );
}

/**
 * The dead letter whose replay sent this command, if it was still unconfirmed when an operator settled the step and
 * restarted the saga. The entry can then be `unknown` because of the new run, although no dead letter waits for the reply.
 */
function findReplayBeforeRestart({ handling, instance, id }: Reply): PastLetter | undefined {
  const run = runOf(instance.snapshot);
  const letters = lettersOf(handling, id);
  if (letters.some(({ resolution }) => resolution === null)) return undefined;
  return letters.find(
    (one) =>
      requestOfLetter(one)?.undo === id.undo &&
      one.sentOccurrence &&
      one.resolution !== "compensated" &&
      (one.revision ?? 0) < (run?.number ?? 0),
  );
}

function planLateCompensation(reply: Reply): Plan {
  const { handling, instance, id, entry } = reply;
  // A service performs only one of two commands with the same id.
  const replayed =
    id.undo === ownUndoOf(runOf(instance.snapshot), id.ofStep)
      ? undefined
      : findReplayBeforeRestart(reply);
  const judged =
    entry &&
    judgeLateCompensation(instance, entry, {
      wasSentAfterSuccess: id.undo === "undo-late",
      isUndoneAbove: handling.work.isUndoneAbove === true,
      isSecond: replayed && entry.state === "undone",
      isRepeated: replayed && isCompensatedAfter(instance, entry, replayed.revision ?? 0),
      isLetterResolved: lettersOf(handling, id).some(
        (one) => one.id === entry.deadLetterId && one.resolution !== null,
      ),
    });
  if (!entry || !judged) return settled(handling, "ignored");
  // An entry that is undone no longer counts as confirmed, but the replay's own dead letter must record this reply.
  const isAfterSuccess = isConfirmed(entry) || (replayed !== undefined && id.undo === "undo-late");
  const undo = isAfterSuccess ? "undo-late" : "undo-unconfirmed";
  return reported(reply, { ...id, undo }, judged);
}

/**
 * Plan a reply to a step that has already ended, in this run or an earlier one. If the step has a result, the reply must
 * match it. Otherwise the reply reveals the step's unknown outcome.
 */
function planAfterStep(reply: Reply): Plan {
  const { handling, instance, request, id, event, entry } = reply;
  const { step, command, success } = request;
  const { results } = (instance.snapshot as { readonly context: { readonly results: JsonObject } })
    .context;
  const skip = skipAnswersOf(instance.snapshot)?.[id.ofStep];
  const hasResult = isCurrent(instance, id) && Object.hasOwn(results, step) && !skip?.isStepSkipped;
  if (hasResult || skip?.hasSucceeded) {
    const isSame =
      event.type === success &&
      (!hasResult || canonicalJson(event.payload ?? null) === canonicalJson(results[step] ?? null));
    if (isSame) return settled(handling, "duplicate");
    return refuse(
      handling,
      "idempotency_mismatch",
      `differs from the reply that completed step '${step}'; check whether '${command}' was applied twice, or reversed`,
    );
  }
  const unconfirmed = { ...id, undo: "undo-unconfirmed" } as const;
  if (event.type !== success) {
    const judged = judgeLateRefusal(entry);
    // A failure reply resolves the timeout's dead letter. The dead letter of a late success has a different key, so it
    // stays open.
    return judged
      ? reported(reply, unconfirmed, judged)
      : settled(handling, "processed", [resolveRequestLetter(unconfirmed, "failure reply")]);
  }
  const { saga } = handling.runtime;
  if (saga && findStep(saga, step)?.isReadOnly) return settled(handling, "ignored");
  // A dead letter keeps its first envelope, so the timeout's dead letter is replaced by a new one that holds this
  // result.
  const replaced = resolveRequestLetter(unconfirmed, "superseded");
  return reported(reply, { ...id, undo: "undo-late" }, judgeLateSuccess(entry), [replaced]);
}

/**
 * Plan the reply to a compensation that an operator sent by replaying a dead letter. A success resolves that dead
 * letter; a failure adds an occurrence to it.
 */
function planReplayedUndo(reply: Reply, key: RequestLetterKey): Plan {
  const { handling, instance, request, event, entry } = reply;
  if (event.type !== request.success) {
    const why = `${request.service} replied '${event.type}' to '${request.command}'`;
    return reported(reply, key, { evidence: { kind: "undo-rejected", why } });
  }
  if (entry !== undefined && isConfirmed(entry) && key.undo === "undo-unconfirmed")
    return planOvertakenUndo(reply, key, entry);
  if (findReplayBeforeRestart(reply)) return planLateCompensation(reply);
  if (entry !== undefined && !awaitsCompensation(entry))
    return (awaitsOperator(entry) && planSecondUndo(reply)) || planLateCompensation(reply);
  const done = [...handling.settlements.done, resolveRequestLetter(key, "compensated")];
  return { outcome: "processed", commit: settleOnly(instance, done, { events: undone(reply) }) };
}

/** Plan the confirmation of a compensation that was sent before the step's success arrived, and so may have done nothing. */
function planOvertakenUndo(reply: Reply, key: RequestLetterKey, entry: LedgerEntry): Plan {
  // Resolving the timeout's dead letter would discard its report of another compensation.
  if (findOpenTimeout(reply)?.errorName === LATE_COMPENSATION)
    return reported(reply, key, { evidence: { kind: "undone-twice" } });
  const plan = awaitsCompensation(entry)
    ? reported(reply, { ...key, undo: "undo-late" }, { evidence: { kind: "undone-unordered" } })
    : planLateCompensation(reply);
  // The timeout's dead letter, which the success has replaced, records that its command is no longer on its way.
  const confirmed = { evidence: { kind: "undone-late" }, resolution: "compensated" } as const;
  const record = reported(reply, key, confirmed).commit?.deadLetters ?? [];
  const { commit } = plan;
  return commit
    ? { ...plan, commit: { ...commit, deadLetters: [...record, ...commit.deadLetters] } }
    : plan;
}

/** The `.compensated` event of a step that this reply leaves without any effect. */
function undone({ handling, instance }: Reply): readonly EventWrite[] {
  const { env, runtime, envelope, work } = handling;
  const { subject, correlationId } = instance;
  const cause = {
    causeEventId: envelope.id,
    causeDepth: causationDepthOf(envelope),
    correlationId,
  };
  const outgoing = compensatedByReplay(runtime, work.undoneStep);
  return eventsOf(env, runtime, subject, undefined, outgoing, cause);
}

function reported(
  reply: Reply,
  key: RequestLetterKey,
  judgement: Judgement,
  more: readonly Settlement[] = [],
): Plan {
  const { handling, instance, request, event } = reply;
  const { env, runtime, envelope, work, settlements } = handling;
  const text = work.delivery.envelope;
  const isResult = !request.isCompensation && event.type === request.success;
  const cause = {
    eventType: request.command,
    envelopeId: envelope.id,
    ...(isResult && { envelope: { decoded: envelope, wire: wireOf(text), text } }),
  };
  const outcome = { request: { ...key, step: request.step }, cause, ...judgement };
  const deadLetters = reportUnknownOutcome(env, runtime, positionOf(instance), outcome);
  const commit = settleOnly(instance, [...settlements.done, ...more], { deadLetters });
  if (judgement.resolution !== undefined)
    return { outcome: "processed", commit: { ...commit, events: undone(reply) } };
  const error = deadLetters[0]?.errors[0];
  return { outcome: "dead_lettered", reason: "unknown_outcome", error, commit };
}

function refuse(handling: ResolvedHandling, reason: DeadLetterReason, problem: string): Plan {
  return refusedPlan(handling, {
    reason,
    error: new Error(`reply '${handling.envelope.type}' ${problem}`),
  });
}

function settled(
  { work, settlements }: Handling,
  outcome: Plan["outcome"],
  more: readonly Settlement[] = [],
): Plan {
  return { outcome, commit: settleOnly(laneOfDelivery(work), [...settlements.done, ...more]) };
}
