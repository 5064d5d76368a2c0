import { readLine } from "../dispatcher/batches/read-line.ts";
import { isUndoneAbove } from "../dispatcher/batches/undone-above.ts";
import { remainingOf } from "../dispatcher/batches/undone-step.ts";
import { priorityOfSnapshot } from "../kernel/priority.ts";
import { findKeyHistory, keyOutcomeOf } from "../ledger/key-history.ts";
import { hasServiceResult } from "../ledger/key-statements.ts";
import {
  isReportedUndone,
  judgeFinding,
  judgeLateRefusal,
  judgeLateSuccess,
  judgeLateUndo,
} from "../ledger/late-answers.ts";
import type { UnknownOutcome } from "../ledger/outcome-reports.ts";
import { decideStep } from "../ledger/step-history/step-decision.ts";
import { stepHistoryOf } from "../ledger/step-history/step-history.ts";
import { wasUndoneByHand } from "../ledger/step-history/undone-by-hand.ts";
import { eventsOf } from "../planner/build-step-commit.ts";
import { positionOf } from "../planner/instance-letter.ts";
import { type MachineRuntime, versionOf } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { isItem } from "../planner/saga/item-groups.ts";
import { reportUnknownOutcome } from "../planner/saga/report-unknown-outcome.ts";
import {
  attemptsOf,
  hasReachedCompensation,
  isKept,
  keyOfStepCall,
} from "../planner/saga/saga-calls.ts";
import { compensatedByReplay } from "../planner/saga/saga-events.ts";
import { correlationIdOf } from "../planner/work-correlation.ts";
import type { AbandonedEnding } from "../ports/abandoned-ending.ts";
import type { EffectStore, LaneStore } from "../ports/engine-store.ts";
import { CommitConflictError } from "../ports/errors.ts";
import { ifUnchanged } from "../ports/family-members.ts";
import { type CallStatus, groupRefOf, itemRef } from "../ports/item-groups.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { EffectRecord, InstanceRecord } from "../ports/records.ts";
import { findStepCall, firstRevisionOf, skipAnswersOf } from "../ports/saga-snapshot.ts";
import { abandonedCallOf, missedEventOf } from "../ports/saga-work-keys.ts";
import { type Settlement, type StepCommit, settleOnly } from "../ports/step-commit.ts";
import type { CallStep } from "../sagas/saga-model.ts";
import { isTerminated } from "../sagas/saga-state.ts";
import { readStepRecords } from "./read-step-records.ts";

export interface LateSuccessDependencies {
  readonly env: PlanEnvironment;
  readonly lanes: Pick<
    LaneStore,
    | "load"
    | "commit"
    | "findLedger"
    | "findLetter"
    | "findMembers"
    | "findKeyCalls"
    | "findPastLetters"
  >;
  readonly store: Pick<EffectStore, "findGroupProgress" | "listItems" | "endAbandoned">;
}

/** A response, a lookup's finding of either kind, or the timely success of a compensation that repeats an earlier run's key or is replayed. */
interface News {
  readonly kind: "late" | "found" | "refused" | "repeated" | "replayed";
}

/** The kinds of late outcome that are stored before they are reported, each with its `ending` in the abandoned call's row. */
export const LATE_OUTCOME_ENDINGS = [
  { kind: "late", ending: "succeeded" },
  { kind: "found", ending: "found" },
  { kind: "refused", ending: "refused" },
] as const satisfies readonly (News & { readonly ending: AbandonedEnding })[];

/** What a decision has seen that still holds if its commit conflicts. */
interface Seen {
  /** The success needed no report, so a compensation that has started since then covers it. */
  wasInTime: boolean;
}

/**
 * Record in a call's dead letter that it succeeded after its saga had abandoned it, or had begun to compensate its step.
 * A resolved dead letter is reopened, because a compensation may have run before the call took effect. The late success
 * of a compensation is reported on the step that it undoes, and so is a refusal that contradicts an operator.
 * A saga that is still retrying the step with the same idempotency key needs no dead letter, since it reports the call
 * itself if it stops retrying.
 *
 * This runs outside the instance's lane, so it decides again if a step, a repair or an erasure has intervened. That
 * includes a decision to write nothing, because a repair that was planned without the success may be committing.
 */
export async function reportLateSuccess(
  deps: LateSuccessDependencies,
  effect: EffectRecord,
  news: News = { kind: "late" },
): Promise<void> {
  const seen: Seen = { wasInTime: false };
  for (;;) {
    try {
      return await reportOnce(deps, effect, news, seen);
    } catch (error) {
      if (!(error instanceof CommitConflictError)) throw error;
    }
  }
}

async function reportOnce(
  { env, lanes, store }: LateSuccessDependencies,
  effect: EffectRecord,
  news: News,
  seen: Seen,
): Promise<void> {
  const lookup = versionOf(env.machines, effect);
  if (lookup.kind === "missing") return;
  const { runtime } = lookup;
  const step = effect.kind === "invoke" && runtime.saga?.calls.get(groupRefOf(effect.ref));
  if (step ? step.isReadOnly : effect.call.stepIdempotencyKey === undefined) return;
  const line = await readLine(lanes, effect);
  const stored = await store.findGroupProgress(effect.id);
  const ending = LATE_OUTCOME_ENDINGS.find(({ kind }) => kind === news.kind)?.ending;
  // This attempt gave the call's result. It only looks late, because the response to that commit was lost.
  if (stored?.status === "done" && stored.token === effect.token && !stored.isSupplied)
    return ending && store.endAbandoned(effect.id, ending);
  const instance = line.at(-1)?.instance;
  if (instance === undefined || isTerminated(instance, true)) return;
  const key = step ? effect.idempotencyKey : effect.call.stepIdempotencyKey;
  const ledger = (await lanes.findLedger(instance)) ?? [];
  const entry = ledger.find((one) => one.key === key);
  const late = !step
    ? entry && (await outcomeOfCompensation({ lanes, runtime, instance, entry }, effect, news))
    : news.kind === "refused"
      ? await outcomeOfRefusal(lanes, effect, entry)
      : await outcomeOfCall({ lanes, store, runtime, step, instance, entry }, effect, stored);
  seen.wasInTime ||= late === undefined;
  const isCovered = seen.wasInTime && news.kind === "late" && late?.evidence.kind === "overtaken";
  const outcome = late && !isCovered ? judgeNews(late, news, entry) : undefined;
  // Mark the call as reported in the same commit as the report. Otherwise it could be reported twice, which would reopen
  // a dead letter that an operator has resolved.
  const reported: Settlement[] = ending
    ? [{ kind: "effect-reported", effectId: effect.id, ending }]
    : [];
  const commit = (writes: Partial<StepCommit>) =>
    lanes.commit([ifUnchanged(settleOnly(instance, reported, writes), line)]);
  if (outcome === undefined) return void (await commit({}));
  const { subject, revision } = instance;
  const position = isItem(effect) ? { subject, revision } : positionOf(instance);
  const deadLetters = reportUnknownOutcome(env, runtime, position, outcome);
  // The report of a second compensation keeps its dead letter open, so the call's result publishes nothing.
  const isSecondUndo = news.kind === "replayed" && entry !== undefined && !isReportedUndone(entry);
  const isUndone =
    (outcome.resolution !== undefined || isSecondUndo) &&
    effect.call.replays !== undefined &&
    remainingOf(ledger, entry?.step ?? "").every((one) => one === entry);
  const outgoing = compensatedByReplay(runtime, isUndone ? entry?.step : undefined);
  const cause = {
    ...effect,
    correlationId: correlationIdOf(effect.call, instance),
    priority: priorityOfSnapshot(instance.snapshot),
  };
  const events = eventsOf(env, runtime, subject, undefined, outgoing, cause);
  await commit({ deadLetters, events });
}

function judgeNews(
  asResponse: UnknownOutcome,
  news: News,
  entry: LedgerEntry | undefined,
): UnknownOutcome | undefined {
  return news.kind === "found" ? judgeFinding(asResponse, entry) : asResponse;
}

/** A refusal contradicts an operator who has supplied the step's result, or has answered that it took effect. */
async function outcomeOfRefusal(
  lanes: LateSuccessDependencies["lanes"],
  effect: EffectRecord,
  entry: LedgerEntry | undefined,
): Promise<UnknownOutcome | undefined> {
  const judged = judgeLateRefusal(entry);
  const isContradiction = judged
    ? judged.resolution === undefined || entry?.declared === "applied"
    : entry?.state === "refused" && (await wasAnsweredAsApplied(lanes, effect));
  if (!isContradiction) return undefined;
  return { call: await asFirstAttempt(lanes, effect), evidence: { kind: "late-refusal" } };
}

/** The ledger shows a refusal as soon as it is recorded, in place of the answer that it contradicts. */
async function wasAnsweredAsApplied(
  lanes: LateSuccessDependencies["lanes"],
  effect: EffectRecord,
): Promise<boolean> {
  const history = findKeyHistory(await readStepRecords(lanes, effect), effect.idempotencyKey);
  const latest = history?.statements.findLast((one) => one.kind === "answer");
  return latest !== undefined && latest.answer !== "no-effect";
}

/** A saga's step, with the ledger entry of the key that has succeeded. */
interface LateStep extends Pick<LateSuccessDependencies, "lanes" | "store"> {
  readonly runtime: MachineRuntime;
  readonly step: CallStep;
  readonly instance: InstanceRecord;
  readonly entry: LedgerEntry | undefined;
}

async function outcomeOfCall(
  { lanes, store, runtime, step, instance, entry }: LateStep,
  effect: EffectRecord,
  stored: CallStatus | undefined,
): Promise<UnknownOutcome | undefined> {
  const skip = skipAnswersOf(instance.snapshot)?.[effect.idempotencyKey];
  if (skip?.isStepSkipped || stored?.answer)
    return { call: await asFirstAttempt(lanes, effect), evidence: { kind: "late" } };
  // Another attempt has read the same child's result. Reading it again has no effect.
  if (step.child !== undefined && stored?.status === "done") return undefined;
  const outcome =
    step.kind === "forEach"
      ? await outcomeOfItem(store, step, effect, stored?.status)
      : await outcomeOfStep(lanes, runtime, step, instance, effect);
  // The saga still has the step's result, but this success may have happened after the operator undid the step by hand.
  if (outcome === undefined && entry?.recorded)
    return { call: await asFirstAttempt(lanes, effect), ...judgeLateSuccess(entry) };
  return outcome && wasUndoneByHand(entry) ? { ...outcome, ...judgeLateSuccess(entry) } : outcome;
}

/** A saga, with the ledger entry of the key that a compensation has undone. */
interface LateCompensation
  extends Pick<LateSuccessDependencies, "lanes">,
    Pick<LateStep, "runtime" | "instance"> {
  readonly entry: LedgerEntry;
}

/** A compensation whose key is still being attempted, or has succeeded in time, needs no report. */
async function outcomeOfCompensation(
  { lanes, runtime: { saga }, instance, entry }: LateCompensation,
  effect: EffectRecord,
  news: News,
): Promise<UnknownOutcome | undefined> {
  const { idempotencyKey: confirms, call: undoing } = effect;
  const missed = undoing.replays && missedEventOf(undoing.replays);
  const step = missed ? { name: missed.step, src: effect.src } : saga?.calls.get(entry.step);
  if (step === undefined) return undefined;
  const records = await readStepRecords(lanes, effect);
  const ref = entry.item === undefined ? step.name : itemRef(step.name, entry.item);
  const letter = undoing.replays ?? records.letters.find(({ id }) => id === entry.deadLetterId);
  const { revision } = (letter && abandonedCallOf(letter)) ?? effect;
  const call = { ...effect, ref, src: step.src, revision };
  const own = records.calls.filter(({ idempotencyKey }) => idempotencyKey === confirms);
  if (news.kind === "replayed") {
    const { isSecondUndo } = decideStep(stepHistoryOf({ instance, records }, entry, { confirms }));
    return isSecondUndo ? { call, missed, evidence: { kind: "undone-twice" } } : undefined;
  }
  if (news.kind === "repeated") {
    const isNew = !keyOutcomeOf(own).hasSucceeded;
    const history = stepHistoryOf({ instance, records }, entry, isNew ? { confirms } : {});
    const isOpen = records.letters.some((one) => one.id === entry.deadLetterId && !one.resolution);
    return decideStep(history).isCleared || isOpen
      ? undefined
      : { call, missed, evidence: { kind: "undo-spent" } };
  }
  if (own.some((one) => one.status === "pending" || hasServiceResult(one))) return undefined;
  const isAbove = await isUndoneAbove(lanes, instance);
  const history = stepHistoryOf({ instance, records }, entry, { confirms, isUndoneAbove: isAbove });
  const judged = judgeLateUndo(history, entry, records.letters);
  return judged && { call, missed, ...judged };
}

/** A chart retries a step with new calls. Those that share a key also share the dead letter of the first one's revision. */
async function asFirstAttempt(
  lanes: LateSuccessDependencies["lanes"],
  effect: EffectRecord,
): Promise<EffectRecord> {
  const { earlierAttempts } = effect.call;
  if (earlierAttempts === undefined) return effect;
  const calls = await lanes.findKeyCalls(effect, [effect.idempotencyKey]);
  const [first = effect] = calls
    .filter((one) => one.revision < effect.revision)
    .slice(-earlierAttempts);
  return { ...effect, revision: first.revision };
}

async function outcomeOfStep(
  lanes: LateSuccessDependencies["lanes"],
  runtime: MachineRuntime,
  step: CallStep,
  instance: InstanceRecord,
  effect: EffectRecord,
): Promise<UnknownOutcome | undefined> {
  const latestKey = keyOfStepCall(instance, step.name) ?? effect.idempotencyKey;
  if (latestKey !== effect.idempotencyKey)
    return { call: await asFirstAttempt(lanes, effect), evidence: { kind: "late" } };
  const kind = isKept(step, instance) ? "overtaken" : "late";
  if (kind === "overtaken" && !hasReachedCompensation(step, instance)) return undefined;
  const revision = firstRevisionOf(findStepCall(instance.snapshot, step.name)) ?? effect.revision;
  const attempts = attemptsOf(runtime, step, instance, effect.attempts);
  return { call: { ...effect, revision, attempts }, evidence: { kind } };
}

async function outcomeOfItem(
  store: LateSuccessDependencies["store"],
  { compensation }: CallStep,
  call: EffectRecord,
  status: string | undefined,
): Promise<UnknownOutcome | undefined> {
  if (!isItem(call)) return undefined;
  if (status === "failed" || status === "cancelled") return { call, evidence: { kind: "late" } };
  if (status !== "done" || compensation === undefined) return undefined;
  const undoing = await store.listItems(call, compensation.ref);
  const isOvertaken = undoing.some(
    ({ index, revision }) => index === call.call.forEach?.index && revision > call.revision,
  );
  return isOvertaken ? { call, evidence: { kind: "overtaken" } } : undefined;
}
