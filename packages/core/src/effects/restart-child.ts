import { atEngineTime } from "../kernel/engine-time.ts";
import { awaitsOperator, leavesOf, mayStillChange } from "../ledger/ledger-standing.ts";
import type { MachineRuntime } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { restartSaga, type SagaRestart } from "../planner/saga/restart-saga.ts";
import { awaitedChildOf } from "../ports/child-calls.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { EffectRecord, InstanceRecord } from "../ports/records.ts";
import type { StepCommit } from "../ports/step-commit.ts";

/** Whether a call is to run its failed child again, because an operator restarted or resumed the parent. */
export function asksForRestart({ call, replay }: EffectRecord, child: InstanceRecord): boolean {
  const hasReusedKey = call.restartsChild === true || call.forEach?.groupKey !== undefined;
  return (
    replay?.restartsChildAt === child.revision ||
    (hasReusedKey && awaitedChildOf(call.progress) === undefined)
  );
}

/** The operator's command has checked that the restart is safe, unless the child has had a new dead letter or repair since. */
export function canRestart(child: InstanceRecord, ledger: readonly LedgerEntry[]): boolean {
  const isBusy = leavesOf(ledger).some(
    ({ entry, path }) =>
      entry.isPending ||
      mayStillChange(entry) ||
      awaitsOperator(entry) ||
      path.some((one) => one.child?.phase === "failed"),
  );
  return child.phase !== "failed" && !isBusy;
}

/**
 * The first step of a child's new run. It is committed together with the parking of the parent's call, and not sent as a
 * command, so that the call can never take the earlier run's outcome for the new one's.
 *
 * @throws {StepFailedError} if the child's code throws
 */
export function planChildRestart(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  { id, commandId, causeEventId, causeDepth, call }: EffectRecord,
  restart: SagaRestart,
): StepCommit {
  const cause = {
    kind: "command",
    id: commandId ?? id,
    causeEventId,
    causeDepth,
    correlationId: restart.instance.correlationId,
    ...(call.traceparent === undefined ? {} : { traceparent: call.traceparent }),
  } as const;
  const { commit } = atEngineTime(env.clock, () => restartSaga(env, runtime, restart, cause));
  // Stored without a lease, because this is not the child's lane.
  return { ...commit, effects: commit.effects.map((effect) => ({ ...effect, isQueued: true })) };
}
