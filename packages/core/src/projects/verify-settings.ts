/** Facts that `sagascope verify` cannot read from a chart. A call is named by its service or its invoke id. */
export interface VerifySettings {
  /**
   * Maps each compensating call to the call or calls that it undoes. A saga from `sagaBuilder` declares this with
   * `compensate`. Workers read it too: an abandoned call that the machine undoes needs no dead letter.
   */
  readonly undoes?: Readonly<Record<string, string | readonly string[]>>;
  /** Calls without a compensation that must not take effect twice. */
  readonly once?: readonly string[];
  /**
   * The states, final or not, in which effects may remain. Default: the final states in which the instance counts as
   * completed.
   */
  readonly successStates?: readonly string[];
  /**
   * States that are not final, but in which an instance may stay forever. Effects must be undone there, unless the state
   * is also one of the `successStates`.
   */
  readonly restingStates?: readonly string[];
  /**
   * The states in which an instance begins new work after a success, so that its calls may take effect again. Default:
   * the initial state.
   */
  readonly startStates?: readonly string[];
  /**
   * States that mean a call was refused, such as a charge that returns "declined". A call whose result leads to one of
   * them is treated as having had no effect. If other results lead there too, map each call to the targets of the
   * `onDone` transitions that handle its refusals.
   */
  readonly refusalStates?: readonly string[] | Readonly<Record<string, readonly string[]>>;
  /** Chart events that a client or another system sends. */
  readonly externalEvents?: readonly string[];
  /** External events that are sent only once, such as a payment provider's webhook. Ignoring one fails the check. */
  readonly oneTimeEvents?: readonly string[];
  /**
   * Maps the id of a finding to the reason why it is acceptable. An accepted finding is still listed, but does not fail
   * the check.
   */
  readonly accept?: Readonly<Record<string, string>>;
}

/** The engine's names for a call: its invoke id (`ref`) and its service (`src`). */
export interface CallNames {
  readonly ref: string;
  readonly src: string;
}

/** The names by which a declaration can refer to a call. A child machine's call is also `child/invokeId`. */
export function namesOf({ ref, src }: CallNames): readonly string[] {
  if (!ref.includes("/") || !src.includes("/")) return [ref, src];
  return [ref, src.slice(0, src.lastIndexOf("/")) + ref.slice(ref.lastIndexOf("/")), src];
}
