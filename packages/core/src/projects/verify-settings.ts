/** Facts that `sagascope verify` cannot read from a chart. A call is named by its service or its invoke id. */
export interface VerifySettings {
  /** By compensating call: the call or calls that it undoes. A saga from `sagaBuilder` declares this with `compensate`. */
  readonly undoes?: Readonly<Record<string, string | readonly string[]>>;
  /** Calls without a compensation that must not take effect twice. */
  readonly once?: readonly string[];
  /** The final states in which effects may remain. Default: those in which the instance counts as completed. */
  readonly successStates?: readonly string[];
  /** A call whose result leads to one of these states had no effect, such as a charge that returns "declined". */
  readonly refusalStates?: readonly string[];
  /** Chart events that a client or another system sends. */
  readonly externalEvents?: readonly string[];
  /** By finding id: why it is acceptable. It is still listed, but does not fail the check. */
  readonly accept?: Readonly<Record<string, string>>;
}
