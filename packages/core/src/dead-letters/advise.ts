// The one adviser on dead letters, for the diagnosis, the console, the CLI and alerts. Browser-safe.

import {
  type AdvisedAction,
  type AdvisedStep,
  adviseOnStep,
  EQUAL_LETTER_NOTE,
  type StepAdvice,
} from "./advise-on-step.ts";
import type { DeadLetterReason } from "./letter.ts";
import { LATE_COMPENSATION } from "./saga-errors.ts";

/** Whether a dead letter's instance can use its work: now (`ready`), in a `later` state, or never again (`past`). */
export interface LetterStanding {
  readonly kind: "ready" | "later" | "missing" | "past";
  readonly hasEnded?: true;
  /** The states that take the event. For `later`, only those that the instance can still reach. */
  readonly takenIn?: readonly string[];
  /**
   * For an event that is `past`, or that a wait would compensate: the events of its type that the instance has taken, compared by
   * their data. `reported` if none is equal, but another dead letter may hold the same event. `mixed` is for a group whose members
   * differ or were not all compared. Absent if the stored events do not decide it.
   */
  readonly earlierEvents?: "equal" | "reported" | "different" | "none" | "mixed" | undefined;
}

/** A paused step that may have taken effect, with the idempotency key or request id that its service knows it by. */
export interface PauseInDoubt {
  readonly kind: "call" | "request";
  readonly key: string;
}

/** What is known of a dead letter, or of a group with one cause. */
export interface AdvisedLetter {
  readonly reason: string;
  readonly source?: string;
  /** What the advice calls the event. Default: "the event". */
  readonly eventName?: string;
  readonly errors?: readonly { name: string; isUnmarkedRefusal?: true | undefined }[];
  readonly step?:
    | { readonly isCompensation: boolean; readonly hasCompensation: boolean }
    | undefined;
  /** Set for the call of a chart or XState machine, which has no compensation. */
  readonly isMachineCall?: true | undefined;
  readonly inDoubt?: PauseInDoubt;
  /** Whether an attempt may have taken effect. Replaces `inDoubt` for a group, which has no single key. */
  readonly isInDoubt?: boolean;
  readonly hasSucceeded?: true | undefined;
  readonly differingFields?: readonly string[] | undefined;
}

export interface Advice extends Omit<StepAdvice, "situation"> {
  /** What happened, as a lower-case clause. Absent for a failure that needs only a retry, because its error describes it. */
  readonly situation?: string | undefined;
  /** What resolving discards or leaves undone, even if it is not advised. Continues "Resolving …". */
  readonly resolving: string;
  /** Set if a replay fails again until this has happened. */
  readonly replayAfter?: "a fix" | "the start" | "reaching that state";
  /** Set for an event that blocks no instance, and that an unedited replay cannot deliver. */
  readonly isUnused?: boolean;
}

/** `actions` is a list, or a map from kind to explanation in order of preference. */
type Draft = Partial<Omit<Advice, "actions">> & {
  actions: Advice["actions"] | { [kind in AdvisedAction["kind"]]?: string };
};
type Adviser = (letter: AdvisedLetter, standing: LetterStanding) => Draft;

/** Texts are clauses without a capital or a full stop. */
interface Reason {
  readonly label: string;
  /** False if the dead letter reports an outcome, which its error describes, instead of failed attempts. */
  readonly isFailure: boolean;
  /** Set if the only fault of the event is that its instance could not take it at the time. */
  readonly isMistimed?: true;
  /** What a replay does, unless it is a plain retry. */
  readonly replay?: string;
  /** See {@link Advice.resolving}. */
  readonly resolving: string;
  readonly advise: Adviser;
}

const DISCARDS_EVENT = "discards the event, which its instance has not processed";
const BY_HAND = "first handle it by hand, for example by refunding a payment";

/** What to do before resolving an event that its instance can no longer take. */
const BEFORE_DISCARDING = {
  equal:
    "The instance has already taken an event of this type with equal data. So this is a repeat and needs no handling, unless the producer intended two events.",
  reported: EQUAL_LETTER_NOTE,
  different: `The instance has taken an event of this type, but with other data. So this is not a repeat: ${BY_HAND}.`,
  none: `The instance has taken no event of this type. So this is not a repeat: ${BY_HAND}.`,
  mixed: `The page of each dead letter says whether it repeats an event that its instance has taken. If it does not, ${BY_HAND}.`,
  unknown: `The stored events do not show whether the instance has taken an equal one. If it has not, ${BY_HAND}.`,
} as const;

function beforeDiscarding({ earlierEvents }: LetterStanding): string {
  return BEFORE_DISCARDING[earlierEvents ?? "unknown"];
}

const retry: Adviser = ({ reason, source = "", isInDoubt }, standing) => {
  const { kind, hasEnded } = standing;
  const situation = `its instance has ${hasEnded ? "ended" : "moved on"}, so a replay would change nothing`;
  const first = {
    envelope: beforeDiscarding(standing),
    effect: "If an attempt took effect, first undo or keep that.",
  }[source];
  if (kind === "past") return { situation, actions: { resolve: first ?? "" } };
  if (source === "state" && kind === "missing")
    return { situation: "its instance no longer exists", actions: { resolve: "" } };
  if (source === "state") return { actions: { resume: "Fix the cause, then resume." } };
  // Routing and transitions are pure, so only a change of the code or the data changes their result.
  if (reason !== "corrupt" && !["envelope", "intake"].includes(source))
    return {
      notes: isInDoubt ? ["An earlier attempt may have taken effect."] : [],
      actions: { replay: "Fix the cause, then replay.", resolve: "" },
    };
  const actions = { replay: "Deploy a fix or edit the data, then replay.", resolve: "" };
  return { situation: "an unchanged replay fails again", actions, replayAfter: "a fix" };
};

const FAILED = {
  isFailure: true,
  resolving: "discards the message or call, which is never tried again",
  advise: retry,
} as const;

/** The advice on an event that had come at the wrong time. `arrival` continues "the event …". */
function mistimed(
  arrival: string,
  { eventName = "the event" }: AdvisedLetter,
  standing: LetterStanding,
): Draft {
  const { kind, hasEnded, takenIn = [] } = standing;
  const [head, states] = [`${eventName} ${arrival}`, takenIn.join(" or ")];
  const actions = { replay: "Replay to deliver it.", resolve: "" };
  if (kind === "ready" && standing.earlierEvents === "equal")
    return {
      situation: `${head}, and may be a repeat of an event that the saga has taken or compensated`,
      actions: { resolve: "Force a replay only if its sender intended two events." },
    };
  if (kind === "ready") return { situation: `${head}, and can be replayed now`, actions };
  if (kind === "missing") {
    const situation = `${eventName} has no instance, and cannot start one`;
    return {
      situation,
      actions: { ...actions, replay: "Replay once the instance has started." },
      replayAfter: "the start",
    };
  }
  if (kind === "later") {
    const situation = `${head}, and needs a replay in the state ${states}, which the instance can still reach`;
    return {
      situation,
      actions: { ...actions, replay: "Replay it in that state." },
      replayAfter: "reaching that state",
    };
  }
  const end = hasEnded ? "has ended" : "has moved on";
  const situation = `${head}, and the instance ${end}${states && `: only the state ${states} takes it`}`;
  return { situation, actions: { resolve: beforeDiscarding(standing) } };
}

const MISTIMED = { isFailure: false, isMistimed: true, resolving: DISCARDS_EVENT } as const;

export const REASON_TEXTS = {
  max_attempts: { ...FAILED, label: "all attempts failed" },
  unknown_event: { ...FAILED, label: "no route for this event type" },
  corrupt: { ...FAILED, label: "the message is malformed or does not fit its schema" },
  idempotency_mismatch: { ...FAILED, label: "the id was already used for different content" },
  causation_depth: { ...FAILED, label: "the causation chain is too long" },
  missing_machine: { ...FAILED, label: "the machine is not registered" },
  imported: { ...FAILED, label: "another service dead-lettered it" },
  no_instance: {
    ...MISTIMED,
    label: "its instance was never started",
    isFailure: true,
    advise: (letter, standing) => mistimed("arrived before the start", letter, standing),
  },
  // Only releases before 0.12 have written `early_event` and `instance_done`.
  early_event: {
    ...MISTIMED,
    label: "the event arrived before the state that takes it",
    advise(letter, standing) {
      const draft = mistimed("arrived early", letter, standing);
      const rewind =
        "Or rewind the instance to that state or an earlier one, and replay once it is in that state.";
      return standing.kind === "past" ? { ...draft, actions: { ...draft.actions, rewind } } : draft;
    },
  },
  instance_done: {
    ...MISTIMED,
    label: "the instance had already finished",
    isFailure: true,
    advise: (letter, standing) => ({
      ...mistimed(
        standing.hasEnded ? "arrived too late" : "arrived when an earlier run had ended",
        letter,
        standing,
      ),
      isUnused: standing.kind === "past",
    }),
  },
  unused_event: {
    ...MISTIMED,
    label: "its instance did not use the event",
    advise: (letter, standing) => ({
      ...mistimed("was not used", letter, standing),
      isUnused: standing.kind === "past",
    }),
  },
  start_conflict: {
    label: "the subject was already started with another input",
    isFailure: false,
    resolving: "discards this start, so an order or request that it carries never runs",
    advise: ({ differingFields: fields }, { kind }) =>
      kind === "missing"
        ? {
            situation: "the instance of the first start no longer exists",
            actions: { replay: "Replay to run this start.", resolve: "" },
          }
        : {
            situation: `the subject was already started with another input${fields?.length ? `, which differs in ${fields.join(", ")}` : ""}`,
            actions: {
              resolve: "Resolve it if it only repeats the first request.",
              edit: "If it is a new request, edit the dead letter to have another subject, and replay it.",
            },
            isUnused: true,
          },
  },
  too_late: {
    label: "the cancellation came too late",
    isFailure: false,
    resolving: "discards the cancellation",
    advise: () => ({
      situation: "the cancellation came too late",
      actions: {
        resolve:
          "The instance can no longer be cancelled, so first handle the request another way, such as a return.",
      },
      isUnused: true,
    }),
  },
  foreign_subject: {
    ...FAILED,
    label: "the subject belongs to another database",
    advise: () => ({
      situation:
        "the Kafka key is probably not the subject (it is JSON, or lacks the subjectPrefix), or the producer's partitioner is not Java's murmur2",
      actions: {
        replay:
          "Correct the producer, then replay, which forwards the event to its owner through Kafka.",
        resolve: "Without a Kafka intake, first send it to the share that the error names.",
      },
    }),
  },
  missed_runs: {
    label: "a schedule missed runs",
    isFailure: false,
    resolving: "discards the missed runs",
    advise: () => ({
      situation: "no worker ran, or an earlier run was still active, so these runs never started",
      actions: {
        replay:
          "Replay to start them. To handle missed runs automatically, set the schedule's 'missed' option.",
        resolve: "Resolve if a later run has done their work.",
      },
    }),
  },
  possible_duplicate: {
    label: "a redelivered message without an id may be a duplicate",
    isFailure: false,
    replay: "a replay processes the message as a new event",
    resolving: "discards this copy of the message",
    advise: (_letter, { kind }) => ({
      situation: "an equal message was already stored, and this one was not processed",
      actions:
        kind === "past"
          ? { resolve: `If the producer intended two messages, ${BY_HAND}.` }
          : {
              resolve: "Resolve if the producer sent it once.",
              replay: "Replay if it sent it twice.",
            },
    }),
  },
  unknown_outcome: {
    label: "the step may have taken effect, and was not compensated",
    isFailure: false,
    replay: "a replay runs the step's compensation, if it has one, and does not retry the call",
    resolving:
      "does not run the step's compensation, if it has one, but the instance stops showing an unknown outcome: resolve only if the call had no effect, or you have dealt with its effect",
    advise({ errors, hasSucceeded, step, isMachineCall }, { earlierEvents }) {
      const name = errors?.at(-1)?.name;
      const undo = isMachineCall || step?.hasCompensation === false ? "none" : "available";
      return adviseOnStep({
        kind: "unknown-outcome",
        compensation: name === LATE_COMPENSATION ? "confirmed" : undo,
        hasSucceeded: hasSucceeded || name === "LateSuccess" || undefined,
        isCompensation: step?.isCompensation,
        isWanted: true,
        hasEqualLetter: earlierEvents === "reported" || undefined,
      });
    },
  },
  unstorable_result: {
    label: "the call succeeded, but its result cannot be stored",
    isFailure: false,
    replay:
      "a replay calls the service again with the same idempotency key, so its effect is repeated unless the service deduplicates",
    resolving:
      "does not supply the result, so an instance that waits for it stays stuck at this call",
    advise: (_letter, { kind, hasEnded }) =>
      kind === "ready" && !hasEnded
        ? {
            situation: "the call succeeded, and the instance waits for its result",
            actions: [
              {
                kind: "skip",
                explanation: "Skip the call and supply its result, and do not repeat it.",
                needsResult: true,
              },
            ],
          }
        : {
            situation: "the call succeeded, and no instance waits for its result",
            actions: { resolve: "" },
            resolving: "leaves its effect in place",
          },
  },
  dead_letter_state: {
    ...FAILED,
    label: "entered a dead-letter state",
    resolving: "does not resume the instance, so any remaining compensations do not run",
    advise: (letter, standing) =>
      letter.step?.isCompensation && standing.kind === "ready"
        ? adviseOnStep({ kind: "compensation-failed" })
        : retry(letter, standing),
  },
  paused: {
    label: "the step failed, and its saga is paused",
    isFailure: true,
    resolving: "neither continues nor compensates the saga, which stays stuck at this step",
    advise({ inDoubt, isInDoubt = inDoubt !== undefined, errors, source, step }, { kind }) {
      if (kind !== "ready")
        return {
          situation: "its saga is no longer paused",
          actions: { resolve: "" },
          resolving: "only closes this report",
        };
      const isRequest = source === "state";
      const advice = adviseOnStep({
        kind: "stopped",
        isInDoubt,
        isRequest,
        key: inDoubt?.key,
        mayCancel: true,
        isCompensation: step?.isCompensation,
        isUnmarkedRefusal: errors?.at(-1)?.isUnmarkedRefusal,
      });
      // A replay of a call's dead letter resumes exactly that call.
      const actions = advice.actions.map((one) =>
        one.kind === "resume" && !isRequest ? ({ ...one, kind: "replay" } as const) : one,
      );
      return { ...advice, actions };
    },
  },
} as const satisfies Record<DeadLetterReason, Reason>;

/** A reason that only a newer release knows is labelled with its code. */
export function reasonTextsOf(reason: string): Reason {
  return Object.hasOwn(REASON_TEXTS, reason)
    ? REASON_TEXTS[reason as DeadLetterReason]
    : { ...FAILED, label: reason };
}

/**
 * What to do about an open dead letter. Without a standing, its instance is assumed to be ready.
 *
 * @param step - the diagnosis's facts about its step, which are more exact than those of the dead letter
 */
export function adviseOn(
  letter: AdvisedLetter,
  standing: LetterStanding = { kind: "ready" },
  step?: AdvisedStep,
): Advice {
  const reason = reasonTextsOf(letter.reason);
  const draft: Draft = step ? adviseOnStep(step) : reason.advise(letter, standing);
  const { resolving = reason.resolving } = draft;
  const listed: Advice["actions"] = Array.isArray(draft.actions)
    ? draft.actions
    : Object.entries(draft.actions).map(
        ([kind, explanation]) => ({ kind, explanation }) as AdvisedAction,
      );
  const actions = listed.map((action) =>
    action.kind === "resolve"
      ? { ...action, explanation: `${action.explanation} Resolving ${resolving}.`.trim() }
      : action,
  );
  return { ...draft, resolving, actions };
}

/** The situation and the notes, followed by the explanation of each action. */
export function adviceText({
  situation,
  notes = [],
  actions,
}: Pick<Advice, "situation" | "notes" | "actions">): string {
  const lead = situation?.replace(/^./, (first) => first.toUpperCase()).concat(".") ?? [];
  const explanations = actions.map(({ explanation, warning = [] }) => [explanation, warning]);
  return [lead, notes, explanations].flat(3).filter(Boolean).join(" ");
}
