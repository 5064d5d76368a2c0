import { idempotencyKeyOf } from "../dispatcher/planning/idempotency-key.ts";
import { positionOf } from "../dispatcher/planning/instance-letter.ts";
import { abandonedItemLetter, isItem } from "../dispatcher/planning/item-groups.ts";
import type { PlanEnvironment } from "../dispatcher/planning/plan-environment.ts";
import { attemptsOf, isKept, stepCallsOf } from "../dispatcher/planning/saga-calls.ts";
import { unknownOutcomeLetter } from "../dispatcher/planning/unknown-outcome-letter.ts";
import type { JsonObject } from "../kernel/json.ts";
import type { EffectStore, LaneStore } from "../ports/engine-store.ts";
import { groupRefOf } from "../ports/item-groups.ts";
import type { EffectRecord } from "../ports/records.ts";
import { settleOnly } from "../ports/step-commit.ts";
import { versionOf } from "./find-service.ts";

export interface LateSuccessDependencies {
  readonly env: PlanEnvironment;
  readonly lanes: Pick<LaneStore, "load" | "commit">;
  readonly store: Pick<EffectStore, "findGroupProgress">;
}

/**
 * Record in a call's dead letter that it succeeded after its saga had abandoned it. This reopens the dead letter if the
 * compensation has already run, because it may have run before the call took effect. A saga that is still retrying the
 * step with the same idempotency key needs no dead letter, since it reports the call itself if it stops retrying.
 */
export async function reportLateSuccess(
  { env, lanes, store }: LateSuccessDependencies,
  effect: EffectRecord,
): Promise<void> {
  const lookup = versionOf(env.machines, effect);
  if (lookup.kind === "missing" || effect.kind === "action") return;
  const step = lookup.runtime.saga?.calls.get(groupRefOf(effect.ref));
  if (step?.compensation === undefined) return;
  const instance = (await lanes.load([effect], [])).instance(effect);
  if (instance === undefined) return;
  const { machineId, subject, status, snapshot } = instance;
  const isTerminated = status === "cancelled" && (snapshot as JsonObject).status === "active";
  const message = `step '${effect.ref}' succeeded after the saga had stopped waiting for it, and has not been compensated since`;
  const error = { name: "LateSuccess", message };
  if (isItem(effect)) {
    const own = await store.findGroupProgress?.(effect.id);
    if (isTerminated || (own?.status !== "failed" && own?.status !== "cancelled")) return;
    const deadLetters = [abandonedItemLetter(env, lookup.runtime, effect, error)];
    await lanes.commit([settleOnly(instance, [], { deadLetters })]);
    return;
  }
  const latest = stepCallsOf(snapshot)?.[step.name]?.revision ?? effect.revision;
  const isLatest =
    idempotencyKeyOf(machineId, subject, step.name, latest) === effect.idempotencyKey;
  if (isTerminated || (isLatest && isKept(step, instance))) return;
  const attempts = isLatest
    ? attemptsOf(lookup.runtime, step, instance, effect.attempts)
    : effect.attempts;
  const call = { step, revision: isLatest ? latest : effect.revision, attempts, error };
  const position = positionOf(instance);
  const letter = unknownOutcomeLetter(env, lookup.runtime, position, call, effect.causeEventId);
  await lanes.commit([settleOnly(instance, [], { deadLetters: [letter] })]);
}
