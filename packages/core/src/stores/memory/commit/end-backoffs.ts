import type { StepCommit } from "../../../ports/step-commit.ts";
import { putEffect } from "../effects/put-effect.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { keyOf } from "../table.ts";

/** Apply a commit's `effect-due` and `timer-due` settlements. */
export function endBackoffs(
  db: MemoryDatabase,
  { machineId, subject, settlements }: StepCommit,
): void {
  for (const settlement of settlements) {
    if (settlement.kind === "effect-due") {
      const row = db.effects.get(settlement.effectId);
      if (row?.status !== "pending" || String(row.token) !== settlement.token) continue;
      putEffect(db, { ...row, dueAtMs: Math.min(row.dueAtMs, db.nowMs()) });
      // A call that waits at a closed gate becomes its probe.
      const key = keyOf(row.project, row.gate?.target ?? "", row.gate?.part ?? "");
      const gate = db.gates.get(key);
      if (gate !== undefined) db.gates.put(key, { ...gate, probeId: row.id });
    } else if (settlement.kind === "timer-due") {
      const key = keyOf(machineId, subject, settlement.ref);
      const row = db.timers.get(key);
      if (row?.revision === settlement.revision && row.dueAtMs > db.nowMs())
        db.timers.put(key, { ...row, dueAtMs: db.nowMs(), lastDeliveryId: db.last("delivery") });
    }
  }
}
