import { readLine } from "../dispatcher/batches/read-line.ts";
import { isUndoneAbove } from "../dispatcher/batches/undone-above.ts";
import { remainingOf } from "../dispatcher/batches/undone-step.ts";
import { eventsOf } from "../planner/build-step-commit.ts";
import { positionOf } from "../planner/instance-letter.ts";
import { type MachineRuntime, versionOf } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { isItem } from "../planner/saga/item-groups.ts";
import {
  isCompensatedAfter,
  judgeFinding,
  judgeLateCompensation,
  judgeLateSuccess,
  wasUndoneByHand,
  wasUndoneThroughLetter,
} from "../planner/saga/late-answers.ts";
import { countLateResponses } from "../planner/saga/replay-key.ts";
import {
  type Evidence,
  reportUnknownOutcome,
  type UnknownOutcome,
} from "../planner/saga/report-unknown-outcome.ts";
import {
  attemptsOf,
  hasReachedCompensation,
  isKept,
  keyOfStepCall,
} from "../planner/saga/saga-calls.ts";
import { compensatedByReplay } from "../planner/saga/saga-events.ts";
import { correlationIdOf } from "../planner/work-correlation.ts";
import type { EffectStore, LaneStore } from "../ports/engine-store.ts";
import { CommitConflictError } from "../ports/errors.ts";
import { ifUnchanged } from "../ports/family-members.ts";
import { type CallStatus, groupRefOf, itemRef } from "../ports/item-groups.ts";
import { isAnswered } from "../ports/key-statements.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import { dispositionOf } from "../ports/ledger-standing.ts";
import type { EffectRecord, InstanceRecord } from "../ports/records.ts";
import { findStepCall, firstRevisionOf, skipAnswersOf } from "../ports/saga-snapshot.ts";
import { abandonedCallOf } from "../ports/saga-work-keys.ts";
import { type StepCommit, settleOnly } from "../ports/step-commit.ts";
import type { CallStep } from "../sagas/saga-model.ts";
import { isTerminated } from "../sagas/saga-state.ts";

export interface LateSuccessDependencies {
  readonly env: PlanEnvironment;
  readonly lanes: Pick<
    LaneStore,
    "load" | "commit" | "findLedger" | "findLetter" | "findMembers" | "findKeyCalls"
  >;
  readonly store: Pick<EffectStore, "findGroupProgress" | "listItems">;
}

/** A response, a lookup's finding, or the deadline of an accepted call, which may have succeeded unseen. */
type News = Extract<Evidence, { readonly kind: "late" | "found" | "unconfirmed" }>;

/** What a decision has seen that still holds if its commit conflicts. */
interface Seen {
  /** The success needed no report, so a compensation that has started since then covers it. */
  wasInTime: boolean;
}

/**
 * Record in a call's dead letter that it succeeded after its saga had abandoned it, or had begun to compensate its step.
 * A resolved dead letter is reopened, because a compensation may have run before the call took effect. The late success
 * of a compensation is reported on the step that it undoes.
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
  const stored = await store.findGroupProgress?.(effect.id);
  // This attempt gave the call's result. It only looks late, because the response to that commit was lost.
  if (stored?.status === "done" && stored.token === effect.token && !stored.isSupplied) return;
  const instance = line.at(-1)?.instance;
  if (instance === undefined || isTerminated(instance, true)) return;
  const key = step ? effect.idempotencyKey : effect.call.stepIdempotencyKey;
  const ledger = (await lanes.findLedger?.(instance)) ?? [];
  const entry = ledger.find((one) => one.key === key);
  const late = !step
    ? entry && (await outcomeOfCompensation({ lanes, runtime, instance, entry }, effect, stored))
    : await outcomeOfCall({ lanes, store, runtime, step, instance, entry }, effect, stored);
  seen.wasInTime ||= late === undefined;
  const isCovered = seen.wasInTime && news.kind === "late" && late?.evidence.kind === "overtaken";
  const outcome = late && !isCovered ? judgeNews(late, news, entry) : undefined;
  const commit = (writes: Partial<StepCommit>) =>
    lanes.commit([ifUnchanged(settleOnly(instance, [], writes), line)]);
  if (outcome === undefined) return void (await commit({}));
  const { subject, revision } = instance;
  const position = isItem(effect) ? { subject, revision } : positionOf(instance);
  const deadLetters = reportUnknownOutcome(env, runtime, position, outcome);
  const isUndone =
    outcome.resolution !== undefined &&
    effect.call.replays !== undefined &&
    remainingOf(ledger, entry?.step ?? "").every((one) => one === entry);
  const outgoing = compensatedByReplay(runtime, isUndone ? entry?.step : undefined);
  const cause = { ...effect, correlationId: correlationIdOf(effect.call, instance) };
  const events = eventsOf(env, runtime, subject, undefined, outgoing, cause);
  await commit({ deadLetters, events });
}

function judgeNews(
  asResponse: UnknownOutcome,
  news: News,
  entry: LedgerEntry | undefined,
): UnknownOutcome | undefined {
  if (news.kind === "found") return judgeFinding(asResponse, entry);
  return news.kind === "late"
    ? asResponse
    : { ...asResponse, evidence: news, resolution: undefined };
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
  return outcome && wasUndoneByHand(entry) ? { ...outcome, ...judgeLateSuccess(entry) } : outcome;
}

/** A saga, with the ledger entry of the key that a compensation has undone. */
interface LateCompensation
  extends Pick<LateSuccessDependencies, "lanes">,
    Pick<LateStep, "runtime" | "instance"> {
  readonly entry: LedgerEntry;
}

/** Only a compensation that an operator has skipped or replayed needs a report. The saga itself repeats any other. */
async function outcomeOfCompensation(
  { lanes, runtime: { saga }, instance, entry }: LateCompensation,
  effect: EffectRecord,
  stored: CallStatus | undefined,
): Promise<UnknownOutcome | undefined> {
  const { replays } = effect.call;
  const step = saga?.calls.get(entry.step);
  const skip = skipAnswersOf(instance.snapshot)?.[entry.key ?? ""];
  const isSkipped = skip !== undefined && skip.revision > effect.revision;
  const hasEnded = stored?.status !== "pending" && stored?.status !== "done";
  const isUndone = hasEnded && (await isUndoneAbove(lanes, instance));
  if (step === undefined) return undefined;
  const letter = entry.deadLetterId ? await lanes.findLetter?.(entry.deadLetterId) : undefined;
  const isLetterResolved = letter?.resolvedAt !== undefined;
  // A skip without an answer is not in the snapshot. It matters once the step's own dead letter is answered or replayed.
  const isSettled =
    letter?.reason === "unknown_outcome" &&
    step.child === undefined &&
    (isLetterResolved ? dispositionOf(entry) !== "resolved" : wasUndoneByHand(entry));
  const isUnawaited = replays
    ? hasEnded
    : isSkipped || (isSettled && (await isAbandoned(lanes, effect)));
  if (!isUndone && !isUnawaited) return undefined;
  const isSecond =
    step.child === undefined &&
    wasUndoneThroughLetter(letter) &&
    (await isAbandoned(lanes, effect));
  const isRepeated =
    replays !== undefined &&
    isSettled &&
    isLetterResolved &&
    entry.isPending &&
    isCompensatedAfter(instance, entry, effect.revision);
  const judged = judgeLateCompensation(instance, entry, {
    wasSentAfterSuccess: replays?.isAfterSuccess === true,
    isUndoneAbove: isUndone,
    isLetterResolved,
    isLetterOfSaga: letter?.source === "state" && step.child === undefined,
    isSecond,
    isRepeated,
    sentAt: effect.revision,
  });
  const ref = entry.item === undefined ? step.name : itemRef(step.name, entry.item);
  const { revision } = (replays && abandonedCallOf(replays)) ?? effect;
  const call = { ...effect, ref, src: step.src, revision };
  if (judged?.resolution !== undefined && (await hasStepSucceededSince(lanes, effect)))
    return { call, evidence: { kind: "undone-unordered" } };
  return judged && { call, ...judged };
}

/** Whether a further attempt of a step has succeeded late since this replay's key was sent. */
async function hasStepSucceededSince(
  lanes: LateSuccessDependencies["lanes"],
  replay: EffectRecord,
): Promise<boolean> {
  const { replays, stepIdempotencyKey: key = "" } = replay.call;
  if (replays?.lateResponseCount === undefined) return false;
  const calls = (await lanes.findKeyCalls?.(replay, [key])) ?? [];
  return countLateResponses(calls, key) > replays.lateResponseCount;
}

/** Whether every call with this call's key has ended without a result from its service. */
async function isAbandoned(
  lanes: LateSuccessDependencies["lanes"],
  effect: EffectRecord,
): Promise<boolean> {
  const calls = await lanes.findKeyCalls?.(effect, [effect.idempotencyKey]);
  return calls?.every((call) => call.status !== "pending" && !isAnswered(call)) ?? false;
}

/** A chart retries a step with new calls. Those that share a key also share the dead letter of the first one's revision. */
async function asFirstAttempt(
  lanes: LateSuccessDependencies["lanes"],
  effect: EffectRecord,
): Promise<EffectRecord> {
  const { earlierAttempts } = effect.call;
  if (earlierAttempts === undefined) return effect;
  const calls = (await lanes.findKeyCalls?.(effect, [effect.idempotencyKey])) ?? [];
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
  const undoing = await store.listItems?.(call, compensation.ref);
  const isOvertaken = undoing?.some(
    ({ index, revision }) => index === call.call.forEach?.index && revision > call.revision,
  );
  return isOvertaken ? { call, evidence: { kind: "overtaken" } } : undefined;
}
