// Follows a call that its provider has accepted: aborts it, and parks it between its lookups.

import type { PendingPolicy } from "../charts/logic.ts";
import { errorChainText } from "../dead-letters/error-chain.ts";
import { systemTimers } from "../kernel/clock.ts";
import type { JsonValue } from "../kernel/json.ts";
import { throwReturnedFailure } from "../kernel/outcomes/returned-failure.ts";
import { concluded, resolved } from "../planner/conclude-call.ts";
import { effectError } from "../planner/effect-error.ts";
import { versionOf } from "../planner/machines/machine-runtime.ts";
import { mustStop } from "../planner/saga/stop-steps.ts";
import { isWithdrawn } from "../ports/call-limits.ts";
import { isEnding } from "../ports/ending-calls.ts";
import { CommitConflictError } from "../ports/errors.ts";
import { type LastLookup, nextLastLookup } from "../ports/last-lookup.ts";
import type { PendingSettlement } from "../ports/pending-calls.ts";
import type { EffectRecord } from "../ports/records.ts";
import { type Settlement, settleOnly } from "../ports/step-commit.ts";
import type { Question, Reply } from "./ask-provider.ts";
import type { CallControl } from "./call-control.ts";
import { storableProgress } from "./call-progress.ts";
import { callService } from "./call-service.ts";
import type { CallRunDependencies } from "./runner-dependencies.ts";
import { whenAvailable } from "./when-available.ts";

const LOOKUP_DELAY_MIN_MS = 5_000;
const LOOKUP_DELAY_MAX_MS = 3_600_000;

/** How an attempt ends if its provider will finish the call later. */
export interface StillPending {
  readonly kind: "pending";
  readonly policy: PendingPolicy;
  readonly data?: unknown;
  /** Undefined if no lookup ran. */
  readonly reply?: Reply | undefined;
}

/**
 * A quarter of the time without news, so that a call that ends within minutes is noticed soon, and one that takes days costs
 * little. The lookups at `abortAfterMs` and at the deadline are on time.
 */
export function nextLookupInMs(
  { limitMs, abortAfterMs = 0 }: PendingPolicy,
  { ageMs, quietMs } = { ageMs: 0, quietMs: 0 },
): number {
  const backoffMs = Math.min(Math.max(quietMs / 4, LOOKUP_DELAY_MIN_MS), LOOKUP_DELAY_MAX_MS);
  const nextMs = ageMs < abortAfterMs ? abortAfterMs : limitMs;
  return Math.ceil(Math.max(0, Math.min(backoffMs, nextMs - ageMs)));
}

/** Run a pending call's `abort`, if the call has waited too long or its saga no longer needs it. */
export async function abortIfDue(
  deps: CallRunDependencies,
  { effect, firstSentAtMs, timeoutMs }: Omit<Question, "lookup">,
  { abort, abortAfterMs = Infinity }: PendingPolicy,
  control: CallControl,
): Promise<void> {
  if (abort === undefined) return;
  const isOverdue = (effect.pending?.ageMs ?? 0) >= abortAfterMs;
  if (!isOverdue && !(await whenAvailable(control.signal, () => isUnwanted(deps, effect)))) return;
  const { env, log, timers = systemTimers } = deps;
  const code = async (call: never): Promise<void> => throwReturnedFailure(await abort(call));
  const calling = { machines: env.machines, timers, log, firstSentAtMs, code, onLate: () => {} };
  const outcome = await callService(calling, effect, timeoutMs, control.forRequest());
  if (outcome.kind === "failed" && control.reason === undefined)
    log.stillPending(effect, "abort", effectError(env, effect, outcome.error));
}

/** A call that has a limit, or was a dead letter when its saga was stopped, is not marked as withdrawn. */
async function isUnwanted(
  { env, lanes }: CallRunDependencies,
  effect: EffectRecord,
): Promise<boolean> {
  if (isMarkedAsStopped(effect)) return true;
  const lookup = versionOf(env.machines, effect);
  if ((effect.queue ?? effect.commandId) === undefined || lookup.kind === "missing") return false;
  const instance = (await lanes.load([effect], [])).instance(effect);
  return instance !== undefined && mustStop(lookup.runtime, instance, effect.ref);
}

function isMarkedAsStopped(effect: EffectRecord): boolean {
  return isWithdrawn(effect) || isEnding(effect) || effect.call.forEach?.isStopped === true;
}

/** Store a call as pending until its next lookup. @returns false if the call has been ended or taken over instead */
export async function parkCall(
  deps: CallRunDependencies,
  effect: EffectRecord,
  { policy, data, reply }: StillPending,
  { signal }: CallControl,
): Promise<boolean> {
  const { id: effectId, token, errors, pending, call } = effect;
  const stored = storableData(deps, effect, data);
  const hasChanged =
    stored !== undefined && JSON.stringify(stored) !== JSON.stringify(call.progress);
  const delayMs = nextLookupInMs(call.asks ? { limitMs: Infinity } : policy, pending);
  const at = deps.env.clock.now().toISOString();
  const lastLookup = lastLookupAfter(deps, effect, reply, at);
  const hasNewFinding = lastLookup?.found !== pending?.lastLookup?.found;
  const parking: PendingSettlement = {
    kind: "effect-parked",
    effectId,
    token,
    delayMs,
    limitMs: policy.limitMs,
    data: hasChanged ? stored : undefined,
    lastLookup,
    acceptance: { kind: "accepted", after: errors.length, at },
    isStopping: isMarkedAsStopped(effect),
    groupId: effect.kind === "invoke" ? call.forEach?.groupId : undefined,
    isNews: hasChanged || hasNewFinding || (pending?.quietMs ?? 0) < LOOKUP_DELAY_MIN_MS,
  };
  const commit = settleOnly(effect, [parking, ...(pending ? [] : endOfRepair(effect))]);
  try {
    await whenAvailable(signal, () => deps.lanes.commit([commit]));
  } catch (error) {
    if (!(error instanceof CommitConflictError)) throw error;
    return false;
  }
  deps.onRescheduled(delayMs);
  if (parking.isNews) deps.onParked?.(commit);
  return true;
}

function lastLookupAfter(
  { env }: CallRunDependencies,
  effect: EffectRecord,
  reply: Reply | undefined,
  at: string,
): LastLookup | undefined {
  const previous = effect.pending?.lastLookup ?? undefined;
  if (reply === undefined) return previous;
  if (reply.found === "failure") {
    const error = errorChainText(effectError(env, effect, reply.thrown), String);
    return nextLastLookup(previous, { at, found: "failure", error });
  }
  // A follow-up that has found a decision leaves it to a running attempt of its key.
  if (reply.found === "applied" || reply.found === "refused") return undefined;
  return nextLastLookup(previous, { at, found: reply.found });
}

/**
 * A repair ends when the provider accepts its call, which may take days to finish. The dead letter of an unknown outcome
 * stays open until its compensation has succeeded.
 */
function endOfRepair(effect: EffectRecord): readonly Settlement[] {
  return [...(effect.call.replays ? [] : resolved(effect)), ...concluded(effect, "pending")];
}

/** The call is pending even if its data cannot be stored. */
export function storableData(
  { env, log }: CallRunDependencies,
  effect: EffectRecord,
  data: unknown,
): JsonValue | undefined {
  try {
    return data === undefined ? undefined : storableProgress(effect.src, data);
  } catch (error) {
    log.stillPending(effect, "data", effectError(env, effect, error));
    return undefined;
  }
}
