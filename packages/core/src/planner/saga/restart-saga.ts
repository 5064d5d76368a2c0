import { startInstance } from "../../instances/step.ts";
import type { StepResult } from "../../instances/step-result.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { contextOf } from "../../ledger/entries/saga-progress.ts";
import { keptKeysOf } from "../../ledger/kept-keys.ts";
import { keysToReuse, refusalsToRepeat } from "../../ledger/reused-keys.ts";
import { recordsFirstUndo } from "../../ledger/step-history/request-undos.ts";
import { decideStep } from "../../ledger/step-history/step-decision.ts";
import { stepHistoryOf } from "../../ledger/step-history/step-history.ts";
import type { ParentLink } from "../../ports/child-calls.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { InstanceRecord, SagaRecords } from "../../ports/records.ts";
import {
  type CarriedKeys,
  findStepCall,
  ownUndoOf,
  reusedKeysOf,
  runOf,
  type SkipAnswers,
  skipAnswersOf,
} from "../../ports/saga-snapshot.ts";
import { requestOfLetter } from "../../ports/saga-work-keys.ts";
import type { StepCommit } from "../../ports/step-commit.ts";
import { parseRequestId } from "../../sagas/request-id.ts";
import { findStep, type SagaModel } from "../../sagas/saga-model.ts";
import { RESTART_EVENT } from "../../sagas/saga-names.ts";
import { roundOf } from "../../sagas/saga-round.ts";
import { buildStepCommit, type StepCause } from "../build-step-commit.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import { startAndStep } from "../take-step.ts";
import { keyOfStepCall } from "./saga-calls.ts";

/** A saga that has ended, and what its next run starts from. */
export interface SagaRestart {
  readonly instance: InstanceRecord;
  readonly ledger: readonly LedgerEntry[];
  /** Undefined if the store cannot list them. */
  readonly records: SagaRecords | undefined;
  /** The output of the saga's schema, which is not run again. */
  readonly input: JsonValue;
  /** Set if a call of the saga's parent restarts it. */
  readonly parent?: ParentLink;
}

/**
 * The first step of a saga's new run, and its commit.
 *
 * @throws {StepFailedError} if the saga's code throws
 */
export function restartSaga(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  { instance, ledger, records, input, parent }: SagaRestart,
  cause: Omit<StepCause, "event">,
): { readonly step: StepResult; readonly commit: StepCommit } {
  const { compiled, saga } = runtime;
  const type = saga?.startEvent;
  const first =
    type === undefined
      ? startInstance(compiled, input)
      : startAndStep(compiled, { type, payload: input });
  const carried = saga && carriedKeys(saga, instance, ledger, records);
  const context = { ...first.context, ...(saga && keptRounds(saga, instance, carried)) };
  // An empty `stepCalls` discards the failed run's calls.
  const snapshot = { ...(first.snapshot as JsonObject), context, stepCalls: {} };
  const step = { ...first, context, snapshot };
  const restart = { ...cause, event: RESTART_EVENT };
  const commit = buildStepCommit(env, runtime, instance.subject, instance, step, restart, [], {
    carried,
    answers: saga && compensatedRequests(saga, instance, ledger),
    parent,
  });
  return { step, commit };
}

/** A step whose key is repeated returns to that key's round, so that its provider receives the same arguments again. */
function keptRounds(
  saga: SagaModel,
  instance: InstanceRecord,
  carried: CarriedKeys | undefined,
): JsonObject {
  const rounds = [...saga.calls.values()].flatMap(({ name, rounds }) => {
    const [key] = reusedKeysOf(carried, name) ?? [];
    const { left: _left, ...round } = roundOf(contextOf(instance.snapshot), name);
    const isOfRound = key !== undefined && key === (keyOfStepCall(instance, name) ?? key);
    return rounds && isOfRound && round.round > 1 ? [[name, round] as const] : [];
  });
  return rounds.length === 0 ? {} : { rounds: Object.fromEntries(rounds) };
}

function carriedKeys(
  saga: SagaModel,
  instance: InstanceRecord,
  ledger: readonly LedgerEntry[],
  records: SagaRecords = { calls: [], letters: [] },
): CarriedKeys {
  const { snapshot } = instance;
  const reused = keysToReuse(saga, instance, ledger);
  const isSpent = ({ step, key = "", compensation, answer }: LedgerEntry): boolean =>
    ownUndoOf(runOf(snapshot), key) !== "undo" ||
    // The command has landed since its compensation was sent and skipped, so the compensation may have run first.
    (answer === "kept" && skipAnswersOf(snapshot)?.[key]?.answer === "no-effect") ||
    skipAnswersOf(snapshot)?.[key]?.isCompensated === true ||
    recordsFirstUndo(records.letters.filter((one) => requestOfLetter(one)?.ofStep === key)) ||
    (compensation !== undefined &&
      compensation.error === undefined &&
      findStepCall(snapshot, step)?.compensationReply === undefined);
  const reusedKeys = new Set<unknown>(Object.values(reused).flat());
  const kept = ledger.filter(({ key }) => reusedKeys.has(key));
  const spent = kept.filter(
    (entry) => findStep(saga, entry.step)?.kind === "request" && isSpent(entry),
  );
  const spentUndos = spent.flatMap(({ key }) => key ?? []);
  const answered = kept.filter((one) => one.compensation ?? one.deadLetterId ?? one.answer);
  const unanswered = answered.flatMap((entry) => {
    const { key = "", child } = entry;
    const undo = child
      ? undefined
      : decideStep(stepHistoryOf({ instance, records }, entry)).repeats;
    return undo ? [{ key, undo }] : [];
  });
  // A request's own id is repeated anyway, unless it is spent.
  const repeated = unanswered
    .filter(({ key, undo }) => undo.key !== `${key}:undo`)
    .map(({ key, undo }) => [key, undo.key] as const);
  const doubtedUndos = new Set([
    ...(runOf(snapshot)?.doubtedUndos ?? []),
    ...unanswered
      .filter(({ key, undo }) => parseRequestId(key) && undo.order !== "after")
      .map(({ undo }) => undo.key),
  ]);
  // The new run no longer recognises the id `:undo` of a request that is compensated, or whose compensation has another id.
  const replaced = ledger.filter(
    (entry) =>
      entry.state === "undone" ||
      spent.includes(entry) ||
      repeated.some(([key]) => key === entry.key),
  );
  const isUnconfirmed = (entry: LedgerEntry): boolean =>
    parseRequestId(entry.key) !== undefined &&
    stepHistoryOf({ instance, records }, entry).undos.some(
      ({ key, outcome, isCrossed }) =>
        key === `${entry.key}:undo` && outcome === "open" && !isCrossed,
    );
  const openUndos = [
    ...(runOf(snapshot)?.openUndos ?? []),
    ...replaced.filter(isUnconfirmed).flatMap(({ key }) => key ?? []),
  ];
  // A reply to an earlier run's compensation is recognised by its id.
  const earlier = Object.entries(runOf(snapshot)?.undoKeys ?? {}).filter(
    ([key]) => parseRequestId(key) && !reusedKeys.has(key),
  );
  const undoKeys = [...earlier, ...repeated];
  const inEffect = keptKeysOf(saga, ledger, records);
  const refusals = refusalsToRepeat(saga, ledger);
  return {
    reused: { ...reused, ...Object.fromEntries(refusals.map(({ step, key }) => [step, [key]])) },
    ...(refusals.length > 0 && { refusedKeys: refusals.map(({ key }) => key) }),
    ...(inEffect.length > 0 && { kept: inEffect }),
    ...(spentUndos.length > 0 && { spentUndos }),
    ...(openUndos.length > 0 && { openUndos }),
    ...(doubtedUndos.size > 0 && { doubtedUndos: [...doubtedUndos] }),
    ...(undoKeys.length > 0 && { undoKeys: Object.fromEntries(undoKeys) }),
    reliesOnOperator: answered.length > 0 || kept.some(({ child }) => child),
  };
}

/**
 * The compensated requests that the ledger must still list after the restart: those with an operator's answer or a dead
 * letter, and those whose reply may yet arrive.
 */
function compensatedRequests(
  saga: SagaModel,
  { snapshot, revision }: InstanceRecord,
  ledger: readonly LedgerEntry[],
): SkipAnswers | undefined {
  const answers = skipAnswersOf(snapshot) ?? {};
  const { results } = (snapshot as { readonly context: { readonly results?: JsonObject } }).context;
  const compensated = ledger.flatMap(({ step, key = "", state, deadLetterId, isSuperseded }) => {
    const hasSucceeded = Object.hasOwn(results ?? {}, step);
    const isListed = deadLetterId !== undefined || Object.hasOwn(answers, key) || !hasSucceeded;
    const isRequest = findStep(saga, step)?.kind === "request";
    const answer = { answer: "undone", revision: revision + 1, isCompensated: true } as const;
    return isRequest && isListed && state === "undone" && !isSuperseded
      ? [[key, { ...answer, ...(hasSucceeded && { hasSucceeded }) }] as const]
      : [];
  });
  return compensated.length === 0 ? undefined : Object.fromEntries(compensated);
}
