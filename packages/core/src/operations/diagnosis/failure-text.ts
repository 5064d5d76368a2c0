import type { FailureFacts } from "./subject-facts.ts";

/** How a saga failed, as a clause to follow its name: `failed at step charge (card answered 503)`. */
export function failureClause(failure: FailureFacts): string {
  const { step, error, isCancelled, failedCompensation } = failure;
  const withoutStep = isCancelled ? "was cancelled" : "failed";
  const failed = step === undefined ? withoutStep : `failed at step ${step} (${error})`;
  if (failedCompensation === undefined) return failed;
  return `${failed}, and the compensation of ${failedCompensation.step} failed (${failedCompensation.error})`;
}

/** What a cancelled saga left in place, as sentences to append; empty if it left nothing. */
export function remainderText(cancellation: FailureFacts | undefined): string {
  if (cancellation === undefined) return "";
  const { outstanding, irreversible, unknown, resolved } = cancellation;
  const isClean = [outstanding, irreversible, unknown, resolved].every((one) => one.length === 0);
  return isClean ? "" : ` ${compensationText(cancellation)}`;
}

/** What a failed saga did and did not undo, as sentences. */
export function compensationText(failure: FailureFacts): string {
  const { compensated, outstanding, irreversible, unknown, resolved } = failure;
  const left = [...outstanding, ...irreversible.map((step) => `${step} (has no compensation)`)];
  const sentences = [
    ...(compensated.length === 0 ? [] : [`Compensated: ${compensated.join(", ")}.`]),
    ...(left.length === 0 ? [] : [`Not compensated: ${left.join(", ")}.`]),
    ...(unknown.length === 0
      ? []
      : [`May have taken effect, and not compensated: ${unknown.join(", ")}.`]),
    ...(resolved.length === 0
      ? []
      : [
          `Unknown outcome resolved by an operator, without running the compensation: ${resolved.join(", ")}.`,
        ]),
  ];
  if (sentences.length === 0) return "No step needed compensation.";
  return sentences.join(" ");
}
