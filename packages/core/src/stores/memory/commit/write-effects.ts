import { isOrderedAction } from "../../../ports/ordered-actions.ts";
import type { EffectRecord } from "../../../ports/records.ts";
import type { EffectWrite, StepCommit } from "../../../ports/step-commit.ts";
import { findNextAction } from "../effects/next-action.ts";
import { putEffect } from "../effects/put-effect.ts";
import { toEffectRecord } from "../effects/to-effect-record.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { MemoryWorker } from "../memory-worker.ts";
import type { EffectRow } from "../rows.ts";
import { shardOf } from "../shard-of.ts";

/**
 * Store a commit's new service calls.
 *
 * @returns the calls that are not queued, leased to this worker and with their first attempt counted
 */
export function writeEffects(
  db: MemoryDatabase,
  worker: MemoryWorker,
  { machineId, subject, effects }: StepCommit,
): readonly EffectRecord[] {
  return effects.flatMap(({ call, isQueued, ...effect }: EffectWrite) => {
    const row: EffectRow = {
      ...effect,
      id: db.next("effect"),
      project: worker.project,
      shard: shardOf(subject),
      machineId,
      subject,
      call: JSON.stringify(call),
      priority: call.priority,
      status: "pending",
      attempts: isQueued ? 0 : 1,
      deaths: 0,
      alone: false,
      token: 1,
      dueAtMs: db.nowMs(),
      leasedBy: isQueued ? undefined : worker.workerId,
      leasedUntilMs: isQueued ? undefined : db.nowMs() + worker.effectLeaseMs,
      startedAtMs: isQueued ? undefined : db.nowMs(),
      errors: [],
      output: undefined,
      late: undefined,
      commandId: effect.commandId,
      replay: effect.replay,
    };
    putEffect(db, row);
    if (isQueued) return [];
    const record = toEffectRecord(db, row);
    const isNext = isOrderedAction(row) && findNextAction(db, row)?.id === record.id;
    return isNext ? { ...record, isNextAction: true } : record;
  });
}
