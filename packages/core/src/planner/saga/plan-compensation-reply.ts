import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import { awaitsCompensation, judgeLateUndo } from "../../ledger/late-answers.ts";
import { awaitsOperator, isConfirmed } from "../../ledger/ledger-standing.ts";
import { reports } from "../../ledger/outcome-reports.ts";
import { isAboutLateSuccess, recordsFirstUndo } from "../../ledger/step-history/request-undos.ts";
import { decideStep, type StepHistory } from "../../ledger/step-history/step-decision.ts";
import { stepHistoryOf } from "../../ledger/step-history/step-history.ts";
import {
  wasUndoneByHand,
  wasUndoneThroughLetter,
} from "../../ledger/step-history/undone-by-hand.ts";
import { ANSWER_RESOLUTIONS, type LedgerEntry } from "../../ports/ledger-entry.ts";
import type { InstanceRecord, PastLetter } from "../../ports/records.ts";
import { findStepCall, isDoubtedUndo, runOf, skipAnswersOf } from "../../ports/saga-snapshot.ts";
import {
  type RequestLetterKey,
  requestOfLetter,
  resolveRequestLetter,
} from "../../ports/saga-work-keys.ts";
import { type Settlement, settleOnly } from "../../ports/step-commit.ts";
import type { RequestId } from "../../sagas/request-id.ts";
import { positionOf } from "../instance-letter.ts";
import type { Plan } from "../plan.ts";
import { stateLetter } from "../state-letter.ts";
import { failedCompensationOf } from "./failed-compensation.ts";
import { isCurrent, lettersOf, type Reply, reported, settled, undone } from "./reply.ts";

/**
 * Plan a reply to the saga's own compensation that is no longer awaited. If that compensation has ended the saga in
 * `compensationFailed`, a late success updates the saga's dead letter. It also reopens the dead letter if it was
 * resolved, because the operator may have undone the step a second time.
 */
export function planAfterCompensation(reply: Reply): Plan {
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
  const mayHaveRunFirst = hasSucceededLate(reply) || isDoubted(reply);
  const deadLetters = [
    stateLetter(env, runtime, positionOf(instance), cause),
    ...(mayHaveRunFirst ? (planLateCompensation(reply).commit?.deadLetters ?? []) : []),
  ];
  return { outcome: "processed", commit: settleOnly(instance, settlements.done, { deadLetters }) };
}

/**
 * Plan the reply to a compensation in `SagaRun.openUndos`. It may have run before the step's late success and done nothing,
 * have undone the effect that the restart kept, or have followed another compensation.
 */
export function planReplacedUndo(reply: Reply): Plan {
  const { handling, request, id, event, entry } = reply;
  const isKnown = lettersOf(handling, id).some((one) => reports(one, "undone-unordered"));
  if (event.type !== request.success || entry === undefined || isKnown)
    return settled(handling, "ignored");
  const { state, compensation } = entry;
  const isSecond =
    state === "undone" ||
    wasUndoneByHand(entry) ||
    entry.error?.name === LATE_COMPENSATION ||
    (compensation !== undefined && compensation.error?.name !== "Rejected");
  const evidence = { kind: isSecond ? "undone-twice" : "undone-unordered" } as const;
  return planSecondUndo(reply) ?? reported(reply, { ...id, undo: "undo-late" }, { evidence });
}

/**
 * The plan of a step that takes the confirmation of the saga's own compensation. If that may be the stored reply to a command
 * that preceded the step's effect, a dead letter asks an operator to check the step.
 */
export function withSpentUndo(plan: Plan, reply: Reply): Plan {
  const { handling, instance, id, entry } = reply;
  const { commit } = plan;
  if (commit === undefined || !isDoubted(reply)) return plan;
  const isAsking = lettersOf(handling, id).some(({ resolution }) => resolution === null);
  if (isAsking || (entry && decideStep(confirmedHistoryOf(reply, entry)).isCleared)) return plan;
  const stepped = { ...reply, instance: { ...instance, ...commit.instance } };
  const evidence = { kind: "undo-spent" } as const;
  const report = reported(stepped, { ...id, undo: "undo-late" }, { evidence }).commit?.deadLetters;
  const deadLetters = [...commit.deadLetters, ...(report ?? [])];
  const asking = { ...plan, commit: { ...commit, deadLetters } };
  // The dead letter whose replay first sent this id records that its command is no longer on its way.
  return id.undo === "undo-unconfirmed"
    ? withUndoRecord(asking, stepped, { ...id, undo: id.undo })
    : asking;
}

function isDoubted({ instance, id }: Reply): boolean {
  return isDoubtedUndo(instance.snapshot, `${id.ofStep}:${id.undo}`);
}

function hasSucceededLate({ handling, id }: Reply): boolean {
  return lettersOf(handling, id).some(isAboutLateSuccess);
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
  const { handling, id, entry } = reply;
  if (id.undo === "undo" && recordsFirstUndo(lettersOf(handling, id)))
    return settled(handling, "ignored");
  const second = planSecondUndo(reply);
  if (second !== undefined) return second;
  // Without a late success, the step was confirmed before this compensation, and only a restart's copy is unanswered.
  const isAfterSuccess = entry !== undefined && isConfirmed(entry) && !hasSucceededLate(reply);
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

/** The open dead letter of the request's timeout. A confirmed step has one if a restart has sent its id again. */
function findOpenTimeout({ handling, id }: Reply): PastLetter | undefined {
  return lettersOf(handling, id).find(
    (one) => one.resolution === null && requestOfLetter(one)?.undo === "undo-unconfirmed",
  );
}

/** {@link findSettledReplay}, unless the request has an open dead letter. The entry can still be `unknown`, because of the new run. */
function findReplayBeforeRestart(reply: Reply): PastLetter | undefined {
  const isOpen = lettersOf(reply.handling, reply.id).some(({ resolution }) => resolution === null);
  return isOpen ? undefined : findSettledReplay(reply);
}

/** The dead letter whose replay sent this command, if it was still unconfirmed when an operator settled the step and restarted the saga. */
function findSettledReplay({ handling, instance, id }: Reply): PastLetter | undefined {
  const run = runOf(instance.snapshot);
  return lettersOf(handling, id).find(
    (one) =>
      requestOfLetter(one)?.undo === id.undo &&
      one.sentOccurrence &&
      one.resolution !== null &&
      one.resolution !== "compensated" &&
      (one.revision ?? 0) < (run?.number ?? 0),
  );
}

/** The request's history, with the confirmation that this reply brings. */
function confirmedHistoryOf({ handling, instance, id }: Reply, entry: LedgerEntry): StepHistory {
  const records = { calls: [], letters: lettersOf(handling, id) };
  const { isUndoneAbove } = handling.work;
  const confirms = `${id.ofStep}:${id.undo}`;
  return stepHistoryOf({ instance, records }, entry, { confirms, isUndoneAbove });
}

function planLateCompensation(reply: Reply): Plan {
  const { handling, instance, id, entry } = reply;
  const saga = { instance, records: { calls: [], letters: lettersOf(handling, id) } };
  const confirms = `${id.ofStep}:${id.undo}`;
  const isKnown = (known: LedgerEntry): boolean =>
    stepHistoryOf(saga, known).undos.some(
      ({ key, outcome }) => key === confirms && outcome === "confirmed",
    );
  const judged =
    entry &&
    !isKnown(entry) &&
    judgeLateUndo(confirmedHistoryOf(reply, entry), entry, saga.records.letters);
  if (!entry || !judged) return settled(handling, "ignored");
  // An entry that was compensated no longer counts as confirmed, but the replay's own dead letter must record this reply.
  const isAfterSuccess =
    isConfirmed(entry) ||
    (id.undo === "undo-late" && (entry.answer === "kept" || findReplayBeforeRestart(reply)));
  const undo = isAfterSuccess ? "undo-late" : "undo-unconfirmed";
  return reported(reply, { ...id, undo }, judged);
}

/**
 * Plan the reply to a compensation that an operator sent by replaying a dead letter. A success resolves that dead
 * letter; a failure adds an occurrence to it.
 */
export function planReplayedUndo(reply: Reply, key: RequestLetterKey): Plan {
  const { handling, instance, request, event, entry } = reply;
  if (event.type !== request.success) {
    // The refusal must not replace the report that keeps the saga from going on.
    if (entry?.isContradicted) return settled(handling, "ignored");
    // The refusal agrees with the answer that the restart relied on, and the new run compensates the step itself if it fails.
    if (findReplayBeforeRestart(reply)?.resolution === ANSWER_RESOLUTIONS.kept)
      return settled(handling, "ignored");
    const why = `${request.service} replied '${event.type}' to '${request.command}'`;
    return reported(reply, key, { evidence: { kind: "undo-rejected", why } });
  }
  if (isReplayConfirmed(reply)) return settled(handling, "ignored");
  if (entry !== undefined && isConfirmed(entry) && key.undo === "undo-unconfirmed")
    return planOvertakenUndo(reply, key, entry);
  if (findReplayBeforeRestart(reply)) return planLateCompensation(reply);
  if (entry !== undefined && !awaitsCompensation(entry))
    return (awaitsOperator(entry) && planSecondUndo(reply)) || planLateCompensation(reply);
  // The replay's own dead letter is settled, and only that of a restart's unanswered copy can show this reply.
  if (key.undo === "undo-late" && findOpenTimeout(reply) && findSettledReplay(reply)) {
    const evidence = { kind: "undone-after-restart" } as const;
    return reported(reply, { ...key, undo: "undo-unconfirmed" }, { evidence });
  }
  if (entry && decideStep(confirmedHistoryOf(reply, entry)).isSecondUndo) {
    const plan = reported(reply, key, { evidence: { kind: "undone-twice" } });
    return { ...plan, commit: plan.commit && { ...plan.commit, events: undone(reply) } };
  }
  const done = [...handling.settlements.done, resolveRequestLetter(key, "compensated")];
  return { outcome: "processed", commit: settleOnly(instance, done, { events: undone(reply) }) };
}

/** Whether the dead letter whose replay sent this command records its confirmation. A further one is a duplicate. */
function isReplayConfirmed({ handling, id }: Reply): boolean {
  const letter = lettersOf(handling, id).find((one) => requestOfLetter(one)?.undo === id.undo);
  if (!letter?.sentOccurrence) return false;
  return wasUndoneThroughLetter(letter) || reports(letter, "undone-late");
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
  return withUndoRecord(plan, reply, key);
}

/**
 * The plan of a step's late success, with a record of the compensation that was confirmed before it. So far only the failed
 * saga's dead letter shows that confirmation, and a skip would discard it.
 */
export function withEarlierUndo(plan: Plan, reply: Reply): Plan {
  const { handling, instance, id, entry } = reply;
  const isConfirmedLate =
    failedCompensationOf(handling.runtime, instance)?.step === id.step &&
    entry?.state === "undone" &&
    entry.compensation !== undefined &&
    lettersOf(handling, id).length === 0;
  return isConfirmedLate ? withUndoRecord(plan, reply, { ...id, undo: "undo-unconfirmed" }) : plan;
}

/** A plan that also writes a resolved dead letter, as the record of a confirmed compensation. */
function withUndoRecord(plan: Plan, reply: Reply, key: RequestLetterKey): Plan {
  const confirmed = { evidence: { kind: "undone-late" }, resolution: "compensated" } as const;
  const record = reported(reply, key, confirmed).commit?.deadLetters ?? [];
  const { commit } = plan;
  return commit
    ? { ...plan, commit: { ...commit, deadLetters: [...record, ...commit.deadLetters] } }
    : plan;
}
