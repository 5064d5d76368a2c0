// When the sagas that are compensated at a step are an outage, and not business.

/** How many sagas are judged, and how many of them must have failed. Twenty declined cards in a row happen. */
export const SAMPLE_SIZE = 50;
const REFUSED_MIN = 45;
/** How many errors in a row make an outage: at any pace, or spread over `lastingMs`. */
export const ERRORS_MIN = { brief: 10, lasting: 5, lastingMs: 5 * 60_000 };
const PASSED_MIN = 5;

/** How one saga left a step. `error`: the provider did not answer, or not conclusively. A wait's timeout counts as `refused`. */
export interface StepOutcome {
  readonly outcome: "passed" | "refused" | "error";
  readonly startedAt: Date;
}

/** @param outcomes - newest first */
export function isDown(outcomes: readonly StepOutcome[]): boolean {
  const end = outcomes.findIndex(({ outcome }) => outcome !== "error");
  const errors = end < 0 ? outcomes : outcomes.slice(0, end);
  const spanMs = Number(errors[0]?.startedAt) - Number(errors.at(-1)?.startedAt);
  return (
    errors.length >= ERRORS_MIN.brief ||
    (errors.length >= ERRORS_MIN.lasting && spanMs >= ERRORS_MIN.lastingMs)
  );
}

/** @param outcomes - newest first */
export function failsNearlyAll(outcomes: readonly StepOutcome[]): boolean {
  const sample = outcomes.slice(0, SAMPLE_SIZE);
  return sample.filter(({ outcome }) => outcome !== "passed").length >= REFUSED_MIN;
}

export function passesMost(outcomes: readonly StepOutcome[]): boolean {
  const passed = outcomes.filter(({ outcome }) => outcome === "passed").length;
  return passed >= PASSED_MIN && 2 * passed >= outcomes.length;
}
