// What a repair says about the idempotency keys that it repeats.

import { TIME_UNITS } from "../../kernel/time-units.ts";
import { needsAnswer, predictKey } from "../../ledger/key-decision.ts";
import type { KeyHistory } from "../../ledger/key-history.ts";
import type { KeyFacts } from "../../projects/declared-keys.ts";
import { type Finding, finding } from "../findings.ts";

/** A key that a repair sends again. */
export interface RepeatedKey {
  /** The call's name for display. The items of a `forEach` share one. */
  readonly name: string;
  readonly history: KeyHistory;
  readonly policy: KeyFacts;
}

/** How a key is repeated. */
export interface Repeat {
  /** `call`: at once. `restart`: when a new run reaches the step. `retry`: by an attempt that was due anyway. */
  readonly by: "call" | "restart" | "retry";
  /** Whether the operator has answered that the call had no effect. */
  readonly isChecked?: boolean | undefined;
  /** A job's answer does not cover a key that is past a lifetime which its author has declared. */
  readonly isOfJob?: boolean | undefined;
}

/** When each call's oldest key was first sent, and what its age means. Keys that were turned away need neither, and pending ones are not sent. */
export function keyFindings(keys: readonly RepeatedKey[], repeat: Repeat): readonly Finding[] {
  const open = keys
    .filter(({ history }) => history.mayHaveTakenEffect || history.isRefused)
    .toSorted((one, other) => other.history.ageMs - one.history.ageMs);
  const sent = open.filter(
    ({ history, policy }) => predictKey(history, policy).decision !== "wait",
  );
  const oldest = sent.filter((key) => sent.find(({ name }) => name === key.name) === key);
  // The answer for a `forEach` is about the items that have reported no success.
  const isForOthers = open.some(({ history }) => !history.hasSucceeded);
  const verdicts = open.flatMap(
    (key) =>
      verdictOf(key, isForOthers && key.history.hasSucceeded ? { by: repeat.by } : repeat) ?? [],
  );
  return [...oldest.map(ageFinding), ...new Map(verdicts.map((one) => [one.detail, one])).values()];
}

/** A finding of its own, so that a job can group the warnings of many sagas. */
function ageFinding({ name, history: { ageMs, firstSentAtMs } }: RepeatedKey): Finding {
  const [unit, unitMs] = TIME_UNITS.find(([, length]) => ageMs >= 2 * length) ?? ["second", 1_000];
  const count = Math.floor(ageMs / unitMs);
  const at = new Date(firstSentAtMs).toISOString().replace(/\.\d+Z$/, "Z");
  const detail = `'${name}' repeats an idempotency key that was first sent ${count} ${unit}${count === 1 ? "" : "s"} ago, at ${at}`;
  return finding("Key age", "fine", detail);
}

function verdictOf(key: RepeatedKey, { by, isChecked, isOfJob }: Repeat): Finding | undefined {
  const { name, history, policy } = key;
  const { asks, decision } = predictKey(history, policy);
  if (decision === "stop-refused")
    return finding(
      "Lookup",
      "warning",
      `a lookup has found that the provider refused '${name}' for good, so its key is not sent again and the call fails: do it by hand if it is still needed, and skip the call`,
    );
  const expired = `the idempotency key of '${name}' has expired, and may have taken effect`;
  if (isChecked && isOfJob && policy.lifetimeMs !== undefined && decision === "stop-expired")
    return finding("Old key", "refusal", `${expired}: ${adviceOf(history)}`);
  if (isChecked) return checkFinding(key);
  if (decision === "wait")
    return finding(
      "Lookup",
      "fine",
      `the provider has accepted '${name}', so it is not sent again: its lookup is asked until it decides`,
    );
  if (decision === "use-result")
    return finding(
      "Lookup",
      "fine",
      `'${name}' has succeeded before, so its stored result is used`,
    );
  if (decision === "send")
    return asks
      ? finding("Lookup", "fine", `'${name}' is sent only if its lookup finds nothing`)
      : undefined;
  if (by === "call" && (needsAnswer(history, policy) || !asks))
    return finding("Old key", "refusal", `${expired}: ${adviceOf(history)}`);
  const when = history.hasReference ? "" : ", before its lookup was declared or on code without it";
  const unless = asks ? `${when}: unless the lookup finds the call, ` : ": ";
  const end =
    by === "retry"
      ? "it stops with an unknown outcome"
      : "it is not sent, and the saga stops there for your answer";
  return finding("Old key", "warning", expired + unless + end);
}

/** The operator's answer that the call had no effect. */
function checkFinding({ name, history, policy }: RepeatedKey): Finding {
  if (history.hasSucceeded)
    return finding("Evidence", "refusal", `its service has reported that '${name}' succeeded`);
  if (history.isKept)
    return finding(
      "Evidence",
      "refusal",
      `'${name}' cannot have had no effect: ${adviceOf(history)}`,
    );
  const detail = `this records that '${name}' has had no effect, so its key is sent again${policy.hasLookup ? " unless its lookup finds the call" : ""}`;
  return finding("Answer", "fine", detail);
}

function adviceOf({ hasSucceeded, isKept }: KeyHistory): string {
  if (hasSucceeded) return "its service has reported a success, so skip the call with its result";
  return isKept
    ? "an operator has answered that it took effect, so skip the call with its result"
    : "check its provider. If it has no record of the key, repeat this with the answer no-effect. Otherwise the diagnosis shows how to go on without the call";
}
