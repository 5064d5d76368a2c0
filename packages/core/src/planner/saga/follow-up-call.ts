// An accepted key is followed until its provider decides, whatever ended its call.

import type { EffectRecord } from "../../ports/records.ts";
import type { EffectWrite } from "../../ports/step-commit.ts";
import { PendingExpiredError } from "../errors.ts";
import { versionOf } from "../machines/machine-runtime.ts";
import type { Plan } from "../plan.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import type { EffectResultWork } from "../work/effect-result-work.ts";
import { keyPolicyOf } from "./key-policy.ts";
import { lookupCallOf } from "./lookup-call.ts";

/**
 * The lookup that follows an accepted call; undefined if the call's code does not allow it to be pending.
 *
 * @param errorCount - how many of the call's errors precede what the lookup finds
 */
export function followUpOf(
  env: PlanEnvironment,
  accepted: EffectRecord,
  errorCount: number,
): EffectWrite | undefined {
  const version = versionOf(env.machines, accepted);
  if (version.kind === "missing" || !keyPolicyOf(version.runtime, accepted.ref)?.pending)
    return undefined;
  const { id: effectId, kind, attempts, call } = accepted;
  const followUp = { kind, stepIdempotencyKey: call.stepIdempotencyKey, replays: call.replays };
  const asks = { effectId, attempts, errorCount, occurrences: 0, isPaused: false, followUp };
  return lookupCallOf(version.runtime, accepted, env.newId(), asks);
}

/** Add a follow-up to the commit that ends a call at its deadline. */
export function followExpired(
  env: PlanEnvironment,
  { effect, outcome }: Pick<EffectResultWork, "effect" | "outcome">,
  plan: Plan,
): Plan {
  const { commit } = plan;
  const isExpired = outcome.kind === "failed" && outcome.error instanceof PendingExpiredError;
  const followUp = commit && isExpired && followUpOf(env, effect, effect.errors.length + 1);
  return followUp
    ? { ...plan, commit: { ...commit, effects: [...commit.effects, followUp] } }
    : plan;
}
