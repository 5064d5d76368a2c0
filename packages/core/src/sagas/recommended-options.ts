import type { SagaOptions } from "./builder-types.ts";
import { RetryPolicy } from "./retry-policy.ts";
import { groupSrcOf } from "./saga-names.ts";
import type { SagaStage } from "./saga-stage.ts";

/**
 * Safer options for `sagaBuilder`: pass them, or spread them before your own. For a new saga, use `defineSaga`, which
 * also survives an outage.
 *
 * A bug pauses the saga, and child sagas cannot assume that an unfamiliar error had no effect. A call gets 5 attempts within about 8
 * seconds, and a compensation 10 within about 3 minutes. Your own `defaults` replace these retries, unless you spread
 * `recommendedOptions.defaults` into them.
 */
export const recommendedOptions: {
  readonly unrecognizedErrors: "unknown";
  readonly pauseOn: "programming-error";
  readonly defaults: { readonly retry: RetryPolicy; readonly compensateRetry: RetryPolicy };
} = Object.freeze({
  unrecognizedErrors: "unknown",
  pauseOn: "programming-error",
  defaults: Object.freeze({
    retry: new RetryPolicy({ maxAttempts: 5, baseMs: 500 }),
    compensateRetry: new RetryPolicy({ maxAttempts: 10, baseMs: 1_000 }),
  }),
} satisfies SagaOptions);

/** A warning if a saga's own `defaults` have replaced the recommended retries, and have left a call with one attempt. */
export function describeDroppedRetries(
  saga: string,
  { unrecognizedErrors, pauseOn, defaults }: SagaOptions<unknown>,
  stages: readonly SagaStage[],
): readonly string[] {
  const isRecommended =
    unrecognizedErrors === recommendedOptions.unrecognizedErrors &&
    pauseOn === recommendedOptions.pauseOn;
  if (!isRecommended || defaults === undefined) return [];
  const calls = stages.flatMap(({ steps }) => steps).filter(({ child }) => child === undefined);
  // The policies of a `forEach` belong to its items, and are not those of its step.
  const plain = calls.filter(({ name, invoke }) => invoke !== groupSrcOf(name));
  const hasItems = plain.length < calls.length;
  const dropped = [
    !defaults.retry && (hasItems || plain.some(({ retry }) => !retry)) && "retry",
    !defaults.compensateRetry &&
      calls.some(({ compensate, compensateRetry }) => compensate && !compensateRetry) &&
      "compensateRetry",
  ].filter(Boolean);
  return dropped.length === 0
    ? []
    : [
        `the defaults of saga '${saga}' replace those of recommendedOptions and lack ${dropped.join(" and ")}, so a call without its own gets one attempt; use defineSaga, or spread recommendedOptions.defaults into them`,
      ];
}
