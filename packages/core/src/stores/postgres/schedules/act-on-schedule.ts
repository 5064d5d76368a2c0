import { OperationRefusedError } from "../../../operations/errors.ts";
import { checkedReason } from "../../../operations/jobs/job-request.ts";
import {
  planManualRun,
  type ScheduleFacts,
  type SchedulePlan,
  skipAllDue,
} from "../../../schedules/plan-runs.ts";
import type { ScheduleState } from "../../../schedules/schedule-state.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { SqlPool } from "../sql.ts";
import { lockSchedules, readScheduleFacts, writeSchedule } from "./schedule-rows.ts";

const OUTCOMES = { pause: "paused", resume: "resumed", run: "started" } as const;

/** An operator's request to pause or resume a schedule, or to run it now. */
export interface ScheduleAction {
  readonly project: string;
  readonly name: string;
  readonly action: keyof typeof OUTCOMES;
  readonly actor: string;
  readonly reason: string | undefined;
}

/**
 * Apply the action, and audit it in the same transaction.
 *
 * @returns the subject of the run that `run` started
 * @throws {OperationRefusedError} if the project has no such schedule, or the action does not apply to it now
 * @throws {ReplayRefusedError} if no reason is given
 */
export async function actOnSchedule(
  pool: SqlPool,
  { project, name, action, actor, reason }: ScheduleAction,
): Promise<{ readonly subject: string | undefined }> {
  const kept = checkedReason(`schedule ${action}`, reason);
  return pool.transaction("change schedule", async (sql) => {
    const [state] = await lockSchedules(sql, project, { name });
    if (state?.nextAtMs === undefined)
      throw new OperationRefusedError(`project '${project}' has no schedule '${name}'`);
    const plan = planScheduleAction(state, action, await readScheduleFacts(sql, project, name));
    await writeSchedule(sql, project, plan);
    const subject = plan.events[0]?.envelope.subject;
    const target = `schedule:${project}/${name}`;
    const entry = { actor, action: `schedule ${action}`, target, outcome: OUTCOMES[action] };
    await appendAudit(sql, [{ ...entry, ...kept, detail: subject ? { subject } : {} }]);
    return { subject };
  });
}

/** @throws {OperationRefusedError} if the action does not apply to the schedule now */
export function planScheduleAction(
  state: ScheduleState,
  action: ScheduleAction["action"],
  facts: ScheduleFacts,
): Pick<SchedulePlan, "state" | "events"> {
  const refuse = (why: string): never => {
    throw new OperationRefusedError(`schedule '${state.schedule.name}' ${why}`);
  };
  if (action === "run") {
    if (facts.activeRun !== undefined && state.schedule.overlap !== "allow")
      refuse(
        `does not allow overlapping runs, and '${facts.activeRun}' is still active: wait for that run, or cancel it`,
      );
    const plan = planManualRun(state, facts);
    return plan.state.lastSubject === state.lastSubject ? refuse("was run just now") : plan;
  }
  const isPaused = action === "pause";
  if (state.isPaused === isPaused) refuse(isPaused ? "is already paused" : "is not paused");
  // Skip the occurrences that came due during the pause, so that they do not count as missed. No worker may have been
  // running to skip them.
  const skipped = skipAllDue({ ...state, isPaused: true }, facts.nowMs);
  return { state: { ...skipped, isPaused }, events: [] };
}
