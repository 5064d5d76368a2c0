import { isClosed } from "../../../kernel/next-gate.ts";
import { isWithdrawn } from "../../../ports/call-limits.ts";
import type {
  CallToPark,
  GateChange,
  GateKey,
  GateStore,
  StoredGate,
} from "../../../ports/gates.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { EffectRow } from "../rows.ts";
import { keyOf } from "../table.ts";
import { rankOfRow } from "./due-calls.ts";
import { withLeaseUndone } from "./memory-effect-store.ts";
import { putEffect } from "./put-effect.ts";
import { pauseTimeoutOf } from "./step-timeouts.ts";

/** {@link GateStore} in process memory. */
export function memoryGateStore(db: MemoryDatabase, project: string): GateStore {
  const rowKeyOf = ({ target, part }: GateKey): string => keyOf(project, target, part);

  const listPaused = (): readonly string[] =>
    db.pauses
      .rows()
      .filter((row) => row.project === project && isPaused(db, project, row.target))
      .map(({ target }) => target);

  const listWaiting = (): (EffectRow & { readonly gate: GateKey })[] =>
    db.openEffects
      .rows()
      .filter(
        (row): row is EffectRow & { readonly gate: GateKey } =>
          row.gate !== undefined && row.project === project && row.status === "pending",
      );

  const findObstacle = ({ id, gate, targets }: CallToPark): GateKey | undefined => {
    const target = listPaused().find((paused) => targets.includes(paused));
    if (target !== undefined) return { target, part: "" };
    const row = gate && db.gates.get(rowKeyOf(gate));
    return isClosed(row?.state) && String(row?.probeId) !== id ? gate : undefined;
  };

  const applyChange = ({ target, part, before, state, releases }: GateChange): boolean => {
    const key = rowKeyOf({ target, part });
    const stored = db.gates.get(key);
    if (stored && JSON.stringify(stored.state) !== JSON.stringify(before)) return false;
    // Probes ignore priority, or a high-priority call that always fails would keep the gate closed.
    const rankOf = isClosed(state) ? () => 0 : rankOfRow;
    const released = (releases > 0 ? listWaiting() : [])
      .filter(({ gate, parkedAtMs }) => parkedAtMs !== undefined && rowKeyOf(gate) === key)
      .sort((first, second) => Number(first.parkedAtMs) - Number(second.parkedAtMs))
      .sort((first, second) => rankOf(second) - rankOf(first))
      .slice(0, releases);
    for (const row of released)
      putEffect(db, { ...row, gate: undefined, parkedAtMs: undefined, dueAtMs: db.nowMs() });
    const probeId = isClosed(state) ? (released[0]?.id ?? stored?.probeId) : undefined;
    if (state === undefined) db.gates.remove(key);
    else db.gates.put(key, { project, target, part, state, probeId });
    return stored !== undefined || state !== undefined;
  };

  return {
    async read() {
      const gates = new Map<string, StoredGate>();
      for (const { target, part, state, probeId, ...row } of db.gates.rows()) {
        if (row.project !== project) continue;
        const hasEnded =
          probeId !== undefined && db.effects.get(keyOf(probeId))?.status !== "pending";
        const gate = { target, part, state, ...(hasEnded && { isProbeUnused: true as const }) };
        gates.set(rowKeyOf(gate), { ...gate, backlog: "none" });
      }
      for (const { gate, parkedAtMs } of listWaiting()) {
        const known = gates.get(rowKeyOf(gate));
        const isReady = parkedAtMs !== undefined || known?.backlog === "ready";
        gates.set(rowKeyOf(gate), { ...known, ...gate, backlog: isReady ? "ready" : "delayed" });
      }
      return { gates: [...gates.values()], paused: listPaused() };
    },

    update: async (changes) => db.transaction(() => changes.filter(applyChange)),

    park: async (call) =>
      db.transaction(() => {
        const gate = findObstacle(call);
        const own = call.gate && db.gates.get(rowKeyOf(call.gate));
        if (own && String(own.probeId) === call.id)
          db.gates.put(rowKeyOf(own), { ...own, probeId: undefined });
        if (gate === undefined) return false;
        const row = db.effects.get(call.id);
        if (row?.status !== "pending" || String(row.token) !== call.token) return true;
        const isCancelled = isWithdrawn(row) && !call.isWithdrawn;
        const dueAtMs = db.nowMs() + (isCancelled ? 0 : call.deadlineInMs);
        const parked = { gate, parkedAtMs: db.nowMs(), dueAtMs, errors: call.errors };
        putEffect(db, { ...withLeaseUndone(row), ...parked });
        pauseTimeoutOf(db, row);
        return true;
      }),

    pause: async (pause) =>
      db.transaction(() => db.pauses.put(keyOf(project, pause.target), { ...pause, project })),

    resume: async (target) => db.transaction(() => void db.pauses.remove(keyOf(project, target))),
  };
}

export function isPaused(db: MemoryDatabase, project: string, target: string): boolean {
  const pause = db.pauses.get(keyOf(project, target));
  return pause !== undefined && (pause.endsAtMs ?? Infinity) > db.nowMs();
}
