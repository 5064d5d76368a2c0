/** The fields of a dead letter that a cause rule can use. Secrets in the error text are masked. */
export interface CauseFacts {
  readonly reason: string;
  /** The machine, relay or feed that created the dead letter. */
  readonly consumer: string;
  readonly eventType: string;
  /** The last error, if any. */
  readonly error?: {
    readonly name: string;
    readonly message: string;
    /** The error's `cause` chain, outermost first. */
    readonly causes?: readonly { readonly name: string; readonly message: string }[];
  };
}

/** A cause as returned by a project's own rule. */
export interface RuledCause {
  /** Dead letters with the same key form one group. */
  readonly key: string;
  /** The displayed title; defaults to the key. */
  readonly title?: string;
}

/** Names a dead letter's cause. Return undefined to fall back to the error's masked text. */
export type CauseRule = (letter: CauseFacts) => RuledCause | undefined;
