import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import { requestOfLetter } from "../../dispatcher/planning/request-letter.ts";
import type { StepRecords } from "./call-evidence.ts";
import { type Attempts, type Evidence, errorOfFailure } from "./evidence.ts";

/** The evidence for each request id of a step. A request has no stored call: only the snapshot and dead letters record it. */
export function requestEvidence(name: string, records: StepRecords): readonly Evidence[] {
  const letters = records.letters.flatMap((letter) => {
    const request = requestOfLetter(letter);
    return request?.step === name ? { ...letter, ...request } : [];
  });
  const currentId = records.progress.call?.requestId;
  const isRequest = records.step?.kind === "request";
  const ids = [
    ...letters.map(({ ofStep }) => ofStep),
    ...(isRequest ? records.progress.reusedKeys : []),
  ];
  const earlier = new Set(ids.filter((id) => id !== currentId));
  const isSent = isRequest && records.isReached;
  // The outcome of a reused id is not stored, but a restart refuses a compensable step that may be in effect.
  const ofEarlier = records.step?.compensation === undefined ? "unknown" : "assumed";
  return [...earlier, ...(isSent || currentId !== undefined ? [currentId] : [])].map((key) => {
    const own = letters.filter(({ ofStep }) => ofStep === key);
    const letter =
      own.find(({ resolution }) => resolution === null) ??
      own.find(({ undo }) => undo === "undo-late") ??
      own[0];
    const isCurrent = key === currentId;
    const step: Attempts = isCurrent ? commandOf(records) : { outcome: ofEarlier, attempts: 1 };
    const isAnswered = step.outcome === "succeeded";
    // With a dead letter, the command once went unanswered. Only a failure reply that resolved it clears that doubt.
    const isRefusedLate = letter?.resolution === "failure reply";
    const outcome = isRefusedLate ? "refused" : "unknown";
    return {
      key,
      step: letter === undefined || isAnswered ? step : { ...step, outcome },
      compensation: isCurrent ? compensationOf(records) : undefined,
      letter,
      isAnswered,
      isCurrent,
    };
  });
}

function commandOf({ progress, isActive }: StepRecords): Attempts {
  const { result, failure, isAtStep, call } = progress;
  const isDeclared = call?.reply === "operator";
  if (result !== undefined) return { outcome: isDeclared ? "skipped" : "succeeded", attempts: 1 };
  const isRefused = call?.reply === "failure" || failure?.reason === "rejected";
  return {
    outcome: isDeclared ? "assumed" : isRefused ? "refused" : "unknown",
    attempts: 1,
    error: errorOfFailure(failure),
    isPending: isActive && isAtStep,
  };
}

function compensationOf({ progress, isActive, letters }: StepRecords): Attempts | undefined {
  const { hasPassedCompensation, isAtCompensation, compensationFailure: failure } = progress;
  const isConfirmedLate =
    failure !== undefined && letters.some(({ errorName }) => errorName === LATE_COMPENSATION);
  const isDeclared = progress.call?.compensationReply === "operator";
  if (hasPassedCompensation && isDeclared) return { outcome: "skipped", attempts: 1 };
  if (hasPassedCompensation || isConfirmedLate) return { outcome: "succeeded", attempts: 1 };
  if (isAtCompensation) return { outcome: "unknown", attempts: 1, isPending: isActive };
  if (failure === undefined) return undefined;
  const outcome = failure.type === "Rejected" && !isDeclared ? "refused" : "unknown";
  return { outcome, attempts: 1, error: errorOfFailure(failure) };
}
