// The fields that the planner adds to a saga's snapshot, and their readers.

import type { JsonValue } from "../kernel/json.ts";
import { parseRequestId, type Undo } from "../sagas/request-id.ts";
import type { Answer } from "./ledger-entry.ts";

/** The latest call of a saga step. */
export type StepCall = {
  /**
   * The number in the call's idempotency key, which all its attempts share. Workers of 0.3 compute the key from this
   * field, hence its name.
   */
  readonly revision: number;
  /** The instance revision of the first attempt, if it differs from `revision`. */
  readonly firstRevision?: number;
  /** The idempotency key, if a restart carried it over. */
  readonly key?: string;
  /**
   * The error of an attempt that may have taken effect. Only a later success with the same idempotency key clears it.
   */
  readonly unconfirmed?: string;
  /** For a request step: the id that its reply must carry. */
  readonly requestId?: string;
  /** Set if the request got a failure reply, or a reply that an operator sent. The context keeps neither fact. */
  readonly reply?: "failure" | "operator";
  /** Set if an operator sent the reply to the request's compensation. */
  readonly compensationReply?: "operator";
};

/**
 * The latest call of each saga step, by step name. Stored in the snapshot as `stepCalls`. Calls made by releases before
 * 0.3 are missing, and 0.3 recorded only steps that can be retried or compensated.
 */
export type StepCalls = Readonly<Record<string, StepCall>>;

/** The calls recorded in a snapshot. */
export function stepCallsOf(snapshot: JsonValue | undefined): StepCalls | undefined {
  return (snapshot as { readonly stepCalls?: StepCalls } | undefined)?.stepCalls;
}

/** The latest call of one step. */
export function findStepCall(snapshot: JsonValue | undefined, step: string): StepCall | undefined {
  return findCallIn(stepCallsOf(snapshot), step);
}

export function findCallIn(calls: StepCalls | undefined, step: string): StepCall | undefined {
  return calls !== undefined && Object.hasOwn(calls, step) ? calls[step] : undefined;
}

/** The instance revision of a call's first attempt, which identifies its dead letter. */
export function firstRevisionOf(call: StepCall | undefined): number | undefined {
  return call?.firstRevision ?? call?.revision;
}

/** The idempotency keys or request ids that a restart carries over, by step: one, or one for each item of a `forEach`. */
export type ReusedKeys = Readonly<Record<string, readonly string[]>>;

/** A key that is in effect after a restart, with the dead letter that would report it. */
export type KeptKey = { readonly step: string; readonly key: string } & (
  | {
      readonly ref: string;
      readonly src: string;
      readonly revision: number;
      readonly attempts: number;
    }
  | { readonly command: string; readonly undo: Exclude<Undo, "undo"> }
);

/**
 * What a saga's new keys are made from. Stored in the snapshot as `run`. An instance that started before 0.4 has none
 * until it is restarted, and numbers each key with the revision of its call.
 */
export type SagaRun = {
  /**
   * The number in the keys: the revision at which the saga started, or at which an operator last moved it. A key's
   * number never exceeds the revision of its call, so a new run cannot repeat a key by accident.
   */
  readonly number: number;
  /**
   * The revision that this record is valid for. A worker of an earlier release can restore an old snapshot without
   * renumbering it, and that snapshot's keys may have been undone.
   */
  readonly revision: number;
  /** The id of what started the saga. Without a key tag, it keeps request ids apart from those of a deleted instance. */
  readonly origin?: string;
  /** The keys of the steps that have not been called since the restart. */
  readonly reused?: ReusedKeys;
  /** The reused keys that are not sent, because their refusal stands. See `refusalsToRepeat`. */
  readonly refusedKeys?: readonly string[];
  /** The effects that the restart kept, until the run has used or passed their keys. */
  readonly kept?: readonly KeptKey[];
  readonly isRestarted?: true;
  /** Set once a call has succeeded after a failed attempt. */
  readonly wasRetried?: true;
  /**
   * The reused request ids whose compensation was confirmed before their command landed. A service would drop another
   * compensation with that id as a duplicate.
   */
  readonly spentUndos?: readonly string[];
  /** The request ids, of any run, whose compensation `:undo` was unconfirmed when a restart replaced it with another. It may still be delivered. */
  readonly openUndos?: readonly string[];
  /** The ids of compensations that were first sent while their request was in doubt, and were unconfirmed at a restart. See {@link isDoubtedUndo}. */
  readonly doubtedUndos?: readonly string[];
  /** By a reused key or request id: that of an earlier compensation which may have been made, and which the next one repeats. */
  readonly undoKeys?: Readonly<Record<string, string>>;
  /** See {@link reliesOnOperator}. */
  readonly reliesOnOperator?: boolean;
  /** The ref of the failed compensation, or the name of the paused request, that an operator last repeated. */
  readonly retried?: string;
  /** The id of the envelope that first asked for a cancellation. */
  readonly cancellationId?: string;
  /** The saga's option at the start of the run, until the run has ended or passed its pivot. */
  readonly cancelAfterMs?: number;
};

/** The run recorded in a snapshot. */
export function runOf(snapshot: JsonValue | undefined): SagaRun | undefined {
  return (snapshot as { readonly run?: SagaRun } | undefined)?.run;
}

/** The suffix of the id with which a saga compensates a request itself. */
export function ownUndoOf(run: SagaRun | undefined, requestId: string): Undo {
  const repeated = parseRequestId(run?.undoKeys?.[requestId])?.undo;
  return repeated ?? (run?.spentUndos?.includes(requestId) ? "undo-late" : "undo");
}

/** Whether a compensation's id may have been used up before its request took effect, so that its success settles nothing. */
export function isDoubtedUndo(snapshot: JsonValue, undoId: string): boolean {
  return runOf(snapshot)?.doubtedUndos?.includes(undoId) === true;
}

/**
 * Whether a run goes on from an operator's statement that a provider may still contradict. Only such a run reads its ledger
 * before each step. A restart by a release before 0.8 did not record this.
 */
export function reliesOnOperator(run: SagaRun | undefined): boolean {
  return run?.reliesOnOperator ?? run?.isRestarted ?? false;
}

/** What a restart passes on to the new run. */
export type CarriedKeys = Pick<
  SagaRun,
  | "reused"
  | "refusedKeys"
  | "kept"
  | "spentUndos"
  | "openUndos"
  | "doubtedUndos"
  | "undoKeys"
  | "reliesOnOperator"
>;

/** The keys that a step's next call must reuse. */
export function reusedKeysOf(
  run: Pick<SagaRun, "reused"> | undefined,
  step: string,
): readonly string[] | undefined {
  return run?.reused !== undefined && Object.hasOwn(run.reused, step)
    ? run.reused[step]
    : undefined;
}

/** An operator's answer. It holds until the saga calls the step with that key again, at a later revision. */
export type RecordedAnswer = {
  readonly answer: Answer;
  readonly revision: number;
  /** The answer that the key's dead letter had at the time. Any other answer on that dead letter is later than this one. */
  readonly replaces?: Answer;
  /** Set by a restart for a request that was compensated. Nothing else records that after the restart. */
  readonly isCompensated?: true;
  /** Set for a request whose success reply had arrived, which nothing else records after a restart either. */
  readonly hasSucceeded?: true;
  /** Set if the operator passed over the step itself, instead of its compensation. */
  readonly isStepSkipped?: true;
};

/**
 * The answers that operators gave when they skipped calls or abandoned a pivot, by the key of the step's call, or
 * by the name of a step without one. Stored in the snapshot as `answers`.
 */
export type SkipAnswers = Readonly<Record<string, RecordedAnswer>>;

/** The answers recorded in a snapshot. */
export function skipAnswersOf(snapshot: unknown): SkipAnswers | undefined {
  return (snapshot as { readonly answers?: SkipAnswers } | null | undefined)?.answers;
}

/** The revision at which each wait with a compensation took its event, by step name. Omitted for a saga's first run. */
export function waitRevisionsOf(
  snapshot: JsonValue | undefined,
): Readonly<Record<string, number>> | undefined {
  return (snapshot as { readonly waitRevisions?: Record<string, number> } | undefined)
    ?.waitRevisions;
}
