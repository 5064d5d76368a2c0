import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { PastLetter } from "../../ports/records.ts";
import type { SagaFailure } from "../../sagas/saga-types.ts";

/** The combined outcome of all attempts to perform a step under one key, or to compensate it. */
export interface Attempts extends Pick<LedgerEntry, "attempts" | "error"> {
  readonly outcome: "succeeded" | "skipped" | "refused" | "assumed" | "unknown";
  readonly isPending?: boolean;
}

/** Everything that is stored about one key, in the same form for calls, items, requests and waits. */
export interface Evidence extends Pick<LedgerEntry, "item" | "key"> {
  readonly step: Attempts;
  readonly compensation?: Attempts;
  /** The dead letter of the key's unknown outcome. */
  readonly letter?: PastLetter;
  /** The open dead letter of a call or compensation that has stopped retrying. */
  readonly blocker?: PastLetter;
  /** Whether the saga received a result for this key in time. */
  readonly isAnswered: boolean;
  readonly isCurrent: boolean;
}

type Verdict = Pick<LedgerEntry, "state" | "declared">;

/** The only place that decides the state of a ledger entry. */
export function verdictOf({ step, compensation, letter, isAnswered }: Evidence): Verdict {
  // An open dead letter outranks a successful compensation, because an attempt may have landed after it.
  if (letter?.resolution === null) return { state: "unknown" };
  if (letter?.resolution === "compensated") return { state: "undone" };
  // A restart repeats the key, and the service's answer then replaces the operator's resolution.
  const isRepeated = compensation === undefined && (isAnswered || step.isPending);
  if (letter !== undefined && !isRepeated && step.outcome !== "refused")
    return { state: "declared", declared: "resolved" };
  if (compensation?.outcome === "succeeded") return { state: "undone" };
  if (step.outcome === "refused") return { state: "refused" };
  if (compensation?.outcome === "skipped") return { state: "declared", declared: "undone" };
  if (step.outcome === "assumed") return { state: "assumed" };
  if (step.outcome === "unknown" || compensation?.outcome === "unknown")
    return { state: "unknown" };
  return step.outcome === "skipped"
    ? { state: "declared", declared: "applied" }
    : { state: "applied" };
}

/** A failure from a saga's context, as an entry's error. */
export function errorOfFailure(failure: SagaFailure | undefined): LedgerEntry["error"] {
  return (
    failure && { name: String(failure.type), message: String(failure.message), code: failure.code }
  );
}
