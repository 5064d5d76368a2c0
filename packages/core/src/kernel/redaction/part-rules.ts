import type { Holder } from "./declared-names.ts";

/** The masking rules for `redactParts`. */
export interface PartRules {
  readonly isSecretKey: (key: string, value?: unknown, holder?: Holder) => boolean;
  /** Whether a name next to a value counts as its key, as in header lists. */
  readonly readsNamedValues?: boolean;
  readonly maskText: (text: string, field?: string) => string;
  /** Like `maskText`, for error messages. */
  readonly maskMessage: (text: string) => string;
  /**
   * Masks secret values that appear elsewhere in the redacted value and are quoted by an error message. Called for each
   * string at or below a key that names an error.
   */
  readonly maskQuoted?: (text: string) => string;
  readonly isSecretNumber: (number: number, field?: string) => boolean;
}
