import { handlesError, versionOf } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { itemGroupOf } from "../planner/saga/item-groups.ts";
import { keyPolicyOf } from "../planner/saga/key-policy.ts";
import { type EffectPolicy, effectPolicyOf, REQUESTS_WITH_LOOKUP } from "../ports/effect-policy.ts";
import { groupRefOf } from "../ports/item-groups.ts";
import type { EffectRecord } from "../ports/records.ts";
import { hasOneCall } from "../sagas/step-facts.ts";

/**
 * The call's retry and timeout policy, taken from its instance's version. An error that this version does not handle is
 * retried, even if a newer version handles it.
 */
export function policyOf(
  { machines }: Pick<PlanEnvironment, "machines">,
  effect: EffectRecord,
): EffectPolicy {
  const lookup = versionOf(machines, effect);
  if (lookup.kind === "missing") return effectPolicyOf({}, false);
  const { definition, saga } = lookup.runtime;
  const ref = effect.call.asks?.ref ?? effect.ref;
  const step = saga?.calls.get(groupRefOf(ref));
  // Treat replayed compensations and `forEach` items as having their errors handled, so that a replayed compensation
  // gets the same number of attempts as it has in its saga.
  const answered =
    (effect.call.replays ?? effect.call.forEach) !== undefined ||
    handlesError(lookup.runtime, effect);
  const src = itemGroupOf(lookup.runtime, effect.src)?.src ?? effect.src;
  const declared = definition.services?.[src];
  const retry = definition.logic.retries?.[src];
  const timeoutMs = definition.logic.timeouts?.[src];
  const own = step?.kind === "call" && hasOneCall(step) && definition.logic.steps?.[step.name];
  const policy = effectPolicyOf(
    { declared, retry, timeoutMs, ...own },
    answered && !step?.isAfterPivot,
  );
  if (keyPolicyOf(lookup.runtime, ref)?.lookup === undefined) return policy;
  // See `timersToSet`.
  const ofStep = step?.timer?.delayMs ?? Infinity;
  return {
    ...policy,
    timeoutMs: Math.min(policy.timeoutMs, ofStep),
    requestsMax: REQUESTS_WITH_LOOKUP,
  };
}
