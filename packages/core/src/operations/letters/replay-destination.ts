import type { LetterRecord } from "../../ports/records.ts";

/** Whether a dead letter is replayed to a {@link ReplayDestination}. */
export function hasDestination({ source, reason }: LetterRecord): boolean {
  return ["relay", "feed", "intake"].includes(source) || isFoundByReason(reason);
}

/** Whether the reason decides the destination, although the dead letter's source is an envelope. */
export function isFoundByReason(reason: string): boolean {
  return reason === "foreign_subject" || reason === "missed_runs";
}

/** The destination for replaying a relay's, feed's or intake's dead letter, another share's event, or missed runs. */
export type ReplayDestination =
  | {
      readonly kind: "found";
      /** Display name, such as `relay 'to-kafka'`. */
      readonly name: string;
      /** A longer description of the destination, which a dry run shows instead of the name alone. */
      readonly detail?: string;
      /** A side effect of the delivery. */
      readonly warning?: string;
      /** The types of the subject's later events that the destination has received already. */
      readonly overtakenBy?: readonly string[];
      /** The envelope as sent, used to capture a dead letter if delivery fails again. */
      readonly text: string;
      /**
       * Deliver the event on its own, in a single attempt.
       *
       * @throws any error from the destination
       */
      readonly deliver: () => Promise<void>;
    }
  | { readonly kind: "none"; readonly why: string };

/** Resolves replay destinations among a project's relays and feeds. */
export interface ReplayDestinations {
  /**
   * Only looks up the destination; nothing is delivered.
   *
   * @throws {StoreUnavailableError} if the store cannot be reached
   */
  find(letter: LetterRecord): Promise<ReplayDestination>;
}

/** The machine that a dead letter's envelope is replayed to. */
export type ReplayTarget =
  | { readonly kind: "machine"; readonly machine: string; readonly event?: string }
  | { readonly kind: "none"; readonly why: string };
