/** Options for {@link maskSecretText}. */
export interface SecretTextRules {
  /** Mask e-mail addresses too. */
  readonly emails: boolean;
  /** Decides whether the value in `key=value` is masked. */
  readonly isSecretKey: (key: string, value?: unknown) => boolean;
  /** The field that holds the text, if any. */
  readonly field?: string | undefined;
  /**
   * Which syntax counts as a key-value pair. With `value`, only `key=value` and `"key": …` do. With `message`, which is
   * for error texts, `key: value` does too.
   */
  readonly pairs: "value" | "message";
}
