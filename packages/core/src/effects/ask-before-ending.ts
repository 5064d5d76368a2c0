// A stopped call that may have taken effect is not sent again. It stays pending, and runs only its lookup until that decides.

import { LookupRefusedError } from "../planner/errors.ts";
import { type MachineCatalog, versionOf } from "../planner/machines/machine-runtime.ts";
import { stepOfItem } from "../planner/saga/item-groups.ts";
import { keyPolicyOf } from "../planner/saga/key-policy.ts";
import { leavesNoDoubt, unconfirmedOf } from "../planner/saga/unknown-outcome-letter.ts";
import { type EffectPolicy, effectBackoffMs } from "../ports/effect-policy.ts";
import { isEnding } from "../ports/ending-calls.ts";
import { CALL_INTERRUPTED } from "../ports/errors.ts";
import { groupRefOf } from "../ports/item-groups.ts";
import type { EffectRecord } from "../ports/records.ts";
import { callLabel } from "../sagas/call-labels.ts";
import { policyOf } from "./call-policy.ts";
import { LookupUnsettledError } from "./errors.ts";
import { gateOfCall } from "./gates/gate-of-call.ts";

const RECHECK_MIN_MS = 60_000;

/**
 * Whether a call would wait for its lookup if its saga stopped it: it waits out outages, and would otherwise end with an
 * unknown outcome. Pending calls, replays and interrupted first attempts are settled by their own rules.
 */
export function asksBeforeEnding(machines: MachineCatalog, effect: EffectRecord): boolean {
  const { kind, ref, pending, commandId } = effect;
  const errors = effect.errors.slice(
    0,
    1 + effect.errors.findLastIndex(({ code }) => code !== CALL_INTERRUPTED.code),
  );
  if (errors.length === 0 || kind !== "invoke" || pending || commandId || isEnding(effect))
    return false;
  const version = versionOf(machines, effect);
  if (version.kind === "missing") return false;
  const { runtime } = version;
  const step = runtime.saga?.calls.get(groupRefOf(ref));
  return (
    step !== undefined &&
    keyPolicyOf(runtime, ref)?.lookup !== undefined &&
    !leavesNoDoubt(stepOfItem(runtime, ref) ?? step, unconfirmedOf(effect, errors)) &&
    gateOfCall(machines, effect, policyOf({ machines }, effect))?.waitsOutOutage === true
  );
}

/** The rest of the delay after a stopped call's last error. The store does not keep it, because it makes withdrawn calls due at once. */
export function backoffLeftMs(
  policy: EffectPolicy,
  { errors }: EffectRecord,
  nowMs: number,
): number {
  const last = errors.at(-1);
  if (last === undefined) return 0;
  const backoffMs = effectBackoffMs(policy, last.attempt, () => 0.5);
  return Math.ceil(Date.parse(last.at) + Math.max(last.retryAfterMs ?? 0, backoffMs) - nowMs);
}

/**
 * The error of a stopped call whose lookup has found nothing. It asks again at doubling intervals, and counts as refused once
 * `lagMs` have passed since the first such lookup, which followed all of its requests.
 */
export function errorAfterNothing(
  { src, errors }: EffectRecord,
  askedAtMs: number,
  lagMs: number,
): Error {
  const first = errors.find(({ code }) => code === "LOOKUP_UNSETTLED");
  const waitedMs = first ? askedAtMs - Date.parse(first.at) : 0;
  const leftMs = lagMs - waitedMs;
  if (leftMs <= 0)
    return new LookupRefusedError(
      src,
      `the lookup of '${callLabel(src)}' found nothing for a whole key lifetime`,
    );
  const delayMs = Math.min(Math.max(waitedMs, RECHECK_MIN_MS), leftMs);
  return new LookupUnsettledError(src, new Date(askedAtMs + leftMs), delayMs);
}
