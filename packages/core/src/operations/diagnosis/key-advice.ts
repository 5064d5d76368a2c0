// How a step's key lifetime and lookup change the advice. The conditions are those of the dry run.

import { needsOperator } from "../../ledger/key-decision.ts";
import { keyFactsOfCall } from "../../ledger/key-facts.ts";
import { findKeyHistory, keyHistoryOf } from "../../ledger/key-history.ts";
import type { PastCall } from "../../ports/records.ts";
import type { DeclaredKeys, KeyFacts, KeyFactsByCall } from "../../projects/declared-keys.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import { COMPENSATION_PREFIX } from "../../sagas/saga-names.ts";
import { type Repairing, targetsOf } from "../commands/seen-facts.ts";
import { stoppedIn } from "../instances/deepest-cause.ts";
import { failedCallOf } from "../instances/family-commands.ts";
import type { RepeatedKey } from "../keys/key-findings.ts";
import { keysOfCall } from "../keys/repeated-keys.ts";
import { findAskable } from "../letters/plan-lookup.ts";
import { onInstance, onLetter, type SuggestedAction } from "./advice.ts";
import type { Explanation } from "./explanation.ts";
import { isAt } from "./place.ts";
import { childrenOf } from "./situation.ts";
import type { InstanceFacts, SubjectFacts } from "./subject-facts.ts";

type Key = Omit<RepeatedKey, "name">;

/** A problem's actions, with a lookup if one can settle it, and with the answer that an expired key needs. */
export function withKeyAdvice(
  facts: SubjectFacts,
  { at, problem }: Explanation,
  actions: readonly SuggestedAction[],
): readonly SuggestedAction[] {
  const instance = facts.instances.find(isAt(at));
  if (instance === undefined) return actions;
  const policyOf = policiesOf(facts, instance);
  const dead = facts.letters.find(({ id }) => id === problem.letterId)?.deadCall;
  // A ledger has neither a machine's calls nor a saga's actions.
  if (dead && !instance.reading?.records.calls.some(({ id }) => id === dead.id)) {
    const history = keyHistoryOf([dead]);
    const keys = history ? [{ history, policy: policyOf({ src: dead.src }) }] : [];
    return withExpiredKeys(keys, actions, problem, at);
  }
  if (instance.reading === undefined) return actions;
  const { records, ledger } = instance.reading;
  const keys = keysOf(facts, instance, repeatedCallOf(records.calls, problem));
  const others = actions.filter(({ kind }) => kind !== "resume" && kind !== "replay");
  const isFutile = keys.length > 0 && keys.every(({ history }) => history.isRefused);
  // A follow-up's refusal reaches a paused step only through a resume or a lookup, and a cancellation waits for that.
  const awaitsRefusal =
    problem.kind === "stopped" && problem.isRefusedSince && !problem.isCompensation;
  if (isFutile && !awaitsRefusal && others.length > 0) return others;
  const isExpired = keys.some(isExpiredKey);
  // An earlier compensation has succeeded late, so there is nothing to send again or to answer.
  const isUndone = ledger.every(({ step, state }) => step !== problem.step || state === "undone");
  if (isExpired && isUndone && problem.kind === "compensation-failed")
    return others.map(({ kind, request }) => ({ kind, request }));
  const advised = withExpiredKeys(keys, actions, problem, at);
  const asked = problem.letterId ? findAskable(instance.reading, problem.letterId) : "";
  if (typeof asked === "string" || !policyOf(asked.call).hasLookup) return advised;
  if (problem.kind === "stopped" && !problem.isInDoubt) return advised;
  if (problem.kind === "unknown-outcome" && problem.isRefused) return advised;
  const lookup = onLetter("lookup", problem.letterId ?? "");
  if (findKeyHistory(records, asked.entry.key)?.finding === "nothing") return [...advised, lookup];
  // A resume asks the provider too, and also goes on if it finds nothing.
  const place = asked.isPaused && !isExpired && advised[0]?.kind === "resume" ? 1 : 0;
  return advised.toSpliced(place, 0, lookup);
}

/** Whether a resume or replay would be passed on to a descendant that needs an answer or a skip of its own. */
export function reachesExpiredKey(
  facts: SubjectFacts,
  instance: InstanceFacts,
  repair: Repairing,
): boolean {
  const stopped = instance.reading
    ? targetsOf(instance.reading, repair).flatMap(({ child, isPending }) =>
        child ? stoppedIn(child, isPending === true) : [],
      )
    : childrenOf(facts, instance).flatMap(({ instance: { reading } }) =>
        reading ? stoppedIn({ ...reading.instance, ledger: reading.ledger }, true) : [],
      );
  return stopped.some((key) => {
    const below = facts.instances.find(isAt(key));
    const calls = below?.reading?.records.calls ?? [];
    const ref = failedCallOf(below?.reading?.instance);
    const failed = calls.findLast((call) => call.ref === ref);
    const dead = calls.filter(({ status }) => status === "dead");
    return below && [failed, ...dead].some((call) => keysOf(facts, below, call).some(isExpiredKey));
  });
}

/** The keys that making a call again would send. */
function keysOf(
  facts: SubjectFacts,
  instance: InstanceFacts,
  call: PastCall | undefined,
): readonly Key[] {
  const { reading } = instance;
  if (!reading || !call) return [];
  const { calls } = reading.records;
  const policyOf = policiesOf(facts, instance);
  return keysOfCall(calls, call).flatMap((key) => {
    const history = findKeyHistory(reading.records, key, reading.instance.snapshot);
    // An item has another service than its group.
    const sent = calls.find(({ idempotencyKey }) => idempotencyKey === key) ?? call;
    return history ? { history, policy: policyOf(sent) } : [];
  });
}

function isExpiredKey({ history, policy }: Key): boolean {
  return needsOperator(history, policy);
}

function policiesOf(
  facts: SubjectFacts,
  instance: InstanceFacts,
): (call: Parameters<typeof keyFactsOfCall>[2]) => KeyFacts {
  const declared = declaredKeysFor(facts, instance);
  return (call) => keyFactsOfCall(declared, sagaModelOf(instance.chart), call);
}

/** The key policies of the code that runs an instance. Without a version, they are those of the current code. */
export function declaredKeysFor(
  { machines }: SubjectFacts,
  {
    machineId,
    chart,
    version = "",
  }: Pick<InstanceFacts, "machineId"> & Partial<Pick<InstanceFacts, "chart" | "version">>,
): KeyFactsByCall {
  const machine = machines.find((one) => one.machineId === machineId);
  const { current = {}, previous = {} }: Partial<DeclaredKeys> = machine?.keys ?? {};
  const isKept = machine?.chart !== chart && Object.hasOwn(previous, version);
  return (isKept && previous[version]) || current;
}

/** The call that a resume or replay of the problem would make again. */
function repeatedCallOf(
  calls: readonly PastCall[],
  problem: Explanation["problem"],
): PastCall | undefined {
  switch (problem.kind) {
    case "stopped":
      return calls.findLast(({ ref, status }) => ref === problem.call?.ref && status === "dead");
    case "compensation-failed":
      return calls.findLast(({ ref }) => ref === COMPENSATION_PREFIX + problem.step);
    case "unknown-outcome":
      return calls.findLast(
        (call) => call.stepIdempotencyKey === problem.key && call.ref.includes("#"),
      );
    default:
      return undefined;
  }
}

function withExpiredKeys(
  keys: readonly Key[],
  actions: readonly SuggestedAction[],
  problem: Explanation["problem"],
  at: Explanation["at"],
): readonly SuggestedAction[] {
  const expired = keys.filter(isExpiredKey);
  if (expired.length === 0) return actions;
  // The answer that an expired key needs would contradict an earlier one, or a success whose result was not stored.
  const tookEffect = expired.some(({ history }) => history.isKept || history.hasSucceeded);
  return withAnswerAndSkip(actions, problem, at).filter(
    ({ isKeyExpired }) => !(isKeyExpired && tookEffect),
  );
}

/** Repeating the call needs an answer, and a step that turns out to have taken effect needs its result. */
function withAnswerAndSkip(
  actions: readonly SuggestedAction[],
  problem: Explanation["problem"],
  at: Explanation["at"],
): readonly SuggestedAction[] {
  const answered = actions.map((action): SuggestedAction => {
    const { request } = action;
    const answer = "no-effect";
    if (request.kind === "replay")
      return { ...action, request: { ...request, answer }, isKeyExpired: true };
    if (request.kind !== "instance" || request.action.kind !== "resume") return action;
    const resume = { ...request, action: { ...request.action, answer } } as const;
    return { ...action, request: resume, isKeyExpired: true };
  });
  if (problem.kind !== "stopped" || actions.some(({ needsResult }) => needsResult)) return answered;
  const skip = onInstance("skip", at, { kind: "skip", call: problem.call?.ref });
  return answered.toSpliced(1, 0, { ...skip, onlyIf: "took-effect", needsResult: true });
}
