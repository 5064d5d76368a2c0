import { startInstance } from "../../instances/step.ts";
import type { StepResult } from "../../instances/step-result.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import type { ParentLink } from "../../ports/child-calls.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import {
  findStepCall,
  ownUndoOf,
  reusedKeysOf,
  runOf,
  type SagaRun,
  type SkipAnswers,
  skipAnswersOf,
} from "../../ports/saga-snapshot.ts";
import type { StepCommit } from "../../ports/step-commit.ts";
import { findStep, type SagaModel } from "../../sagas/saga-model.ts";
import { RESTART_EVENT } from "../../sagas/saga-names.ts";
import { buildStepCommit, type StepCause } from "../build-step-commit.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import { startAndStep } from "../take-step.ts";
import { keysToReuse } from "./reused-keys.ts";

/** A saga that has ended, and what its next run starts from. */
export interface SagaRestart {
  readonly instance: InstanceRecord;
  readonly ledger: readonly LedgerEntry[];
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
  { instance, ledger, input, parent }: SagaRestart,
  cause: Omit<StepCause, "event">,
): { readonly step: StepResult; readonly commit: StepCommit } {
  const { compiled, saga } = runtime;
  const type = saga?.startEvent;
  const first =
    type === undefined
      ? startInstance(compiled, input)
      : startAndStep(compiled, { type, payload: input });
  // An empty `stepCalls` discards the failed run's calls.
  const step = { ...first, snapshot: { ...(first.snapshot as JsonObject), stepCalls: {} } };
  const restart = { ...cause, event: RESTART_EVENT };
  const commit = buildStepCommit(env, runtime, instance.subject, instance, step, restart, [], {
    carried: saga && carriedKeys(saga, instance, ledger),
    answers: saga && compensatedRequests(saga, instance, ledger),
    parent,
  });
  return { step, commit };
}

function carriedKeys(
  saga: SagaModel,
  instance: InstanceRecord,
  ledger: readonly LedgerEntry[],
): Pick<SagaRun, "reused" | "spentUndos"> {
  const { snapshot } = instance;
  const reused = keysToReuse(saga, instance, ledger);
  const isSpent = ({ step, key = "", compensation, answer }: LedgerEntry): boolean =>
    ownUndoOf(runOf(snapshot), key) !== "undo" ||
    // The command has landed since its compensation was sent and skipped, so the compensation may have run first.
    (answer === "kept" && skipAnswersOf(snapshot)?.[key]?.answer === "no-effect") ||
    skipAnswersOf(snapshot)?.[key]?.isCompensated === true ||
    (compensation !== undefined &&
      compensation.error === undefined &&
      findStepCall(snapshot, step)?.compensationReply === undefined);
  const spentUndos = ledger
    .filter(
      ({ step, key = "" }) =>
        findStep(saga, step)?.kind === "request" && reusedKeysOf({ reused }, step)?.includes(key),
    )
    .filter(isSpent)
    .flatMap(({ key }) => key ?? []);
  return spentUndos.length === 0 ? { reused } : { reused, spentUndos };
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
