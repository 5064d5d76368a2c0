import { idempotencyKeyOf } from "../dispatcher/planning/idempotency-key.ts";
import { positionOf } from "../dispatcher/planning/instance-letter.ts";
import type { PlanEnvironment } from "../dispatcher/planning/plan-environment.ts";
import { isKept, stepCallsOf } from "../dispatcher/planning/saga-calls.ts";
import { unknownOutcomeLetter } from "../dispatcher/planning/unknown-outcome-letter.ts";
import type { JsonObject } from "../kernel/json.ts";
import type { LaneStore } from "../ports/engine-store.ts";
import type { EffectRecord } from "../ports/records.ts";
import { settleOnly } from "../ports/step-commit.ts";
import { sagaOutlineOf } from "../sagas/saga-outline.ts";
import { versionOf } from "./find-service.ts";

export interface LateSuccessDependencies {
  readonly env: PlanEnvironment;
  readonly lanes: Pick<LaneStore, "load" | "commit">;
}

/**
 * A call succeeded after its saga had abandoned it: say so in its dead letter. That opens the dead letter again if the compensation
 * has run already, because it may have run before the call took effect. A saga that still retries the step with the same
 * idempotency key needs none, since it reports the call itself if it gives up.
 */
export async function reportLateSuccess(
  { env, lanes }: LateSuccessDependencies,
  effect: EffectRecord,
): Promise<void> {
  const lookup = versionOf(env.machines, effect);
  if (lookup.kind === "missing" || effect.kind === "action") return;
  const step = sagaOutlineOf(lookup.runtime.compiled)?.steps.get(effect.ref);
  if (step?.compensation === undefined) return;
  const instance = (await lanes.load([effect], [])).instance(effect);
  if (instance === undefined) return;
  const { machineId, subject, status, snapshot } = instance;
  const isTerminated = status === "cancelled" && (snapshot as JsonObject).status === "active";
  const latest = stepCallsOf(snapshot)?.[step.name]?.revision ?? effect.revision;
  const isLatest =
    idempotencyKeyOf(machineId, subject, step.name, latest) === effect.idempotencyKey;
  if (isTerminated || (isLatest && isKept(step, instance))) return;
  const message = `step '${step.name}' succeeded after the saga had given up on it, and has not been compensated since`;
  const error = { name: "LateSuccess", message };
  const call = { step, revision: isLatest ? latest : effect.revision, error };
  const position = positionOf(instance);
  const letter = unknownOutcomeLetter(env, lookup.runtime, position, call, effect.causeEventId);
  await lanes.commit([settleOnly(instance, [], { deadLetters: [letter] })]);
}
