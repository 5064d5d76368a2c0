import type { EffectOutcome } from "../dispatcher/batches/work.ts";
import { hasReturned } from "../dispatcher/errors.ts";
import { effectError } from "../dispatcher/planning/plan-effect-result.ts";
import type { JsonObject } from "../kernel/json.ts";
import type { Logger } from "../kernel/logger.ts";
import type { EffectStore } from "../ports/engine-store.ts";
import type { EffectRecord } from "../ports/records.ts";
import { type LateSuccessDependencies, reportLateSuccess } from "./report-late-success.ts";
import { whenAvailable } from "./when-available.ts";

const NOBODY_STOPS = new AbortController().signal;

export interface LateResultDependencies extends LateSuccessDependencies {
  readonly store: Pick<EffectStore, "recordLateResult" | "recordLateAnswer" | "findGroupProgress">;
  readonly logger: Logger;
}

/** The state was left while the service ran: what came of it is kept on the row and moves nothing. */
export async function recordLate(
  deps: LateResultDependencies,
  effect: EffectRecord,
  outcome: EffectOutcome,
): Promise<void> {
  const late = lateOf(deps, effect, outcome);
  await whenAvailable(NOBODY_STOPS, () => deps.store.recordLateResult(effect.id, late));
  if (hasReturned(outcome))
    await whenAvailable(NOBODY_STOPS, () => reportLateSuccess(deps, effect));
}

function lateOf(
  { env }: LateResultDependencies,
  effect: EffectRecord,
  outcome: EffectOutcome,
): JsonObject {
  const at = env.clock.now().toISOString();
  if (outcome.kind === "answered") return { at, output: outcome.output };
  const { name, message } = effectError(env, effect, outcome.error);
  return {
    at,
    error: `${name}: ${message}`,
    ...(hasReturned(outcome) ? { hasReturned: true } : {}),
  };
}

/** The same, for who does not wait: a failure is logged. */
export function noteLate(
  deps: LateResultDependencies,
  effect: EffectRecord,
  outcome: EffectOutcome,
): void {
  recordLate(deps, effect, outcome).catch((error) => warn(deps, effect, error));
}

/**
 * A try answered after its time limit: that is kept, with the number of the try, though the call may wait for its next try or be
 * in it. It does not stand for the answer: the next try can be answered as well, and the instance is told once.
 */
export function noteLateAnswer(
  deps: LateResultDependencies,
  effect: EffectRecord,
  outcome: EffectOutcome,
): void {
  const answer = { ...lateOf(deps, effect, outcome), attempt: effect.attempts };
  whenAvailable(NOBODY_STOPS, () => deps.store.recordLateAnswer(effect.id, answer))
    .then(() => whenAvailable(NOBODY_STOPS, () => reportLateSuccess(deps, effect)))
    .catch((error) => warn(deps, effect, error));
}

function warn({ logger }: LateResultDependencies, { id }: EffectRecord, error: unknown): void {
  logger.warn("late result not recorded", { effectId: id, error });
}
