/** Facts that `sagascope verify` cannot read from a chart. A call is named by its service or its invoke id. */
export interface VerifySettings {
  /**
   * Maps each compensating call to the call or calls that it undoes. A saga from `sagaBuilder` declares this with
   * `compensate`.
   */
  readonly undoes?: Readonly<Record<string, string | readonly string[]>>;
  /** Calls without a compensation that must not take effect twice. */
  readonly once?: readonly string[];
  /** The final states in which effects may remain. Default: those in which the instance counts as completed. */
  readonly successStates?: readonly string[];
  /**
   * States that mean a call was refused, such as a charge that returns "declined". A call whose result leads to one of
   * them is treated as having had no effect.
   */
  readonly refusalStates?: readonly string[];
  /** Chart events that a client or another system sends. */
  readonly externalEvents?: readonly string[];
  /**
   * Maps the id of a finding to the reason why it is acceptable. An accepted finding is still listed, but does not fail
   * the check.
   */
  readonly accept?: Readonly<Record<string, string>>;
}
