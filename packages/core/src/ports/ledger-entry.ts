import { ANSWERS, type Answer } from "../dead-letters/answer.ts";
import type { ErrorRecord } from "../dead-letters/letter.ts";
import type { PendingTimes } from "./pending-calls.ts";
import type { InstancePhase } from "./step-commit.ts";

/** See {@link LedgerEntry.state}. */
export const LEDGER_STATES = [
  "applied",
  "undone",
  "refused",
  "assumed",
  "unknown",
  "declared",
] as const;

export { ANSWERS, type Answer };

/** The `resolution` of a dead letter that an operator resolved with each answer. */
export const ANSWER_RESOLUTIONS = {
  "no-effect": "resolved as no effect",
  kept: "resolved as kept",
  undone: "resolved as undone by hand",
} as const satisfies Record<Answer, string>;

/** The resolutions of a dead letter that an operator resolved without a replay. A further answer may replace them. */
export const MANUAL_RESOLUTIONS: readonly string[] = [
  "resolved",
  ...Object.values(ANSWER_RESOLUTIONS),
];

/** The answer that a dead letter's `resolution` records, if any. */
export function answerOfResolution(resolution: string | null | undefined): Answer | undefined {
  return ANSWERS.find((answer) => ANSWER_RESOLUTIONS[answer] === resolution);
}

/** A child saga, with its current ledger. */
export interface ChildLedger {
  readonly machineId: string;
  readonly subject: string;
  readonly phase: InstancePhase;
  readonly ledger: readonly LedgerEntry[];
}

/** What is known about the effect of one idempotency key or request id of a saga. */
export interface LedgerEntry {
  readonly step: string;
  /** The index of a `forEach` item. */
  readonly item?: number;
  /** The idempotency key or request id. Absent for the event that a `waitFor` took, and if no call of the step is stored. */
  readonly key?: string;
  /**
   * - `applied`: it took effect, and has not been compensated.
   * - `undone`: its compensation succeeded.
   * - `refused`: every attempt failed with evidence that it had no effect.
   * - `assumed`: it failed, and is assumed to have had no effect.
   * - `unknown`: it may be in effect.
   * - `declared`: an operator settled it, and no service confirmed that.
   */
  readonly state: (typeof LEDGER_STATES)[number];
  /** What the operator did: skipped the step (`applied`), skipped its compensation (`undone`), or `resolved` its dead letter. */
  readonly declared?: "applied" | "undone" | "resolved";
  /** What the operator found, if they said so when they resolved the dead letter or skipped the compensation. */
  readonly answer?: Answer;
  /** Set if an operator has recorded the entry as undone by hand. It stays set if a later report of its service overrides that. */
  readonly recorded?: { readonly by: string; readonly at: string; readonly reason: string };
  /** Set on an `unknown` or `declared` entry if the service has reported that the step took effect. */
  readonly hasSucceeded?: true;
  /** Set if a lookup, and not a response, showed that the step took effect or was refused. */
  readonly source?: "lookup";
  readonly attempts: number;
  /**
   * The last error that left the outcome unknown, or else the last error. Absent once an attempt has succeeded. An open
   * dead letter that reports a late compensation, or a late success after an undo by hand, takes its place. So does a late
   * compensation that may have undone the step twice.
   */
  readonly error?: Pick<ErrorRecord, "name" | "message" | "code">;
  /** Present once a compensation has been requested. */
  readonly compensation?: Pick<LedgerEntry, "attempts" | "error" | "source">;
  /** The dead letter of the unknown outcome, or the open one of the call, its compensation or its child saga. */
  readonly deadLetterId?: string;
  /** Set while the step or its compensation is queued, in flight, paused or waiting for a retry. */
  readonly isPending?: true;
  /** Set while the compensation, or the step if none was requested, is waiting and has never been sent. */
  readonly isUnsent?: true;
  /** Set while the provider has accepted the step or its compensation, and has not finished it. */
  readonly pending?: PendingTimes;
  /** With `pending`: which of the two the saga no longer waits for. It is followed without a deadline, and `until` has passed. */
  readonly followed?: "step" | "compensation";
  /** Set if the saga counts on the step, although its provider has refused it or confirmed a compensation, or it is `recorded`. */
  readonly isContradicted?: true;
  /** Set if the saga does not use this key, because of a restart, a rewind, an attempt with another key or a missed event. */
  readonly isSuperseded?: true;
  /** With `isSuperseded`: the entry is that of an event which its `waitFor` did not take, such as a late payment. */
  readonly isMissed?: true;
  /** Set if the step is declared `readOnly`, so that it has no effect in any state. */
  readonly isReadOnly?: true;
  /** Set if the step has no compensation, and is not `readOnly`. */
  readonly isIrreversible?: true;
  /** With `isIrreversible`: the step has `compensate: false`, or the current code declares that or `readOnly` for it. */
  readonly mayRemain?: true;
  /** The child saga that the step ran. The entry's state follows from the child's entries. */
  readonly child?: ChildLedger;
  /** Set if the step ran a child saga that cannot be read, because it was erased or the reader's role excludes it. */
  readonly isChildMissing?: true;
}
