/** What becomes of an event whose id has not been processed. */
export type EventDecision =
  | "take"
  /** The chart defers it, for as long as its instance runs. */
  | "defer"
  | "ignore"
  /** It is a further copy of an event that was taken or kept. */
  | "repeat"
  /** The engine holds it for a limited time, and offers it again after each transition. */
  | "keep"
  /** It becomes a dead letter. */
  | "report";

/** What the current states do with an event. They reject it with an empty transition, or with a guard that fails. */
export type ChartResponse = "takes" | "defers" | "rejects" | "none";

/** Everything that {@link decideEvent} needs to know. */
export interface EventFacts {
  readonly instance: "missing" | "running" | "ended";
  readonly response: ChartResponse;
  /** Whether the instance already holds the maximum number of deferred and kept events. */
  readonly isFull: boolean;
  /** Whether the route's `onEarly` or the machine's `afterEnd` says to ignore the event. */
  readonly isOptedOut: boolean;
  readonly isRepeat: boolean;
  /** Whether the instance has yet to start, or a state that it can still reach has a transition for the event. */
  readonly isEarly: boolean;
  /** Whether those transitions would only lead back to the current state, and that state has no running timer or call. */
  readonly onlyRestoresState: boolean;
  /** Whether the sender gave the event an id. The engine never keeps an event without one, although the chart may defer it. */
  readonly hasId: boolean;
  /** Whether the event has data or is a cancellation, so that ignoring it would lose something. */
  readonly hasContent: boolean;
  /** False for a replay or a parent's command, and while workers of the previous release may run. */
  readonly mayKeep: boolean;
}

/** The only place that decides what becomes of an event, whoever sent it. The first rule that matches applies. */
export function decideEvent(facts: EventFacts): EventDecision {
  const { response, isFull, hasId } = facts;
  if (response === "takes") return "take";
  if (response === "defers") return isFull ? "report" : "defer";
  if (response === "rejects" || facts.isOptedOut) return "ignore";
  if (facts.isRepeat) return "repeat";
  if (facts.onlyRestoresState) return "ignore";
  if (hasId && facts.isEarly && facts.mayKeep && !isFull) return "keep";
  if (!hasId && !facts.hasContent && facts.instance === "running") return "ignore";
  return "report";
}
