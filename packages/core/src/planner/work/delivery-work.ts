import type { ErrorRecord } from "../../dead-letters/letter.ts";
import type { Envelope } from "../../envelope/envelope.ts";
import { readEnvelope } from "../../envelope/read-envelope.ts";
import type { RecentReceipt, StoredReceipt } from "../../inbox/receipt.ts";
import type { ReceiptKey } from "../../ports/engine-store.ts";
import type { FirstStart } from "../../ports/first-start.ts";
import type { PreStartEvent } from "../../ports/kept-events.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { DeliveryRecord, InstanceRecord, PastLetter } from "../../ports/records.ts";
import type { Settlement } from "../../ports/step-commit.ts";
import type { UndoFacts } from "../saga/decide-undo.ts";

/** A delivery's envelope, or the error from decoding it. */
export type DecodedEnvelope =
  | { readonly kind: "decoded"; readonly envelope: Envelope }
  | { readonly kind: "corrupt"; readonly error: unknown };

/** Decode an envelope once, before the inbox is read. Never throws: undecodable text becomes a dead letter. */
export function decodeForPlan(text: string): DecodedEnvelope {
  try {
    return { kind: "decoded", envelope: readEnvelope(text) };
  } catch (error) {
    return { kind: "corrupt", error };
  }
}

/** An envelope for a machine to handle, with the stored state needed to plan it. */
export interface DeliveryWork {
  readonly decoded: DecodedEnvelope;
  /** The envelope's delivery. A replay supplies a synthetic one. */
  readonly delivery: Pick<
    DeliveryRecord,
    | "sink"
    | "subject"
    | "topic"
    | "envelope"
    | "eventSeq"
    | "event"
    | "attempts"
    | "errors"
    | "waitedMs"
    | "acceptedAtMs"
  >;
  readonly instance: InstanceRecord | undefined;
  readonly receipt: StoredReceipt | undefined;
  /** The key used both to look up `receipt` and to write the new receipt. */
  readonly dedup: Dedup;
  /** See `PlanningData.firstStart`. Without it, a second start is not compared with the first. */
  readonly firstStart?: FirstStart | "unread" | undefined;
  /** See `LoadedWork.keyTag`. */
  readonly keyTag?: string | undefined;
  /** See `LoadedWork.preStartEvents`. */
  readonly preStartEvents?: readonly PreStartEvent[] | undefined;
  /** See `PlanningData.recentReceipts`. */
  readonly recentReceipts?: readonly RecentReceipt[] | "unread" | undefined;
  /** Set for the replay of a dead letter, which writes nothing unless the instance takes or defers the event. */
  readonly isReplay?: boolean;
  /** See `PlanningData.ledger`. */
  readonly ledger?: readonly LedgerEntry[] | undefined;
  /** See `PlanningData.undo`. The history preview passes `accepted`, because it replays only undos that were accepted. */
  readonly undo?: UndoFacts | "accepted" | undefined;
  /** See `PlanningData.isUndoneAbove`. */
  readonly isUndoneAbove?: boolean | undefined;
  /** See `PlanningData.pastLetters`. */
  readonly pastLetters?: readonly PastLetter[] | undefined;
  /** See `PreparedWork.undoneStep`. */
  readonly undoneStep?: string;
  /** Attempts before dead-lettering. Defaults to the machine definition's limit. A replay sets it to 1. */
  readonly attemptsMax?: number;
  /** Skips the refusal of a masked event from the own project. A replay has its own check, which an operator can force. */
  readonly allowsMasked?: boolean;
  /** W3C `traceparent` of the handling span. If absent, resulting work inherits the envelope's `traceparent`. */
  readonly traceparent?: string;
}

/** The settlements to write for each possible outcome. */
export interface DeliverySettlements {
  readonly done: readonly Settlement[];
  retry(attempts: number, delayMs: number, errors: readonly ErrorRecord[]): readonly Settlement[];
}

export function laneOfDelivery({ delivery }: DeliveryWork): {
  readonly machineId: string;
  readonly subject: string;
} {
  return { machineId: delivery.sink, subject: delivery.subject };
}

/** How an envelope is deduplicated in the inbox. */
export type Dedup =
  | { readonly kind: "key"; readonly key: ReceiptKey }
  /** Not deduplicated: every delivery is handled. */
  | { readonly kind: "never" }
  /** The project's `dedupKey` function threw. */
  | { readonly kind: "failed"; readonly error: unknown };
