// The adviser's rules for a step that has stopped, has an unknown outcome or could not be compensated. Browser-safe.

import { ANSWERS, type Answer } from "./answer.ts";
import type { StepProblem } from "./step-problem.ts";

export const EQUAL_LETTER_NOTE =
  "Another dead letter of this instance has an equal event, and no id tells the two apart. Unless the sender intended two events, refund or otherwise handle only one of them.";

/** A step's problem, with the facts of its saga that the advice depends on. A fact that the caller does not know is left out. */
export type AdvisedStep<Kind = StepProblem["kind"], Problem = StepProblem> = Problem extends {
  readonly kind: Kind;
}
  ? Pick<Problem, "kind"> & Partial<Problem> & SagaFacts
  : never;

interface SagaFacts {
  /** The idempotency key of a call, or the id of a request. */
  readonly key?: string | undefined;
  readonly isRequest?: boolean;
  readonly isCompensation?: boolean | undefined;
  readonly isRetryRefused?: boolean | undefined;
  readonly isUnmarkedRefusal?: true | undefined;
  /** Whether the error was thrown in a child saga that the step ran. */
  readonly isFromChild?: boolean;
  /** Whether the instance is a saga that has not been cancelled yet. */
  readonly mayCancel?: boolean;
  /** Whether the step's effect should be kept. If not, undoing it may be advised first. */
  readonly isWanted?: boolean;
  /** Set for a call of a plain machine, which, unlike a saga, has no ledger to check an answer against. */
  readonly isMachineCall?: boolean;
}

/** Something that an operator can do. `answers`, `onlyIf` and `needsResult` mean the same as in `SuggestedAction`. */
export interface AdvisedAction {
  readonly kind:
    | "replay"
    | "resolve"
    | "resume"
    | "skip"
    | "pass-over"
    | "send-reply"
    | "compensate"
    | "abandon-pivot"
    | "rewind"
    | "edit";
  /** When and how to take the action, in whole sentences. */
  readonly explanation: string;
  /** What the action does not compensate. Shown wherever the action is offered, even without its explanation. */
  readonly warning?: string;
  readonly answers?: readonly Answer[];
  readonly onlyIf?: "took-effect" | "no-effect";
  readonly needsResult?: true;
}

/** What to tell an operator about a step. */
export interface StepAdvice {
  /** What happened, as a lower-case clause. */
  readonly situation: string;
  /** What to know before choosing, in whole sentences. */
  readonly notes?: readonly string[];
  /** Best first. */
  readonly actions: readonly AdvisedAction[];
  /** Replaces the default text on what resolving the dead letter does. Continues "Resolving …". */
  readonly resolving?: string;
}

/** The note for an error that looks like a refusal, but was not thrown as one. */
export const UNMARKED_REFUSAL =
  "The service refused the call, which is treated like an outage unless the code throws NonRetryableError.";

/** For a saga that relies on a step that its provider has since refused or compensated. `contradictionActions` supplies the actions. */
export const CONTRADICTION_ADVICE: StepAdvice = {
  situation: "a step that the saga relies on is no longer in effect",
  notes: [
    "The saga starts no further step. Cancel it, or repeat that step by hand and answer 'kept' on its dead letter.",
  ],
  actions: [],
};

const RECORDED_ADVICE: StepAdvice = {
  ...CONTRADICTION_ADVICE,
  notes: [
    "The saga starts no further step. Cancel it to undo its other steps, or terminate it if it has passed its pivot.",
  ],
};

const SKIP_COMPENSATION: AdvisedAction = {
  kind: "skip",
  explanation: "If you undo the step by hand or keep it, skip the compensation and say which.",
  answers: ANSWERS,
};

/** What to do about a step that has stopped, has an unknown outcome or could not be compensated. */
export function adviseOnStep(step: AdvisedStep): StepAdvice {
  if (step.kind === "stopped" && step.hold === "recorded") return RECORDED_ADVICE;
  const isContradicted =
    step.kind === "stopped"
      ? step.hold === "stands"
      : "isContradicted" in step && step.isContradicted;
  return isContradicted ? CONTRADICTION_ADVICE : adviseWithoutContradiction(step);
}

/** Like {@link adviseOnStep}, but returns the step's own advice even where {@link CONTRADICTION_ADVICE} applies. */
export function adviseWithoutContradiction(step: AdvisedStep): StepAdvice {
  if (step.kind === "unknown-outcome") return onUnknownOutcome(step);
  return step.kind === "stopped" && !step.isCompensation ? onStopped(step) : onCompensation(step);
}

function present<Item>(...items: readonly (Item | false | undefined)[]): Item[] {
  return items.filter((item): item is Item => item !== false && item !== undefined);
}

/** A retry comes first, unless its service has just refused one. */
function withRetry(
  { isRetryRefused }: SagaFacts,
  retry: AdvisedAction,
  others: readonly AdvisedAction[],
): AdvisedAction[] {
  return isRetryRefused ? [...others, retry] : [retry, ...others];
}

function refusalNotes({ isUnmarkedRefusal, isRetryRefused }: SagaFacts): string[] {
  return present(
    isUnmarkedRefusal && UNMARKED_REFUSAL,
    isRetryRefused && "A retry was refused too.",
  );
}

const RESUME_AFTER_HOLD = {
  cancelled: "Resume the saga: the step then ends without a call, and the cancellation goes on.",
  lifted: "The earlier step has been settled, so resume the saga.",
} as const;

function onStopped(step: AdvisedStep<"stopped">): StepAdvice {
  const { pivot, isInDoubt, afterSuccess, hold, key, isRequest } = step;
  const isUnsettled = isInDoubt && !afterSuccess;
  const isLeftInEffect =
    (isInDoubt || afterSuccess) && !step.isCompensatedOnCancel && !step.isReadOnly;
  const left = afterSuccess
    ? "the step before a lookup has found its result"
    : "an attempt whose outcome is unknown";
  const unless =
    step.isCompensatedOnCancel === undefined ? ", unless the step has compensateOnFailure" : "";
  const cancel = present<AdvisedAction>(
    step.mayCancel &&
      pivot === undefined && {
        kind: "compensate",
        explanation: "To compensate instead, cancel the saga, if its dry run allows that.",
        ...(isLeftInEffect && { warning: `Cancelling does not compensate ${left}${unless}.` }),
      },
  );
  const keyName = isRequest ? "request id" : "idempotency key";
  const retry = step.isRefusedSince
    ? "The provider has refused this call, so it is not sent again. A resume passes that refusal to the saga."
    : `Fix the cause, then retry the step with the same ${keyName}.`;
  const resume = { kind: "resume", explanation: retry } as const;
  // The call was never made, so there is nothing to look up or confirm.
  if (hold === "cancelled" || hold === "lifted") {
    const actions = [{ ...resume, explanation: RESUME_AFTER_HOLD[hold] }, ...cancel];
    return { situation: "the step has not been called", actions };
  }
  // A failed child saga has compensated its other steps, so it is incomplete even if its failed step took effect.
  const mayBeDone = isInDoubt && (!step.isFromChild || pivot === "at");
  const found = key ? `the attempt with the ${keyName} '${key}' took effect` : "it took effect";
  const supply = isRequest ? "send its reply to the saga" : "skip the call and supply its result";
  const confirm = present<AdvisedAction>(
    (mayBeDone || pivot === "after" || step.isReadOnly) && {
      kind: isRequest ? "send-reply" : "skip",
      explanation: step.isReadOnly || afterSuccess ? `Or ${supply}.` : `If ${found}, ${supply}.`,
      // A read-only step has no effect to check, so the operator only supplies its result.
      ...(!step.isReadOnly && { onlyIf: "took-effect" }),
      needsResult: true,
    },
  );
  const others = present<AdvisedAction>(
    pivot === "at" && {
      kind: "abandon-pivot",
      explanation: "Abandon the pivot only if no attempt took effect.",
      onlyIf: "no-effect",
    },
    pivot === "after" &&
      !afterSuccess && {
        kind: "pass-over",
        explanation: "To continue without the step, pass over it and say what became of it.",
        answers: ANSWERS,
      },
    ...cancel,
  );
  const known = afterSuccess
    ? "the step succeeded, but its result was not stored"
    : "the instance waits at this step, and has compensated nothing";
  const isRefused = step.isRetryRefused && !isInDoubt;
  return {
    situation: isUnsettled ? "an attempt of this step may have taken effect" : known,
    notes: refusalNotes(step),
    actions: withRetry(step, resume, isRefused ? [...others, ...confirm] : [...confirm, ...others]),
  };
}

function onCompensation(step: AdvisedStep<"compensation-failed" | "stopped">): StepAdvice {
  const { confirmation, child, isFollowed, isKeyRefused } =
    step.kind === "stopped" ? { isKeyRefused: step.isRefusedSince } : step;
  const situation = "the step's compensation failed";
  const resume = (explanation: string): AdvisedAction => ({ kind: "resume", explanation });
  if (child === "hidden") return { situation, actions: [] };
  if (confirmation !== undefined || child === "settled")
    return { situation, actions: [resume("Resume the saga to finish compensating.")] };
  if (child === "failed")
    return { situation, actions: [{ kind: "skip", explanation: "Skip the compensation." }] };
  if (child === "remains") {
    const explanation =
      "Deal with what the child has left in effect, then skip the compensation and say what became of it.";
    const again = resume("A resume tries to undo the child again.");
    return { situation, actions: [{ ...SKIP_COMPENSATION, explanation }, again] };
  }
  const notes = present(
    ...refusalNotes(step),
    isFollowed &&
      "Its provider may still finish it, so stop it there before you undo the step in another way.",
    isKeyRefused &&
      "The provider refused this compensation, so it cannot be retried with the same idempotency key.",
  );
  const retry = isFollowed
    ? "Resume the saga to keep waiting."
    : "Fix the cause, then resume the saga to retry the compensation.";
  const actions = withRetry(step, resume(isKeyRefused ? "" : retry), [SKIP_COMPENSATION]);
  return { situation, notes, actions };
}

function onUnknownOutcome(step: AdvisedStep<"unknown-outcome">): StepAdvice {
  const { compensation, hasSucceeded } = step;
  if (compensation === "confirmed")
    return {
      situation:
        "the service confirmed late that it undid the step, for which an operator had already answered",
      actions: [
        {
          kind: "resolve",
          explanation: "First correct the step in its service, then resolve the dead letter.",
        },
      ],
      resolving: "only closes this report",
    };
  const answer = (explanation: string, answers: readonly Answer[] = ANSWERS): AdvisedAction => ({
    kind: "resolve",
    explanation,
    answers,
  });
  if (step.isRefused) {
    const check =
      "It had no effect, so do not undo it. Check that its service has not compensated it, then answer 'no-effect'.";
    return {
      situation: "the provider has refused the step",
      actions: [answer(check, ["no-effect"])],
    };
  }
  const situation = `the step ${hasSucceeded ? "took" : "may have taken"} effect`;
  const notes = present(
    step.isFollowed && "The provider may still finish the step, so lookups continue.",
    step.mayBeRepeat
      ? "An event with equal data has been taken or undone, so this one may be a repeat. If it is not, force a replay to undo it."
      : step.isDuplicate &&
          `The step has also ${step.isMissed ? "taken another event" : "run under another key"}, so this effect would be a duplicate.`,
    step.hasEqualLetter && EQUAL_LETTER_NOTE,
    compensation === "sent" && "Its compensation was sent, so wait for the reply.",
  );
  const advise = (...actions: AdvisedAction[]): StepAdvice => ({ situation, notes, actions });
  const resolve = answer(
    hasSucceeded
      ? `To keep ${step.isMissed ? "its effect" : "the step"}, or once you have undone it by hand, resolve the dead letter with that answer.`
      : "Look the step up in its service, and resolve the dead letter with what became of it.",
    step.isMachineCall && hasSucceeded ? ["kept", "undone"] : ANSWERS,
  );
  if (compensation === "owed")
    return advise(
      answer(
        "The saga has yet to run the step's compensation, so settle the dead letter after that.",
      ),
    );
  if (step.needsForce)
    return advise(
      answer(
        "Another attempt has succeeded since the compensation was sent, so check the step in its service. If it is in effect again, force a replay of the dead letter; otherwise answer 'undone'.",
      ),
    );
  if (compensation === "none" || (step.isMachineCall && hasSucceeded)) return advise(resolve);
  // An operator has already decided to undo the step, and another replay repeats that call with its key.
  if ((step.replayError !== undefined || step.isCompensation) && compensation === "available") {
    const explanation = "Fix the cause, then replay the dead letter to retry the compensation.";
    return advise(...withRetry(step, { kind: "replay", explanation }, [resolve]));
  }
  const undo = hasSucceeded ? "To undo it" : "If it took effect and must be undone";
  const replay: AdvisedAction = {
    kind: "replay",
    explanation:
      compensation === "available"
        ? `${undo}, replay the dead letter, which runs the compensation.`
        : "A replay of the dead letter runs the compensation again, so first check whether the step is still in effect.",
    ...(!(step.isFound && hasSucceeded) && { onlyIf: "took-effect" }),
  };
  const isUndoFirst = compensation === "available" && !step.isWanted && !step.isRetryRefused;
  return isUndoFirst ? advise(replay, resolve) : advise(resolve, replay);
}
