// Reports the calls of charts and XState machines that may have taken effect without giving their machine a result. A call
// is stored as abandoned by the commit that leaves its state or handles its error, or by the write of its late answer, so
// any worker can decide it.
// A saga's late answer is passed to `reportLateSuccess` if the worker that stored it has not reported it.

import type { NewDeadLetter } from "../dead-letters/letter.ts";
import { StoreUnavailableError } from "../kernel/errors.ts";
import type { Logger } from "../kernel/logger.ts";
import { isRejection } from "../kernel/unknown-outcome.ts";
import type { Evidence } from "../ledger/outcome-reports.ts";
import { hasReturned } from "../planner/errors.ts";
import { positionOf } from "../planner/instance-letter.ts";
import {
  keyRevisionOf,
  mayLeaveEffect,
  outcomeWorkKeyOf,
  resolveOutcomeLetter,
} from "../planner/machine-calls.ts";
import { type MachineRuntime, versionOf } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { reportUnknownOutcome } from "../planner/saga/report-unknown-outcome.ts";
import { unconfirmedBecause } from "../planner/saga/unknown-outcome-letter.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import { ABANDONED_CLAIMED_MAX, type AbandonedCall } from "../ports/abandoned-call.ts";
import type { AbandonedEnding } from "../ports/abandoned-ending.ts";
import type { EffectStore } from "../ports/engine-store.ts";
import { CommitConflictError } from "../ports/errors.ts";
import { ifUnchanged } from "../ports/family-members.ts";
import type { LaterWork } from "../ports/later-work.ts";
import type { EffectRecord, PastLetter } from "../ports/records.ts";
import { type Settlement, settleOnly } from "../ports/step-commit.ts";
import { isTerminated } from "../sagas/saga-state.ts";
import { decideAbandonedCall, repeatsKey } from "./abandoned-call-decision.ts";
import {
  LATE_OUTCOME_ENDINGS,
  type LateSuccessDependencies,
  reportLateSuccess,
} from "./report-late-success.ts";
import { NEVER_ABORTED, whenAvailable } from "./when-available.ts";

/** How long a machine that has other work may take to begin its retry or undo. */
const GRACE_MS = 300_000;

export interface AbandonedCalls {
  /** Store a late outcome. It gets a dead letter once it is clear that the machine neither retries nor undoes the call. */
  report(effect: EffectRecord, outcome: EffectOutcome): Promise<void>;
  /** Store the error that an attempt throws after its timeout, if it shows that the call had no effect. */
  reportLateError(effect: EffectRecord, outcome: EffectOutcome): Promise<void>;
  /** Whether a call that may have taken effect was cancelled before its retry and its last error could be stored. */
  wasCancelledInDoubt(effect: EffectRecord): Promise<boolean>;
  /** Decide the abandoned calls that are due, including those of workers that have gone. It never rejects. */
  decideDue(): Promise<void>;
}

interface AbandonedCallDependencies extends LateSuccessDependencies {
  readonly store: LateSuccessDependencies["store"] &
    Pick<EffectStore, "findLaterWork" | "noteAbandoned" | "claimAbandoned">;
  readonly prepareCharts: (chartIds: readonly number[]) => Promise<void>;
  readonly logger: Logger;
}

/** @param heldIds - the calls whose outcome this worker has yet to record */
export function createAbandonedCalls(
  deps: AbandonedCallDependencies,
  heldIds: () => readonly string[],
): AbandonedCalls {
  const { env, store, logger } = deps;
  const warn = (error: unknown, effectId?: string): void =>
    logger.warn("abandoned calls could not be checked; retrying later", { effectId, error });

  /** @throws {StoreUnavailableError} but logs other failures, after which the call is due again */
  const decideAll = async (): Promise<void> => {
    const due = await store.claimAbandoned(heldIds());
    for (const call of due) {
      try {
        if (await decide(deps, call)) await store.endAbandoned(call.effect.id, call.ending);
      } catch (error) {
        if (error instanceof StoreUnavailableError) throw error;
        if (!(error instanceof CommitConflictError)) warn(error, call.effect.id);
      }
    }
    if (due.length === ABANDONED_CLAIMED_MAX) await decideAll();
  };

  const isReported = (effect: EffectRecord): boolean => {
    const runtime = findRuntime(env, effect);
    return runtime !== undefined && mayLeaveEffect(runtime, effect);
  };

  const note = async (effect: EffectRecord, ending: AbandonedEnding): Promise<void> => {
    if (!isReported(effect)) return;
    await whenAvailable(NEVER_ABORTED, async () => {
      await store.noteAbandoned(effect.id, ending);
      await decideAll();
    });
  };

  return {
    report: (effect, outcome) => note(effect, endingOf(effect, outcome)),
    async reportLateError(effect, outcome) {
      if (!isInDoubt(effect, outcome)) await note(effect, "refused");
    },
    async wasCancelledInDoubt(effect) {
      if (!isReported(effect) || unconfirmedBecause(effect) === undefined) return false;
      return (await store.findLaterWork(effect.id, 0))?.status === "cancelled";
    },
    decideDue: () => decideAll().catch(warn),
  };
}

/** The ending to store for a call's late outcome: `threw` if it failed but may have taken effect, `stopped` if it cannot have. */
export function endingOf(effect: EffectRecord, outcome: EffectOutcome): AbandonedEnding {
  return hasReturned(outcome) ? "succeeded" : isInDoubt(effect, outcome) ? "threw" : "stopped";
}

/** @returns whether the call is decided */
async function decide(deps: AbandonedCallDependencies, call: AbandonedCall): Promise<boolean> {
  const { env, store, lanes } = deps;
  const { effect, ending, ageMs } = call;
  const runtime = findRuntime(env, effect);
  if (runtime === undefined) return false;
  if (runtime.saga !== undefined) return reportStoredLateOutcome(deps, call).then(() => true);
  if (!mayLeaveEffect(runtime, effect)) return true;
  const { machineId, subject } = effect;
  const instance = (await lanes.load([effect], [])).instance(effect);
  const graceMs = GRACE_MS - ageMs;
  const work = await store.findLaterWork(effect.id, graceMs);
  if (instance === undefined || work === undefined || isTerminated(instance, false)) return true;
  // The worker is still attempting the call, with the same idempotency key.
  if (work.status === "pending") return false;
  const commit = async (
    settlements: readonly Settlement[],
    deadLetters: readonly NewDeadLetter[],
    version?: string,
  ): Promise<true> => {
    const read = [{ machineId, subject, instance, version }];
    await lanes.commit([ifUnchanged(settleOnly(instance, settlements, { deadLetters }), read)]);
    return true;
  };
  if (ending === "refused" && hasOneAttemptInDoubt(effect, work))
    return commit([resolveOutcomeLetter(effect, "failure reply")], []);
  const evidence = evidenceOf(call, work);
  if (evidence === undefined) return true;
  const decision = decideAbandonedCall(effect, work, runtime.definition.verify);
  if (decision === "covered") return true;
  if (decision === "covering") return false;
  if (decision === "busy" && instance.status === "active" && graceMs > 0) return false;
  // The commit checks this version, so that it cannot replace another worker's report of a late success.
  const [member] = await lanes.findMembers([{ machineId, subject }]);
  const past = await lanes.findPastLetters(effect);
  const earlier = past.find(({ workKey }) => workKey === outcomeWorkKeyOf(effect));
  if (earlier !== undefined && isAlreadyReported(effect, evidence, earlier)) return true;
  const outcome = { call: { ...effect, revision: keyRevisionOf(effect) }, evidence };
  return commit(
    [],
    reportUnknownOutcome(env, runtime, positionOf(instance), outcome),
    member?.version,
  );
}

/**
 * Whether a failed call had exactly one attempt with an unknown outcome, and no resume has reused its idempotency key.
 * Only then does a late refusal of that attempt prove that the call had no effect.
 */
function hasOneAttemptInDoubt(
  effect: EffectRecord,
  { status, errors, deaths, calls }: LaterWork,
): boolean {
  const isResumed =
    effect.call.keyRevision !== undefined || calls.some((later) => repeatsKey(effect, later));
  const doubts = deaths + errors.filter(({ outcomeUnknown }) => outcomeUnknown).length;
  return status === "failed" && !isResumed && doubts === 1;
}

/**
 * Whether an earlier dead letter already reports this outcome. That can happen because a call is decided again if the
 * response to one of its writes was lost. A dead letter that was resolved before a resume repeated the call does not
 * cover the repeated call.
 */
function isAlreadyReported(
  effect: EffectRecord,
  { kind }: Evidence,
  { report, resolution, revision }: PastLetter,
): boolean {
  const isOutdated = resolution !== null && (revision ?? effect.revision) < effect.revision;
  return !isOutdated && (report === kind || report === "late");
}

/** Report the late answer of a saga's call. The current version stands in for one whose code is gone. */
async function reportStoredLateOutcome(
  deps: AbandonedCallDependencies,
  { effect, ending }: AbandonedCall,
): Promise<void> {
  const news = LATE_OUTCOME_ENDINGS.find((one) => one.ending === ending);
  if (news === undefined) return;
  if (effect.chartId !== undefined) await deps.prepareCharts([effect.chartId]);
  const chartId =
    versionOf(deps.env.machines, effect).kind === "found" ? effect.chartId : undefined;
  // Clear the token. The stored one is the latest attempt's, so `reportLateSuccess` could mistake an earlier attempt's
  // late answer for the call's result, and skip the report.
  await reportLateSuccess(deps, { ...effect, chartId, token: "" }, news);
}

/** A worker does not load the versions that only finished instances have. */
function findRuntime(
  { machines }: PlanEnvironment,
  effect: EffectRecord,
): MachineRuntime | undefined {
  const own = versionOf(machines, effect);
  const lookup = own.kind === "found" ? own : machines.current(effect.machineId);
  return lookup.kind === "found" ? lookup.runtime : undefined;
}

/** A call that honours its signal throws whatever its client makes of the abort, so only a rejection shows that it had no effect. */
function isInDoubt(effect: EffectRecord, outcome: EffectOutcome): boolean {
  const isRejected = outcome.kind === "failed" && isRejection(outcome.error);
  return !isRejected || unconfirmedBecause(effect) !== undefined;
}

function evidenceOf({ ending, lateError }: AbandonedCall, work: LaterWork): Evidence | undefined {
  if (ending === "succeeded") return { kind: "late" };
  // A failed call has all of its errors stored. A cancelled one may have had a further attempt in flight.
  const isHandled = work.status === "failed";
  const ofAttemptInFlight =
    isHandled || ending === "stopped"
      ? undefined
      : (lateError ?? "its worker stopped without recording an outcome");
  const why = unconfirmedBecause(work) ?? ofAttemptInFlight;
  return why === undefined ? undefined : { kind: "unconfirmed", why, isHandled };
}
