import type { JsonValue } from "../../kernel/json.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { PastLetter, SagaRecords } from "../../ports/records.ts";
import type { StepHistory } from "./step-decision.ts";

/** A saga with its own records. */
export interface StoredSaga {
  readonly instance: { readonly status: string; readonly snapshot: JsonValue };
  readonly records: SagaRecords;
}

/** What a saga's own records do not show. */
export interface StepNews {
  /** The key of a compensation whose confirmation is being handled. */
  readonly confirms?: string | undefined;
  /** Whether an operator has answered in an ancestor that the whole saga was undone by hand. */
  readonly isUndoneAbove?: boolean | undefined;
}

/** The records of one ledger entry. */
export interface StoredStep extends StoredSaga, Pick<StepNews, "confirms"> {
  readonly entry: LedgerEntry;
  readonly key: string;
  /** The entry's dead letter, if its latest answer is `kept`. */
  readonly kept: PastLetter | undefined;
}

/** The part of a {@link StepHistory} that calls and requests store differently. */
export type StoredUndos = Omit<StepHistory, "isUndoneByHand">;
