/** The answer for the sender of an event or cancellation that did not become a dead letter. */
export type EventAnswer =
  | { readonly status: "taken" }
  /** The event is kept for a later state, or a running step may still overrule the cancellation. */
  | { readonly status: "pending" }
  /** The instance ignored the event, or its wait had timed out. `message` says why, and holds none of the event's data. */
  | {
      readonly status: "refused";
      readonly reason: "ignored" | "too_late";
      readonly message: string;
    };
