import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { firstRevisionOf } from "../../ports/saga-snapshot.ts";
import { pausedRequestIdOf, requestOfLetter } from "../../ports/saga-work-keys.ts";
import type { ChartRequest } from "../../sagas/chart-requests.ts";
import { parseRequestId } from "../../sagas/request-id.ts";
import { resendField } from "../../sagas/saga-names.ts";
import type { StepRecords } from "./call-evidence.ts";
import { type Attempts, type Evidence, errorOfFailure, latestAnswer } from "./evidence.ts";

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
    ...[...records.answers.keys(), ...records.recordedKeys].filter(
      (id) => isRequest && parseRequestId(id)?.step === name,
    ),
    ...(isRequest ? records.progress.reusedKeys : []),
  ];
  const earlier = new Set(ids.filter((id) => id !== currentId));
  const isSent = isRequest && records.isReached;
  // The outcome of a reused id is not stored, but a restart refuses a compensable step that may be in effect.
  const ofEarlier = records.step?.compensation === undefined ? "unknown" : "assumed";
  return [...earlier, ...(isSent || currentId !== undefined ? [currentId] : [])].map((key) => {
    const own = letters.filter(({ ofStep }) => ofStep === key);
    const late = own.find(({ undo }) => undo === "undo-late");
    // A restart can repeat the id after its late success, and that copy's timeout then takes a later answer.
    const later = own.find(
      ({ revision, resolution }) =>
        (revision ?? 0) > (late?.revision ?? Infinity) &&
        resolution !== "failure reply" &&
        resolution !== "superseded",
    );
    const letter = own.find(({ resolution }) => resolution === null) ?? later ?? late ?? own[0];
    const recorded = key === undefined ? undefined : records.answers.get(key);
    const answer = latestAnswer(letter, recorded);
    const isCurrent = key === currentId;
    const step: Attempts = isCurrent ? commandOf(records) : { outcome: ofEarlier, attempts: 1 };
    const hasServiceResult = step.outcome === "succeeded";
    // With a dead letter, the command once went unanswered. Only a failure reply that resolved it clears that doubt.
    const isRefusedLate = letter?.resolution === "failure reply";
    const outcome = isRefusedLate ? "refused" : "unknown";
    return {
      key,
      step: letter === undefined || hasServiceResult ? step : { ...step, outcome },
      compensation: isCurrent ? compensationOf(records) : undefined,
      letter,
      answer,
      isReused:
        isCurrent && answer && (firstRevisionOf(records.progress.call) ?? 0) > answer.revision,
      blocker: records.letters.find((one) => key !== undefined && pausedRequestIdOf(one) === key),
      hasServiceResult,
      isConfirmed:
        hasServiceResult || recorded?.hasSucceeded || own.some(({ undo }) => undo === "undo-late"),
      isOwnedByRun: hasServiceResult || step.outcome === "skipped",
      isCurrent,
    };
  });
}

function commandOf({ step, context, progress, isActive }: StepRecords): Attempts {
  const attempts = countSends(step?.kind === "request" ? step.request : undefined, context);
  const { result, failure, isAtStep, call } = progress;
  const isDeclared = call?.reply === "operator";
  if (result !== undefined) return { outcome: isDeclared ? "skipped" : "succeeded", attempts };
  const isRefused = call?.reply === "failure" || failure?.reason === "rejected";
  return {
    outcome: isDeclared ? "assumed" : isRefused ? "refused" : "unknown",
    attempts,
    error: errorOfFailure(failure),
    isPending: isActive && isAtStep,
  };
}

function compensationOf({
  step,
  context,
  progress,
  isActive,
  letters,
}: StepRecords): Attempts | undefined {
  const attempts = countSends(step?.compensation?.request, context);
  const { hasPassedCompensation, isAtCompensation, compensationFailure: failure } = progress;
  const isConfirmedLate =
    failure !== undefined &&
    letters.some(({ source, errorName }) => source === "state" && errorName === LATE_COMPENSATION);
  const isDeclared = progress.call?.compensationReply === "operator";
  if (hasPassedCompensation && isDeclared) return { outcome: "skipped", attempts };
  if (hasPassedCompensation || isConfirmedLate) return { outcome: "succeeded", attempts };
  if (isAtCompensation) return { outcome: "unknown", attempts, isPending: isActive };
  if (failure === undefined) return undefined;
  const outcome = failure.type === "Rejected" && !isDeclared ? "refused" : "unknown";
  return { outcome, attempts, error: errorOfFailure(failure) };
}

/** The replay of a paused request resets this count. */
function countSends(request: ChartRequest | undefined, context: JsonObject): number {
  const resends = request && context[resendField(request)];
  return typeof resends === "number" ? resends + 1 : 1;
}
