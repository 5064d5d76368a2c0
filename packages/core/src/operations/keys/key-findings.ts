// What a repair says about the idempotency keys that it repeats. `effects/guard-key.ts` enforces it.

import { type KeyHistory, OLD_KEY_MS } from "../../planner/saga/key-history.ts";
import type { KeyFacts } from "../../projects/declared-keys.ts";
import { type Finding, finding } from "../findings.ts";

/** A key that a repair sends again. */
export interface RepeatedKey {
  /** The call's name for display. The items of a `forEach` share one. */
  readonly name: string;
  readonly history: KeyHistory;
  readonly policy: KeyFacts;
  /** Whether an operator has answered that the key took effect. */
  readonly isKept?: boolean;
}

/** How a key is repeated. */
export interface Repeat {
  /** `call`: at once. `restart`: when a new run reaches the step. `retry`: by an attempt that was due anyway. */
  readonly by: "call" | "restart" | "retry";
  /** Whether the operator has answered that the call had no effect. */
  readonly isChecked?: boolean | undefined;
}

const UNITS = [
  ["day", 86_400_000],
  ["hour", 3_600_000],
  ["minute", 60_000],
] as const;

/** When each call's oldest key was first sent, and what its age means. Keys that were turned away need neither. */
export function keyFindings(keys: readonly RepeatedKey[], repeat: Repeat): readonly Finding[] {
  const open = keys
    .filter(({ history }) => history.mayHaveTakenEffect)
    .toSorted((one, other) => other.history.ageMs - one.history.ageMs);
  const oldest = open.filter((key) => open.find(({ name }) => name === key.name) === key);
  // The answer for a `forEach` is about the items that have reported no success.
  const isForOthers = open.some(({ history }) => !history.hasSucceeded);
  const verdicts = open.flatMap(
    (key) =>
      verdictOf(key, isForOthers && key.history.hasSucceeded ? { by: repeat.by } : repeat) ?? [],
  );
  return [...oldest.map(ageFinding), ...new Map(verdicts.map((one) => [one.detail, one])).values()];
}

/** Whether a call's key is sent again only after an operator's answer. */
export function needsAnswer({ history, policy }: Omit<RepeatedKey, "name">): boolean {
  const isExpired = history.mayHaveTakenEffect && history.ageMs >= (policy.lifetimeMs ?? Infinity);
  return isExpired && !history.hasSucceeded && (!policy.hasLookup || history.wasWithheld);
}

/** A finding of its own, so that a job can group the warnings of many sagas. */
function ageFinding({ name, history: { ageMs, firstSentAtMs } }: RepeatedKey): Finding {
  const [unit, unitMs] = UNITS.find(([, length]) => ageMs >= 2 * length) ?? ["second", 1_000];
  const count = Math.floor(ageMs / unitMs);
  const at = new Date(firstSentAtMs).toISOString().replace(/\.\d+Z$/, "Z");
  const detail = `'${name}' repeats an idempotency key that was first sent ${count} ${unit}${count === 1 ? "" : "s"} ago, at ${at}`;
  return finding("Key age", "fine", detail);
}

function verdictOf(key: RepeatedKey, { by, isChecked }: Repeat): Finding | undefined {
  const { name, history, policy } = key;
  const { lifetimeMs, hasLookup } = policy;
  const isOld = history.ageMs >= (lifetimeMs ?? OLD_KEY_MS);
  if (isChecked && key.isKept && !history.hasSucceeded)
    return finding("Evidence", "refusal", `'${name}' cannot have had no effect: ${adviceOf(key)}`);
  if (isChecked)
    return history.hasSucceeded
      ? finding("Evidence", "refusal", `its service has reported that '${name}' succeeded`)
      : finding(
          "Answer",
          "fine",
          `this records that '${name}' has had no effect, so its key is sent again${hasLookup ? " unless its lookup finds the call" : ""}`,
        );
  if (history.output !== undefined && (hasLookup || (isOld && lifetimeMs !== undefined)))
    return finding(
      "Lookup",
      "fine",
      `'${name}' has succeeded before, so its stored result is used`,
    );
  const isTrusted = history.hasReference && !history.hasSucceeded;
  if (hasLookup && !needsAnswer(key) && (isTrusted || !isOld))
    return finding("Lookup", "fine", `'${name}' is sent only if its lookup finds nothing`);
  if (!isOld) return undefined;
  if (lifetimeMs === undefined)
    return finding(
      "Old key",
      "warning",
      `the idempotency key of '${name}' is more than 24 hours old, and may have taken effect: a provider that has forgotten the key applies the call twice, so check the provider first`,
    );
  const expired = `the idempotency key of '${name}' has expired, and may have taken effect`;
  if (by === "call" && (needsAnswer(key) || !hasLookup))
    return finding("Old key", "refusal", `${expired}: ${adviceOf(key)}`);
  const unless = hasLookup
    ? ", before its lookup was declared: unless the lookup finds the call, "
    : ": ";
  const end =
    by === "retry"
      ? "it stops with an unknown outcome"
      : "it is not sent, and the saga stops there for your answer";
  return finding("Old key", "warning", expired + unless + end);
}

function adviceOf({ history, isKept }: RepeatedKey): string {
  if (history.hasSucceeded)
    return "its service has reported a success, so skip the call with its result";
  return isKept
    ? "an operator has answered that it took effect, so skip the call with its result"
    : "check its provider. If it has no record of the key, repeat this with the answer no-effect. Otherwise the diagnosis shows how to go on without the call";
}
