import type { DisplayStatus } from "@sagascope/core/internal/status";

/**
 * A refinement of the phase, which earlier releases already return. Pages show `displayStatus`, and use this only to
 * explain a cancellation.
 */
export type PhaseDetail = "cancelling" | "terminated" | "outcomeUnknown";

/**
 * The refinement of an instance's phase; undefined if the phase is accurate as it is.
 *
 * @param hasCancellation - whether the instance is a saga that has accepted a cancellation; lists do not read that
 */
export function phaseDetailOf(
  { status, displayStatus }: { readonly status: string; readonly displayStatus: DisplayStatus },
  hasCancellation = false,
): PhaseDetail | undefined {
  if (displayStatus === "terminated") return "terminated";
  if (displayStatus === "outcome_unknown") return "outcomeUnknown";
  return status === "active" && hasCancellation ? "cancelling" : undefined;
}
