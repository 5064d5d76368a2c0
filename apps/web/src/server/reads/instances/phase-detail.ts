import { hasAcceptedCancellation, isTerminated } from "@sagascope/core/internal";
import type { ChartGraph } from "@sagascope/core/internal/charts";

/**
 * A refinement of the phase, which earlier releases already return. Pages show `displayStatus`, and use this only to
 * explain a cancellation.
 */
export type PhaseDetail = "cancelling" | "terminated" | "outcomeUnknown";

interface PhaseFacts {
  readonly status: string;
  readonly phase: string;
  readonly states: readonly string[];
  /** The instance's snapshot; absent for lists, which do not read it. */
  readonly snapshot?: unknown;
}

/** Whether a phase implies that everything was compensated, which an open `unknown_outcome` dead letter contradicts. */
export function claimsCompensation({ phase }: Pick<PhaseFacts, "phase">): boolean {
  return phase === "compensated" || phase === "cancelled";
}

/** The refinement of an instance's phase; undefined if the phase is accurate as it is. */
export function phaseDetailOf(
  instance: PhaseFacts,
  graph: ChartGraph | undefined,
  hasUnknownOutcome: boolean,
): PhaseDetail | undefined {
  if (graph && isTerminated(graph, instance)) return "terminated";
  if (hasUnknownOutcome && claimsCompensation(instance)) return "outcomeUnknown";
  const isCancelling =
    graph && instance.status === "active" && hasAcceptedCancellation(graph, instance.snapshot);
  return isCancelling ? "cancelling" : undefined;
}
