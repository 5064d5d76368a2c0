// The only place that decides whether an idempotency key is sent again.

import type { KeyPolicy } from "../charts/logic.ts";
import { hasReturned, KeyExpiredError } from "../planner/errors.ts";
import { effectError, isUnstorable } from "../planner/plan-effect-result.ts";
import {
  type KeyHistory,
  keyHistoryOf,
  OLD_KEY_MS,
  wasTurnedAway,
} from "../planner/saga/key-history.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import type { EffectRecord } from "../ports/records.ts";
import { skipAnswersOf } from "../ports/saga-snapshot.ts";
import { askProvider, type Question, type Reply } from "./ask-provider.ts";
import type { CallControl } from "./call-control.ts";
import type { CallRunDependencies } from "./runner-dependencies.ts";
import { whenAvailable } from "./when-available.ts";

/** An attempt of a call whose step declares a key lifetime or a lookup. */
export interface GuardedAttempt extends Omit<Question, "lookup">, KeyPolicy {
  /** Undefined if this is the key's first attempt. */
  readonly history: KeyHistory | undefined;
  /** Call the service. */
  readonly send: (control: CallControl) => Promise<EffectOutcome>;
}

/** Whether an earlier attempt had the call's key. Without a policy, only the time of another call's attempt is needed. */
export function needsHistory(effect: EffectRecord, policy: KeyPolicy | undefined): boolean {
  const { call, errors, deaths, commandId } = effect;
  if (call.repeatsKey || call.earlierAttempts || call.replays || call.asks) return true;
  return policy !== undefined && (errors.length > 0 || deaths > 0 || commandId !== undefined);
}

/** Read the earlier uses of a call's key. */
export async function loadKeyHistory(
  { lanes }: CallRunDependencies,
  effect: EffectRecord,
  policy: KeyPolicy | undefined,
  { signal }: CallControl,
): Promise<KeyHistory | undefined> {
  const { idempotencyKey: key } = effect;
  const calls = await whenAvailable(signal, async () => lanes.findKeyCalls?.(effect, [key]));
  const history = keyHistoryOf(calls ?? []);
  if (!history || history.mayHaveTakenEffect || !policy || !effect.call.repeatsKey) return history;
  // An operator may have found an effect although every attempt was turned away.
  const loaded = await whenAvailable(signal, () => lanes.load([effect], []));
  const answer = skipAnswersOf(loaded.instance(effect)?.snapshot)?.[key]?.answer;
  return { ...history, mayHaveTakenEffect: answer === "kept" };
}

/** Ask about a key that is in doubt, send it if that is safe, and ask again if the attempt leaves it in doubt. */
export async function attemptWithKey(
  deps: CallRunDependencies,
  attempt: GuardedAttempt,
  control: CallControl,
): Promise<EffectOutcome> {
  const settled = await beforeSending(deps, attempt, control);
  if (settled !== undefined) return settled;
  if (control.reason !== undefined) return { kind: "failed", error: control.reason };
  const outcome = await attempt.send(control.forRequest());
  const { effect, lookup, history } = attempt;
  if (outcome.kind === "answered" || hasReturned(outcome) || isUnstorable(outcome.error))
    return outcome;
  const record = effectError(deps.env, effect, outcome.error);
  const isInDoubt = history?.mayHaveTakenEffect || !wasTurnedAway(record);
  if (lookup === undefined || !isInDoubt || control.reason !== undefined) return outcome;
  const reply = await ask(deps, { ...attempt, lookup }, control);
  // The service's own error tells more than a lookup that settles nothing, unless it denies a doubt.
  if (reply.found === "nothing" || reply.found === undefined) return outcome;
  return reply.found === "pending" && record.outcomeUnknown ? outcome : reply.outcome;
}

/** @returns undefined if the key may be sent */
async function beforeSending(
  deps: CallRunDependencies,
  attempt: GuardedAttempt,
  control: CallControl,
): Promise<EffectOutcome | undefined> {
  const { effect, history, lookup, lifetimeMs } = attempt;
  if (history === undefined) return undefined;
  const { mayHaveTakenEffect, output, hasReference } = history;
  const checkedAtMs = Date.parse(effect.replay?.checkedAt ?? "");
  const isChecked = !Number.isNaN(checkedAtMs) && !history.hasSucceeded;
  const ageMs = isChecked ? deps.env.clock.now().getTime() - checkedAtMs : history.ageMs;
  const isExpired = ageMs >= (lifetimeMs ?? Infinity);
  // The provider would answer a repeat with this result, if it still had the key.
  if (output !== undefined && (isExpired || lookup)) return { kind: "answered", output };
  const startedAtMs = deps.env.clock.now().getTime();
  const elapsedMs = (): number => deps.env.clock.now().getTime() - startedAtMs;
  const isOld = history.ageMs >= (lifetimeMs ?? OLD_KEY_MS);
  if (lookup !== undefined && (mayHaveTakenEffect || isOld)) {
    let reply = await ask(deps, { ...attempt, lookup }, control);
    // A lookup may lag. Only the key covers that, unless the key had expired before the lookup began.
    const hasExpiredSince = !isOld && history.ageMs + elapsedMs() >= (lifetimeMs ?? Infinity);
    if (reply.found === "nothing" && hasExpiredSince)
      reply = await ask(deps, { ...attempt, lookup }, control);
    // A lookup that fails holds back no key that an operator has just checked. One that was turned away may hide a
    // request that the client resent, so it is held back once it has expired.
    const isNeeded = (mayHaveTakenEffect || isExpired) && !(isChecked && effect.attempts === 1);
    if (reply.found !== "nothing" && (reply.found !== undefined || isNeeded)) return reply.outcome;
    if (reply.found === "nothing" && hasReference && !history.hasSucceeded) return undefined;
  }
  if (!mayHaveTakenEffect || ageMs + elapsedMs() < (lifetimeMs ?? Infinity)) return undefined;
  const { attempts, commandId, call, src } = effect;
  const isOfRepair = attempts === 1 && (commandId ?? call.repeatsKey) !== undefined;
  return { kind: "failed", error: new KeyExpiredError(src, isOfRepair) };
}

async function ask(
  deps: CallRunDependencies,
  question: Question,
  control: CallControl,
): Promise<Reply> {
  const reply = await askProvider(deps, question, control);
  if (reply.found === "applied")
    await whenAvailable(control.signal, async () =>
      deps.store.recordLookup?.(question.effect.id, "applied"),
    );
  return reply;
}
