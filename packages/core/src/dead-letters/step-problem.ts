// Facts about a step that needs an operator. The diagnosis collects them, and `advise-on-step.ts` turns them into advice.

export type StepProblem = Stopped | UnknownOutcome | CompensationFailed;

/** A call or request that has stopped retrying, and that its instance still waits for. */
interface Stopped {
  readonly kind: "stopped";
  /** Absent for a request. */
  readonly call?: { readonly ref: string | undefined; readonly src: string } | undefined;
  readonly request?: { readonly command: string; readonly success: string | undefined } | undefined;
  readonly attempts: number;
  /** Whether its saga is paused by design, so that it has compensated nothing. */
  readonly isPaused: boolean;
  /** Whether any attempt may have taken effect. */
  readonly isInDoubt: boolean;
  /**
   * Whether a cancellation compensates the step although it has stopped, because it has `compensateOnFailure` or its result
   * has arrived since. Undefined if that is not known.
   */
  readonly isCompensatedOnCancel?: boolean | undefined;
  /** Set if the step is declared `readOnly`. */
  readonly isReadOnly?: true | undefined;
  /** Set if a follow-up has found the call refused since it stopped. A resume gives the saga that refusal. */
  readonly isRefusedSince?: true | undefined;
  /** What failed last, if the call has succeeded: the transition on its result, or a later retry. */
  readonly afterSuccess?: "transition" | "retry" | undefined;
  readonly pivot?: "at" | "after" | undefined;
  /**
   * Set if the call was not made because a provider had refused or compensated an earlier step. `stands`: that still blocks
   * the saga. `cancelled`: the saga has been cancelled since. `lifted`: the earlier step has been settled.
   * `recorded`: like `stands`, but an operator has recorded the earlier step as undone by hand.
   */
  readonly hold?: "stands" | "recorded" | "cancelled" | "lifted" | undefined;
}

/** A step that may have taken effect, and has an open dead letter. */
interface UnknownOutcome {
  readonly kind: "unknown-outcome";
  readonly src: string;
  /** What the dead letter reports. Absent once a replay has failed. */
  readonly report?: string | undefined;
  /** The error of a replay, which ran the step's compensation. */
  readonly replayError?: string | undefined;
  /**
   * What a replay would do: `none` if the step has no compensation, `owed` if the saga has yet to run it itself, and
   * `repeats` if it has run once already. `sent`: a replay waits for its reply. `confirmed`: the service has confirmed it.
   */
  readonly compensation: "available" | "none" | "owed" | "repeats" | "sent" | "confirmed";
  /** Set if the service has reported the step's success, and no compensation has run. */
  readonly hasSucceeded?: true | undefined;
  /** Set if a further attempt has succeeded since a replay compensated the step, so that only a forced replay undoes it again. */
  readonly needsForce?: true | undefined;
  /** Set if a lookup has reported its success. */
  readonly isFound?: true | undefined;
  /** Set if an operator had answered `kept` before the dead letter opened. */
  readonly wasKept?: true | undefined;
  /** Set if the call succeeded, and the saga ended it because its result was not stored. */
  readonly isResultLost?: true | undefined;
  /** Set if the step is a wait, and the dead letter holds an event that it did not take. */
  readonly isMissed?: true | undefined;
  /** With `isMissed`: an event with equal data has been taken or undone, so that only a forced replay compensates this one. */
  readonly mayBeRepeat?: true | undefined;
  /** With `isMissed`: another dead letter may hold the same event. */
  readonly hasEqualLetter?: true | undefined;
  /** Set if a restart kept the step, and the new run went on without it. */
  readonly isUnused?: true | undefined;
  /** Set while its provider may still finish the step or its compensation. */
  readonly isFollowed?: true | undefined;
  /** Set if its provider has refused the step after an operator had settled it, and its saga no longer counts on it. */
  readonly isRefused?: true | undefined;
  /** Set if the provider has refused or compensated a step that its running saga relies on. The saga then starts no further step. */
  readonly isContradicted?: true | undefined;
  /** Set if the step has run again under another key, so that this key's effect would be a second one. */
  readonly isDuplicate?: true | undefined;
}

interface CompensationFailed {
  readonly kind: "compensation-failed";
  /** Whether the step itself may have had no effect. */
  readonly isInDoubt: boolean;
  /** Set if a lookup has shown that the provider refused the compensation. It is then never retried with that idempotency key. */
  readonly isKeyRefused?: true | undefined;
  /** Set while its provider may still finish the compensation. */
  readonly isFollowed?: true | undefined;
  /** The report that the service has confirmed the compensation since. */
  readonly confirmation?: string | undefined;
  /**
   * Set if the step ran a child saga. `settled`: none of its effects remain. `remains`: it cannot be undone. `failed`: it
   * failed and has nothing to undo. `hidden`: the reader's role excludes it.
   */
  readonly child?: "settled" | "remains" | "failed" | "hidden" | undefined;
}
