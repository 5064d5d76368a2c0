import { answerOfResolution, type LedgerEntry } from "../../ports/ledger-entry.ts";
import type { PastLetter } from "../../ports/records.ts";
import type { RecordedAnswer } from "../../ports/saga-snapshot.ts";
import type { SagaFailure } from "../../sagas/saga-types.ts";

/** The combined outcome of all attempts to perform a step under one key, or to compensate it. */
export interface Attempts extends Pick<LedgerEntry, "attempts" | "error" | "source" | "pending"> {
  readonly outcome: "succeeded" | "skipped" | "refused" | "assumed" | "unknown";
  readonly isPending?: boolean;
  readonly isUnsent?: true;
  /** Set while the call waits for a retry, if all its attempts so far failed to connect. */
  readonly isUnconnected?: true;
}

/** Everything that is stored about one key, in the same form for calls, items, requests and waits. */
export interface Evidence extends Pick<LedgerEntry, "item" | "key" | "isMissed"> {
  readonly step: Attempts;
  readonly compensation?: Attempts;
  /** The dead letter of the key's unknown outcome. */
  readonly letter?: PastLetter;
  /** The open dead letter of a call or compensation that has stopped retrying. */
  readonly blocker?: PastLetter;
  /** Whether the saga received a result for this key in time. */
  readonly hasServiceResult: boolean;
  /** Whether the service has reported the step's success, in time or late. */
  readonly isConfirmed: boolean;
  /** Whether the key's latest run got a result for it, even from an operator, or has a failed compensating call for it. */
  readonly isOwnedByRun?: boolean;
  /** Whether a compensation that an operator had skipped has succeeded after all. */
  readonly isUndoneLate?: boolean;
  /** Whether compensations under two keys have succeeded, at least one of them late. */
  readonly isUndoneTwice?: boolean;
  readonly isCurrent: boolean;
  /** The operator's latest answer. */
  readonly answer?: GivenAnswer | undefined;
  /** Whether the saga has called the step with this key since `answer`. `compensation` then covers only that time. */
  readonly isReused?: boolean;
}

/** An answer, and the action that gave it. */
export type GivenAnswer = RecordedAnswer & {
  readonly declared: NonNullable<LedgerEntry["declared"]>;
};

export type Verdict = Pick<LedgerEntry, "state" | "declared" | "answer">;

/** The answer of a key's dead letter or of its skipped compensation, whichever is later. */
export function latestAnswer(
  letter: PastLetter | undefined,
  ofSkip: RecordedAnswer | undefined,
): GivenAnswer | undefined {
  const revision = letter?.revision ?? 0;
  const answer = answerOfResolution(letter?.resolution);
  if (ofSkip === undefined || ofSkip.revision <= revision)
    return answer && { answer, revision, declared: "resolved" };
  // A dead letter's revision is that of its occurrence, so it can be answered after a skip that has a later one.
  const isAnsweredSince = answer && answer !== ofSkip.replaces && !ofSkip.isCompensated;
  return isAnsweredSince
    ? { answer, revision: ofSkip.revision, declared: "resolved" }
    : { ...ofSkip, declared: ofSkip.isStepSkipped ? "applied" : "undone" };
}

/** The only place that decides the state of a ledger entry. */
export function verdictOf(evidence: Evidence): Verdict {
  const { step, compensation, letter, hasServiceResult, answer } = evidence;
  // An open dead letter outranks a successful compensation, because an attempt may have landed after it.
  if (letter?.resolution === null) return { state: "unknown" };
  if (letter?.resolution === "compensated") return { state: "undone" };
  const isFoundRefused = step.outcome === "refused" && step.source === "lookup";
  if (answer !== undefined && !isFoundRefused) return verdictOfAnswer(evidence, answer);
  // A restart repeats the key, and the service's answer then replaces the operator's resolution.
  const isRepeated = compensation === undefined && (hasServiceResult || step.isPending);
  if (letter !== undefined && !isRepeated && step.outcome !== "refused")
    return { state: "declared", declared: "resolved" };
  if (compensation?.outcome === "succeeded") return { state: "undone" };
  if (step.outcome === "refused") return { state: "refused" };
  if (compensation?.outcome === "skipped") return { state: "declared", declared: "undone" };
  if (step.outcome === "assumed") return { state: "assumed" };
  if (step.outcome === "unknown" || mayHaveUndone(compensation)) return { state: "unknown" };
  return step.outcome === "skipped"
    ? { state: "declared", declared: "applied" }
    : { state: "applied" };
}

/** Whether a compensation with an unknown outcome may have reached its provider, and so may have undone the step. */
function mayHaveUndone(compensation: Attempts | undefined): boolean {
  return (
    compensation?.outcome === "unknown" && !compensation.isUnsent && !compensation.isUnconnected
  );
}

/** What a service has reported overrides the answer. */
function verdictOfAnswer(
  {
    step,
    compensation,
    hasServiceResult,
    isConfirmed,
    isOwnedByRun,
    isUndoneLate,
    isReused,
  }: Evidence,
  { answer, declared, isCompensated }: GivenAnswer,
): Verdict {
  if (isReused) {
    if (compensation?.outcome === "succeeded") return { state: "undone" };
    if (compensation?.outcome === "skipped") return { state: "declared", declared: "undone" };
    if (mayHaveUndone(compensation) || isUndoneLate) return { state: "unknown" };
    if (hasServiceResult) return { state: "applied" };
    if (step.isPending || compensation?.outcome === "unknown") return { state: "unknown" };
    // The operator kept the effect of an earlier run, which does not settle this run's compensation.
    if (isOwnedByRun && answer === "kept")
      return isConfirmed ? { state: "applied" } : { state: "declared", declared: "applied" };
  }
  const wasUndone = answer === "no-effect" && compensation?.outcome === "succeeded";
  if (isCompensated || wasUndone || isUndoneLate) return { state: "undone" };
  if (answer === "no-effect" && isConfirmed) return { state: "applied" };
  return { state: "declared", declared, answer };
}

/** A failure from a saga's context, as an entry's error. */
export function errorOfFailure(failure: SagaFailure | undefined): LedgerEntry["error"] {
  return (
    failure && { name: String(failure.type), message: String(failure.message), code: failure.code }
  );
}
