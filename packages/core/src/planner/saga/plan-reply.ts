import type { DeadLetterReason } from "../../dead-letters/letter.ts";
import type { Envelope } from "../../envelope/envelope.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import { canonicalJson } from "../../kernel/canonical-json.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { judgeLateRefusal, judgeLateSuccess } from "../../ledger/late-answers.ts";
import { isConfirmed } from "../../ledger/ledger-standing.ts";
import { reports } from "../../ledger/outcome-reports.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { findStepCall, ownUndoOf, runOf, skipAnswersOf } from "../../ports/saga-snapshot.ts";
import { resolveRequestLetter } from "../../ports/saga-work-keys.ts";
import { settleOnly } from "../../ports/step-commit.ts";
import { type ChartRequest, requestsOf } from "../../sagas/chart-requests.ts";
import { parseRequestId, REQUEST_ID, type RequestId } from "../../sagas/request-id.ts";
import { findStep } from "../../sagas/saga-model.ts";
import { SAGA_STATES } from "../../sagas/saga-names.ts";
import { refusedPlan } from "../failures/failure-plans.ts";
import { positionOf } from "../instance-letter.ts";
import type { Plan } from "../plan.ts";
import {
  planAfterCompensation,
  planReplacedUndo,
  planReplayedUndo,
  withEarlierUndo,
  withSpentUndo,
} from "./plan-compensation-reply.ts";
import {
  isCurrent,
  lettersOf,
  type Reply,
  type ResolvedHandling,
  reported,
  settled,
} from "./reply.ts";
import { reportUnknownOutcome } from "./report-unknown-outcome.ts";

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
  const run = runOf(instance.snapshot);
  const own = isCurrent(instance, id) ? ownUndoOf(run, id.ofStep) : "undo";
  const isRepeated = run?.undoKeys?.[id.ofStep] !== undefined;
  if (isReplacedUndo(instance, id)) return planReplacedUndo(reply);
  // A further confirmation of a spent id says nothing about the compensation that has replaced it.
  if (own !== "undo" && id.undo === "undo" && run?.spentUndos?.includes(id.ofStep))
    return settled(handling, "ignored");
  const isOwnUndo =
    id.undo === own &&
    (isWaitingFor(instance, request) ||
      (isRepeated
        ? entry?.compensation !== undefined
        : !lettersOf(handling, id).some(({ isSent }) => isSent)));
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
 * Whether an event is the success that a request waits for. A restart can repeat a request id, and a service may
 * then send its stored reply again, so this event counts even if it has a receipt from the earlier run.
 */
export function isAwaitedSuccess(handling: ResolvedHandling, event: MachineEvent): boolean {
  return findSucceededRequest(handling, event) !== undefined;
}

/** The plan of an event that the chart has taken, with whatever an awaited confirmation leaves to report. */
export function withAwaitedReply(
  plan: Plan,
  handling: ResolvedHandling,
  event: MachineEvent,
): Plan {
  const { instance, ledger } = handling.work;
  const id = parseRequestId(handling.envelope.extensions[REQUEST_ID]);
  const request = id?.undo && findSucceededRequest(handling, event);
  if (!instance || !id || !request) return plan;
  const entry = ledger?.find(({ key }) => key === id.ofStep);
  return withSpentUndo(plan, { handling, instance, request, id, event, entry });
}

function findSucceededRequest(
  { runtime, envelope, work: { instance } }: ResolvedHandling,
  event: MachineEvent,
): ChartRequest | undefined {
  return requestsOf(runtime.compiled.chart).find(
    (request) =>
      request.success === event.type &&
      instance !== undefined &&
      isWaitingFor(instance, request) &&
      awaitedIdOf(instance, request) === envelope.extensions[REQUEST_ID],
  );
}

function awaitedIdOf({ snapshot }: InstanceRecord, request: ChartRequest): string | undefined {
  const id = findStepCall(snapshot, request.step)?.requestId;
  return id && request.isCompensation ? `${id}:${ownUndoOf(runOf(snapshot), id)}` : id;
}

/** Whether an envelope replies to a request of this saga that it does not wait for. Its plan then needs the saga's ledger. */
export function isUnawaitedReply({ extensions }: Envelope, instance: InstanceRecord): boolean {
  const id = parseRequestId(extensions[REQUEST_ID]);
  if (id?.machineId !== instance.machineId) return false;
  if (isReplacedUndo(instance, id)) return true;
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

/** Whether the id is that of a compensation which was unconfirmed when a restart replaced it with another. */
function isReplacedUndo(instance: InstanceRecord, id: RequestId): boolean {
  const run = runOf(instance.snapshot);
  const isOwn = isCurrent(instance, id) && ownUndoOf(run, id.ofStep) === "undo";
  return id.undo === "undo" && !isOwn && run?.openUndos?.includes(id.ofStep) === true;
}

function isWaitingFor({ status, states }: InstanceRecord, request: ChartRequest): boolean {
  return (
    status === "active" && states.some((one) => one === request.waiting || one === request.paused)
  );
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
  const unconfirmed = { ...id, undo: "undo-unconfirmed" } as const;
  const isSupplied = hasResult && findStepCall(instance.snapshot, step)?.reply === "operator";
  if (isSupplied && event.type !== success && !(entry && isConfirmed(entry)))
    return reported(reply, unconfirmed, { evidence: { kind: "reply-refused" } });
  // A success changes the picture if the saga has sent its compensation, or has been told of a refusal.
  const isNews =
    isSupplied &&
    event.type === success &&
    (entry?.compensation ?? entry?.deadLetterId ?? entry?.recorded);
  const wasConfirmed =
    skip?.hasSucceeded || (entry?.recorded && !entry.deadLetterId && isConfirmed(entry));
  if ((hasResult || wasConfirmed) && !isNews) {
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
  // A further copy of the success must not hide that a compensation has been confirmed since the first.
  if (lettersOf(handling, id).some((one) => !one.resolution && reports(one, "undone-unordered")))
    return settled(handling, "duplicate");
  // A dead letter keeps its first envelope, so the timeout's dead letter is replaced by a new one that holds this
  // result.
  const replaced = resolveRequestLetter(unconfirmed, "superseded");
  const plan = reported(reply, { ...id, undo: "undo-late" }, judgeLateSuccess(entry), [replaced]);
  return withEarlierUndo(plan, reply);
}

function refuse(handling: ResolvedHandling, reason: DeadLetterReason, problem: string): Plan {
  return refusedPlan(handling, {
    reason,
    error: new Error(`reply '${handling.envelope.type}' ${problem}`),
  });
}
