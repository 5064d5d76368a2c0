/** Options for {@link maskSecretText}. */
export interface SecretTextRules {
  /** Mask e-mail addresses too. */
  readonly emails: boolean;
  /** Decides whether the value in `key=value` is masked. */
  readonly isSecretKey: (key: string, value?: unknown) => boolean;
  /** The field that holds the text, if any. */
  readonly field?: string | undefined;
  /** `value`: only `key=value` and `"key": …` count as pairs. `message`: `key: value` does too, as in error texts. */
  readonly pairs: "value" | "message";
}
