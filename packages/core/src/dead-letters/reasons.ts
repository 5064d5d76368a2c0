// `@sagascope/core/internal/reasons`: what the engine, the CLI and the console say about each reason. Browser-safe, not published.
import type { DeadLetterReason } from "./letter.ts";

/** Texts are clauses without a capital or a full stop. Null means that a plain retry needs no explanation. */
interface ReasonTexts {
  readonly label: string;
  /** False if the dead letter reports an outcome, which its error describes, instead of failed attempts. */
  readonly isFailure: boolean;
  readonly advice: { readonly situation: string; readonly action: string } | null;
  /** What a replay does. */
  readonly replay: string | null;
  /** Why resolving is risky. `warning` continues "resolving …". */
  readonly resolving: { readonly risk: string; readonly warning: string } | null;
}

const RETRIED = { isFailure: true, advice: null, replay: null, resolving: null } as const;

const INSTANCE_ENDED = {
  situation: "an instance that has ended cannot take this event",
  action:
    "first check whether the event repeats one that the instance has already taken, even with another id. If so, just resolve this dead letter. Otherwise handle the event manually, for example by refunding a payment, then resolve it",
} as const;

export const REASON_TEXTS = {
  max_attempts: { ...RETRIED, label: "all attempts failed" },
  unknown_event: { ...RETRIED, label: "no route for this event type" },
  corrupt: { ...RETRIED, label: "the message is malformed or does not fit its schema" },
  no_instance: { ...RETRIED, label: "its instance was never started" },
  early_event: {
    label: "the event arrived before the state that takes it",
    isFailure: false,
    advice: {
      situation: "the event arrived early, and was not processed",
      action:
        "first check whether the event repeats one that the instance has already taken. If so, just resolve this dead letter. Otherwise, if its instance can still reach the state that takes it, replay it in that state. If the instance has ended or moved on, rewind it and replay, or handle the event manually, for example by refunding a payment, then resolve this dead letter",
    },
    replay: null,
    resolving: {
      risk: "the instance has not received the event",
      warning:
        "drops the event, which its instance has not processed: resolve only if it is a repeat, or you have handled it another way",
    },
  },
  foreign_subject: {
    ...RETRIED,
    label: "the subject belongs to another database",
    advice: {
      situation:
        "the Kafka key is probably not exactly the subject (it is JSON, or lacks the subjectPrefix), or the producer's partitioner is not Java's murmur2",
      action:
        "correct the producer's key or partitioner, then replay, which forwards the event to its owner through Kafka. Without a Kafka intake, send it to the share that the error names, then resolve",
    },
  },
  idempotency_mismatch: { ...RETRIED, label: "the id was already used for different content" },
  start_conflict: {
    ...RETRIED,
    label: "the subject was already started with another input",
    isFailure: false,
    advice: {
      situation: "this start was not run, and the existing instance is not affected",
      action:
        "if it is a new request, send it again under another subject. Then resolve this dead letter",
    },
  },
  causation_depth: { ...RETRIED, label: "the causation chain is too long" },
  missing_machine: { ...RETRIED, label: "the machine is not registered" },
  missed_runs: {
    label: "a schedule missed runs",
    isFailure: false,
    advice: {
      situation: "no worker ran, or an earlier run was still active, so these runs never started",
      action:
        "replay to start them, or resolve if the later run has done their work. To decide in advance, set the schedule's missed option",
    },
    replay: null,
    resolving: { risk: "the runs never started", warning: "does not start the missed runs" },
  },
  possible_duplicate: {
    label: "a redelivered message without an id may be a duplicate",
    isFailure: false,
    advice: {
      situation: "an equal message was already stored, and this one was not processed",
      action:
        "ask the producer's records. If it sent the message once, resolve this dead letter. If it sent it twice, replay",
    },
    replay: "a replay processes the message as a new event",
    resolving: null,
  },
  imported: { ...RETRIED, label: "another service dead-lettered it" },
  instance_done: { ...RETRIED, label: "the instance had already finished", advice: INSTANCE_ENDED },
  too_late: {
    ...RETRIED,
    label: "the cancellation came too late",
    isFailure: false,
    advice: {
      situation: "the saga has passed its point of no return, and was not cancelled",
      action:
        "handle the request another way, for example as a return, then resolve this dead letter",
    },
  },
  unused_event: {
    ...RETRIED,
    label: "the event was deferred and never used",
    isFailure: false,
    advice: INSTANCE_ENDED,
  },
  unknown_outcome: {
    label: "the step may have taken effect, and was not compensated",
    isFailure: false,
    advice: {
      situation: "the step may have taken effect",
      action:
        "check the downstream service first. If the call had no effect or is already undone, resolve this dead letter. If the step has no compensation, correct its effect in the service if needed, then resolve. For a saga, give an answer when you resolve it, so that it can be restarted",
    },
    replay: "a replay runs the step's compensation, if it has one, and does not retry the call",
    resolving: {
      risk: "the step may have taken effect",
      warning:
        "does not run the step's compensation, if it has one, but the saga stops showing an unknown outcome: resolve only if the call had no effect, or you have dealt with its effect",
    },
  },
  unstorable_result: {
    label: "the call succeeded, but its result cannot be stored",
    isFailure: false,
    advice: {
      situation: "the call succeeded, and the instance waits for its result",
      action: "skip the call and supply its result",
    },
    replay:
      "a replay calls the service again with the same idempotency key, so its effect is repeated unless the service deduplicates",
    resolving: {
      risk: "the call succeeded",
      warning: "does not supply the result, so the instance stays stuck at this call",
    },
  },
  dead_letter_state: {
    label: "entered a dead-letter state",
    isFailure: true,
    advice: {
      situation: "the instance has entered a dead-letter state",
      action: "fix the cause, then resume it",
    },
    replay: null,
    resolving: {
      risk: "the instance has failed",
      warning: "does not resume the instance, so any remaining compensations do not run",
    },
  },
  paused: {
    label: "the step failed, and its saga is paused",
    isFailure: true,
    advice: {
      situation: "the saga waits at this step, and has compensated nothing",
      action:
        "fix the cause, then replay: the step runs again with the same idempotency key or request id. To compensate instead, dry-run a cancellation of the saga, which says whether that is still possible",
    },
    replay: null,
    resolving: {
      risk: "the saga waits for a fix",
      warning: "neither continues nor compensates the saga, which stays stuck at this step",
    },
  },
} as const satisfies Record<DeadLetterReason, ReasonTexts>;

/** The reasons of an event that its instance can no longer take. No instance waits for it, and a replay does not help. */
export const UNUSED_REASONS: readonly (string | undefined)[] = [
  "instance_done",
  "start_conflict",
  "too_late",
  "unused_event",
] satisfies DeadLetterReason[];

/** A reason that only a newer release knows is labelled with its code. */
export function reasonTextsOf(reason: string): ReasonTexts {
  return Object.hasOwn(REASON_TEXTS, reason)
    ? REASON_TEXTS[reason as DeadLetterReason]
    : { ...RETRIED, label: reason };
}

/** A paused step that may have taken effect, with the idempotency key or request id that its service knows it by. */
export interface PauseInDoubt {
  readonly kind: "call" | "request";
  readonly key: string;
}

/** The advice for one dead letter: that of its reason, unless its paused step may have taken effect. */
export function adviceOf(reason: string, inDoubt: PauseInDoubt | undefined): ReasonTexts["advice"] {
  if (inDoubt === undefined) return reasonTextsOf(reason).advice;
  const [keyName, confirm] =
    inDoubt.kind === "call"
      ? ["idempotency key", "skip the call and supply its result"]
      : ["request id", "send its reply to the saga"];
  return {
    situation: "the saga is paused, and an attempt of this step may have taken effect",
    action: `look up the ${keyName} '${inDoubt.key}' in the service. If the step took effect, ${confirm}. To try again with the same ${keyName}, replay. To compensate because no attempt took effect, dry-run a cancellation of the saga`,
  };
}

export const UNMARKED_REFUSAL =
  "The service refused the call, which is treated like an outage unless the code throws NonRetryableError.";

/** Explains a pause on a refusal that its code did not mark, such as a library's own 402. */
export function refusalNoteOf(letter: {
  readonly reason: string;
  readonly errors: readonly { readonly isUnmarkedRefusal?: true | undefined }[];
}): string | undefined {
  const isUnmarked = letter.reason === "paused" && letter.errors.at(-1)?.isUnmarkedRefusal;
  return isUnmarked ? UNMARKED_REFUSAL : undefined;
}

export { type CheckCode, checkCodeOf } from "./check-codes.ts";
export {
  EVIDENCE_TEXTS,
  EVIDENCES,
  evidenceTexts,
  type LetterEvidence,
  mixedEvidenceText,
} from "./evidence.ts";
export { foldId, parseFold } from "./folded-causes.ts";
export { isLookupOutcome, LOOKUP_TEXTS } from "./lookups.ts";
export { isLateReport, LATE_COMPENSATION } from "./saga-errors.ts";

/** Why a bulk replay leaves dead letters out, by the keys of `LetterSelection.leftOut`. Each text follows a count. */
export const LEFT_OUT_TEXTS: Readonly<Record<string, string>> = {
  state: "captured from chart states: resume their instances instead",
  unknown_outcome:
    "with an unknown outcome: a replay would run their compensations, so select them separately, by the reason unknown_outcome",
};
