// Makes the attempt of a call as `decideKey` says, and adds to the key's history.

import type { KeyPolicy, PendingPolicy } from "../charts/logic.ts";
import type { ErrorRecord } from "../dead-letters/letter.ts";
import { SagascopeError } from "../kernel/errors.ts";
import { isPendingError } from "../kernel/pending-error.ts";
import { describeThrown } from "../kernel/thrown.ts";
import { type Asked, decideEnding, decideKey } from "../ledger/key-decision.ts";
import { type KeyHistory, keyHistoryOf } from "../ledger/key-history.ts";
import { wasTurnedAway, wasUnsent } from "../ledger/key-statements.ts";
import { effectError, isUnstorable } from "../planner/effect-error.ts";
import {
  bugOf,
  endsAttempts,
  hasReturned,
  KeyExpiredError,
  LookupRefusedError,
  PendingExpiredError,
  withBug,
} from "../planner/errors.ts";
import { isItem } from "../planner/saga/item-groups.ts";
import { keyFactsOfEffect } from "../planner/saga/key-policy.ts";
import { ItemStoppedError } from "../planner/saga/plan-item-result.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import { isEnding } from "../ports/ending-calls.ts";
import type { KeyNote } from "../ports/key-notes.ts";
import type { EffectRecord } from "../ports/records.ts";
import { type KeyFacts, keyFactsOf, UNLIMITED_LIFETIME_MS } from "../projects/declared-keys.ts";
import { DEFAULT_KEY_LIFETIME_MS } from "../sagas/key-lifetime.ts";
import { askProvider, type Question, type Reply, recordReply } from "./ask-provider.ts";
import type { CallControl } from "./call-control.ts";
import { CallNotMadeError, LookupFailedError, LookupPendingError } from "./errors.ts";
import { abortIfDue, type StillPending } from "./pending-calls.ts";
import type { CallRunDependencies } from "./runner-dependencies.ts";
import { whenAvailable } from "./when-available.ts";

/**
 * The fraction of its lifetime that a key may lose to attempts that failed to connect. A smaller value would cause more
 * key notes to be written during a long outage.
 */
const UNSENT_FRACTION_MAX = 0.05;

/** An attempt of a call whose key has expired, or whose step has a lookup or once did. */
export interface GuardedAttempt extends Omit<Question, "lookup">, KeyPolicy {
  /** Undefined if this is the key's first attempt. */
  readonly history: KeyHistory | undefined;
  /** Call the service. */
  readonly send: (control: CallControl) => Promise<EffectOutcome>;
  /** Whether the retry policy allows no attempt after this failure. */
  readonly isLast: (failure: ErrorRecord) => boolean;
}

/** Whether an earlier attempt had the call's key, and its history can matter. It never does for a key's first attempt. */
export function needsHistory(effect: EffectRecord, facts: KeyFacts, nowMs: number): boolean {
  const { call, errors, deaths, commandId, pending } = effect;
  if (isEnding(effect)) return true;
  if (pending || call.repeatsKey || call.earlierAttempts || call.replays || call.asks) return true;
  const isRepeated = deaths > 0 || commandId !== undefined;
  if (facts.hasLookup || call.hasLookup || errors.some((one) => one.hasLookup))
    return isRepeated || errors.length > 0;
  const ageMs = nowMs - (effect.startedAtMs ?? nowMs);
  if (errors.length > 0 && errors.every(wasUnsent) && needsUnsentNote(ageMs, facts)) return true;
  // Ordinary retries need no read. Half of the default lifetime is the margin for a worker's clock.
  const isYoung = ageMs < DEFAULT_KEY_LIFETIME_MS / 2;
  if (facts.lifetimeMs === undefined && commandId === undefined && isYoung) return false;
  const canExpire = (facts.lifetimeMs ?? 0) < UNLIMITED_LIFETIME_MS;
  return canExpire && (isRepeated || !errors.every(wasTurnedAway));
}

/** @param lostMs - how much of its lifetime an unsent key would have used if the next attempt connected */
function needsUnsentNote(lostMs: number, { lifetimeMs }: KeyFacts): boolean {
  return lostMs > (lifetimeMs ?? DEFAULT_KEY_LIFETIME_MS) * UNSENT_FRACTION_MAX;
}

/**
 * Read what is known of a call's key before an attempt. If no attempt has reached the provider yet, record that first: an
 * error says only when its attempt ended, and a crash leaves none, so neither shows when the key's lifetime began.
 */
export async function loadKeyHistory(
  deps: CallRunDependencies,
  effect: EffectRecord,
  control: CallControl,
): Promise<KeyHistory | undefined> {
  const history = await readKeyHistory(deps, effect, control);
  if (!history?.isUnsent || isEnding(effect) || effect.call.asks) return history;
  const untilMs = history.firstSentAtMs + history.ageMs;
  if (needsUnsentNote(untilMs - history.lifeStartMs, keyFactsOfEffect(deps.env.machines, effect))) {
    const at = deps.env.clock.now().toISOString();
    const note: KeyNote = { kind: "unsent", untilMs, after: effect.errors.length, at };
    await whenAvailable(control.signal, () => deps.store.recordKeyNote(effect.id, note));
  }
  return history;
}

/** The history includes the answer of the operator who has asked for this attempt. */
async function readKeyHistory(
  { lanes, store }: CallRunDependencies,
  effect: EffectRecord,
  { signal }: CallControl,
): Promise<KeyHistory | undefined> {
  const { id, idempotencyKey, errors, attempts, replay, call } = effect;
  const checkedAt = replay?.checkedAt;
  // The next repair overwrites `replay`, and the next attempt of a saga's step is a new call.
  if (checkedAt !== undefined && effect.pending === undefined) {
    const after = Math.max(0, errors.length - (attempts - 1));
    const note: KeyNote = { kind: "checked", checkedAt, after, at: checkedAt };
    await whenAvailable(signal, () => store.recordKeyNote(id, note));
  }
  return whenAvailable(signal, async () => {
    const calls = await lanes.findKeyCalls(effect, [idempotencyKey]);
    const history = keyHistoryOf(calls);
    if (!history || !call.repeatsKey || effect.pending) return history;
    if (!history.isAccepted && history.mayHaveTakenEffect) return history;
    // An operator may have found an effect although every attempt was turned away, or none although the call was accepted.
    const snapshot = (await lanes.load([effect], [])).instance(effect)?.snapshot;
    return keyHistoryOf(calls, { snapshot, letters: await lanes.findPastLetters(effect) });
  });
}

/** Ask about a key that is in doubt, send it if that is safe, and ask again if the attempt leaves it in doubt. */
export async function attemptWithKey(
  deps: CallRunDependencies,
  attempt: GuardedAttempt,
  control: CallControl,
): Promise<EffectOutcome | StillPending> {
  const { history, pending: policy } = attempt;
  const settled = isEnding(attempt.effect)
    ? await endByHistory(deps, attempt, control)
    : history && (await settleWithoutSending(deps, attempt, history, control));
  const outcome = settled ?? (await sendAndAsk(deps, attempt, control));
  if (outcome.kind !== "failed" || policy === undefined) return outcome;
  const { error } = outcome;
  if (error instanceof LookupPendingError)
    return { kind: "pending", policy, data: error.data, reply: { found: "pending", outcome } };
  return isPendingError(error) ? { kind: "pending", policy, data: error.data } : outcome;
}

async function sendAndAsk(
  deps: CallRunDependencies,
  attempt: GuardedAttempt,
  control: CallControl,
): Promise<EffectOutcome> {
  const { effect, lookup, history, pending } = attempt;
  if (effect.call.hasLookup && lookup === undefined) {
    const at = deps.env.clock.now().toISOString();
    const note: KeyNote = { kind: "without-lookup", after: effect.errors.length, at };
    await whenAvailable(control.signal, () => deps.store.recordKeyNote(effect.id, note));
  }
  if (control.reason !== undefined) return { kind: "failed", error: control.reason };
  const outcome = await attempt.send(control.forRequest());
  if (outcome.kind === "answered" || hasReturned(outcome) || isUnstorable(outcome.error))
    return outcome;
  if (lookup === undefined || control.reason !== undefined) return outcome;
  if (pending && isPendingError(outcome.error)) return outcome;
  const record = effectError(deps.env, effect, outcome.error);
  // A request that was turned away may be its client's own repeat of one that took effect.
  const isLastChance =
    record.refusal === "inconclusive" && (endsAttempts(outcome.error) || attempt.isLast(record));
  if (!history?.mayHaveTakenEffect && wasTurnedAway(record) && !isLastChance) return outcome;
  const reply = await ask(deps, { ...attempt, lookup }, effect.errors.length + 1, control);
  // The service's own error tells more than a lookup that settles nothing, unless it denies a doubt.
  if (reply.found === "nothing" || reply.found === "failure") return outcome;
  const isDeclined = record.refusal === "definite" && !(outcome.error instanceof SagascopeError);
  // The whole message, because the record's is truncated, and the planner masks more.
  if (reply.found === "refused" && isDeclined)
    return refused(effect, describeThrown(outcome.error).message);
  return reply.found === "pending" && record.outcomeUnknown && !pending ? outcome : reply.outcome;
}

/** @returns undefined if the key may be sent */
async function settleWithoutSending(
  deps: CallRunDependencies,
  attempt: GuardedAttempt,
  history: KeyHistory,
  control: CallControl,
): Promise<EffectOutcome | StillPending | undefined> {
  const { effect, lookup, pending } = attempt;
  const { attempts, commandId, call, src } = effect;
  const policy = keyFactsOf(attempt);
  const readAtMs = deps.env.clock.now().getTime();
  const elapsedMs = (): number => deps.env.clock.now().getTime() - readAtMs;
  let decision = decideKey(history, policy);
  let reply: Reply | undefined;
  if (decision === "ask" && pending && history.isAccepted)
    await abortIfDue(deps, attempt, pending, control);
  while (decision === "ask" && lookup !== undefined) {
    const startedMs = elapsedMs();
    reply = await ask(deps, { ...attempt, lookup }, effect.errors.length, control);
    const asked: Asked = { found: reply.found, startedMs, endedMs: elapsedMs() };
    decision = decideKey(history, policy, asked);
    if (decision === "use-reply" && "outcome" in reply)
      return reply.found === "refused" ? refused(effect) : reply.outcome;
  }
  if (decision === "wait") return waitOrExpire(deps, attempt, reply, control);
  if (decision === "send") return undefined;
  if (decision === "use-result") return { kind: "answered", output: history.output ?? null };
  if (decision === "stop-refused") return refused(effect);
  const isOfRepair = attempts === 1 && (commandId ?? call.repeatsKey) !== undefined;
  return { kind: "failed", error: new KeyExpiredError(src, isOfRepair) };
}

/** End a call as `decideEnding` says. A lookup that settles nothing leaves the key in doubt. */
async function endByHistory(
  deps: CallRunDependencies,
  attempt: GuardedAttempt,
  control: CallControl,
): Promise<EffectOutcome | StillPending> {
  const { effect, history, lookup, pending } = attempt;
  const error = isItem(effect) ? new ItemStoppedError() : new CallNotMadeError(effect.src);
  const notMade: EffectOutcome = { kind: "failed", error };
  const decision = decideEnding(history, lookup !== undefined);
  if (decision === "use-result") return { kind: "answered", output: history?.output ?? null };
  if (decision === "stop-refused") return refused(effect);
  if (decision === "follow" && history)
    return (await settleWithoutSending(deps, attempt, history, control)) ?? notMade;
  if (decision !== "ask" || lookup === undefined) return notMade;
  const reply = await ask(deps, { ...attempt, lookup }, effect.errors.length, control);
  if (reply.found === "nothing" || reply.found === "failure") return notMade;
  return reply.found === "pending" && !pending ? notMade : reply.outcome;
}

/** A lookup has found a call refused. Its error keeps the provider's reason, from this attempt or the one before. */
function refused({ src, errors }: EffectRecord, reason?: string): EffectOutcome {
  const last = errors.at(-1);
  const earlier = last?.isUnmarkedRefusal || last?.found ? last.message : undefined;
  return { kind: "failed", error: new LookupRefusedError(src, reason ?? earlier) };
}

/** An accepted call whose lookup has not decided stays pending until its deadline. */
function waitOrExpire(
  deps: CallRunDependencies,
  { effect, pending: policy }: GuardedAttempt,
  reply: Reply | undefined,
  control: CallControl,
): EffectOutcome | StillPending {
  if (policy !== undefined && (effect.pending?.ageMs ?? 0) < policy.limitMs)
    return stillPending(deps, effect, policy, reply, control);
  const error = errorOfReply(reply);
  const last = error?.message ?? (reply ? "its lookup found nothing" : "it has no lookup");
  return {
    kind: "failed",
    error: withBug(new PendingExpiredError(effect.src, last), bugOf(error)),
  };
}

/** How an attempt of an accepted call ends if its lookup has not decided. */
export function stillPending(
  { env, log }: CallRunDependencies,
  effect: EffectRecord,
  policy: PendingPolicy,
  reply: Reply | undefined,
  { reason }: CallControl,
): StillPending {
  const error = errorOfReply(reply);
  if (error instanceof LookupFailedError && reason === undefined)
    log.stillPending(effect, "lookup", effectError(env, effect, error));
  const data = error instanceof LookupPendingError ? error.data : undefined;
  return { kind: "pending", policy, data, reply };
}

function errorOfReply(reply: Reply | undefined): Error | undefined {
  const outcome = reply && "outcome" in reply ? reply.outcome : undefined;
  return outcome?.kind === "failed" && outcome.error instanceof Error ? outcome.error : undefined;
}

/** @param after - see {@link KeyNote} */
async function ask(
  deps: CallRunDependencies,
  question: Question,
  after: number,
  control: CallControl,
): Promise<Reply> {
  const reply = await askProvider(deps, question, control);
  // The history of a pending call needs only the reply that ends it.
  if (!question.effect.pending || reply.found === "applied" || reply.found === "refused")
    await recordReply(deps, question.effect, reply, { after, reportable: "applied" }, control);
  return reply;
}
