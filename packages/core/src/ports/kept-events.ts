import type { Receipt } from "../inbox/receipt.ts";
import type { MachineEvent } from "../instances/machine-events.ts";

/** The `event` of the timer that dead-letters a kept event when it expires. No chart receives it. */
export const KEPT_TIMER_EVENT = "kept-event-expired";

/** The label of that timer, which the history shows once it has fired. */
export function keptTimerLabelOf(eventType: string): string {
  return `expired.${eventType}`;
}

/**
 * An event that arrived before its instance started. It is stored in the row of its expiry timer, so it is ordered,
 * sharded and erased like any timer of its subject.
 */
export interface PreStartEvent {
  readonly event: MachineEvent & Required<Pick<MachineEvent, "kept">>;
  /**
   * The receipt is written only by the commit that creates the instance, so that replaying an expired event does not
   * count as a duplicate.
   */
  readonly receipt?: Receipt | undefined;
  /** The topic and text of the envelope, for its dead letter. */
  readonly topic: string;
  readonly envelope: string;
}

/** The `revision` of the timer of a {@link PreStartEvent}. */
export const PRE_START_REVISION = 0;
