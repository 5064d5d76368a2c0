/** The answer for the sender of an event or cancellation that did not become a dead letter. */
export type EventAnswer =
  | { readonly status: "taken" }
  /** The event is kept for a later state, or a running step may still overrule the cancellation. */
  | { readonly status: "pending" }
  /** The event was ignored, has missed its wait, or repeats the id of one that was reported. `message` says why, and holds none of the event's data. */
  | {
      readonly status: "refused";
      readonly reason: "ignored" | "too_late" | "unused_event" | "no_instance";
      readonly message: string;
    };
