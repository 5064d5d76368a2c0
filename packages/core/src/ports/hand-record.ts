/** An operator's statement that a ledger entry was undone by hand. */
export type HandRecord = {
  readonly step: string;
  readonly by: string;
  readonly at: string;
  readonly reason: string;
  /** Set if a compensation had been requested before the record. */
  readonly followsCompensation?: true;
  /** Set if the service had reported the step's success. For a request step, this is the only evidence of that after a restart. */
  readonly hasSucceeded?: true;
};

/** The {@link HandRecord}s of a saga, keyed by the result of `recordNameOf` for each entry. */
export type HandRecords = Readonly<Record<string, HandRecord>>;
