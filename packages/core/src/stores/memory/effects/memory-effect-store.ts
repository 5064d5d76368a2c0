import type { JsonObject } from "../../../kernel/json.ts";
import { valueAt } from "../../../kernel/json-pointer.ts";
import { readJson } from "../../../kernel/read-json.ts";
import { isWithdrawn, LARGE_QUEUE, WITHDRAWN_QUEUE } from "../../../ports/call-limits.ts";
import type { EffectStore, LaneChoice } from "../../../ports/engine-store.ts";
import type { KeyNote } from "../../../ports/key-notes.ts";
import { createPriorityAdmission } from "../../../ports/priority-admission.ts";
import type { EffectRecord } from "../../../ports/records.ts";
import { queueRangeOf, type ServiceLimit } from "../../../projects/service-limits.ts";
import { addCounts } from "../counts/add-counts.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { MemoryWorker } from "../memory-worker.ts";
import type { EffectRow } from "../rows.ts";
import { keyOf } from "../table.ts";
import { workerDied } from "../worker-died.ts";
import { memoryAbandonedCalls, noteEnding } from "./abandoned-call-store.ts";
import { admitCalls, findPermitId, reportPermit } from "./call-permits.ts";
import { countDueCalls, rankOfRow, takeOnly } from "./due-calls.ts";
import { findLaterWork } from "./find-later-work.ts";
import { memoryItemStore } from "./memory-item-store.ts";
import { findNextAction } from "./next-action.ts";
import { putEffect } from "./put-effect.ts";
import { pauseTimeouts, restartTimeout, startTimeout, timeoutsOf } from "./step-timeouts.ts";
import { toEffectRecord } from "./to-effect-record.ts";

const LATE: ReadonlySet<string> = new Set(["cancelled", "failed", "dead"]);

/** {@link EffectStore} of one worker in process memory. */
export function memoryEffectStore(db: MemoryDatabase, worker: MemoryWorker): EffectStore {
  const pending = (id: string): EffectRow | undefined => {
    const row = db.effects.get(id);
    return row?.status === "pending" ? row : undefined;
  };
  const findOwnCall = (id: string): EffectRow | undefined => {
    const row = pending(id);
    return row?.leasedBy === worker.workerId ? row : undefined;
  };

  const admitByPriority = createPriorityAdmission();

  const lease = (row: EffectRow): EffectRecord => {
    startTimeout(db, row);
    const claimed = {
      ...withNewAttempt(db, row),
      startedAtMs: row.startedAtMs ?? db.nowMs(),
      claimedAtMs: db.nowMs(),
      isWoken: false,
      gate: undefined,
      parkedAtMs: undefined,
      token: row.token + 1,
      leasedBy: worker.workerId,
      leasedUntilMs: db.nowMs() + worker.effectLeaseMs,
    };
    putEffect(db, claimed);
    return toEffectRecord(db, claimed);
  };

  return {
    ...memoryAbandonedCalls(db, worker),
    ...memoryItemStore(db),

    claimEffects: async (shards, limit, except = [], _bytesMax = 0, largeLimit = limit, only) =>
      db.transaction(() => {
        const isQueued = inQueuesOf(except);
        let largeCount = 0;
        const due = claimable(db, worker.project).filter(
          (row) => shards.includes(row.shard) && !isQueued(row),
        );
        return takeOnly(due, only)
          .filter(({ queue }) => queue !== LARGE_QUEUE || ++largeCount <= largeLimit)
          .sort((first, second) => Number(isWithdrawn(second)) - Number(isWithdrawn(first)))
          .slice(0, limit)
          .map(lease);
      }),

    listDueCalls: async (shards, countMax) =>
      db.transaction(() =>
        countDueCalls(
          claimable(db, worker.project).filter(({ shard }) => shards.includes(shard)),
          countMax,
        ),
      ),

    deferCalls: async (calls) =>
      db.transaction(() => {
        for (const { id, token, isLarge } of calls) {
          const row = findOwnCall(id);
          if (row === undefined || String(row.token) !== token) continue;
          putEffect(db, {
            ...withLeaseUndone(row),
            ...(isLarge && { queue: row.queue ?? LARGE_QUEUE }),
          });
          pauseTimeouts(db, timeoutsOf(db, row));
        }
      }),

    async claimLimited(service, limit, onNext = () => undefined) {
      const listDue = () => claimable(db, worker.project).filter(inQueuesOf([service]));
      const priorities = new Set(listDue().map(({ priority }) => priority));
      const waiting = { hasHigh: priorities.has("high"), hasLow: priorities.has("low") };
      return admitByPriority(service, waiting, limit, async ({ slots, only }) =>
        db.transaction(() => {
          const due = listDue().filter((row) => only === undefined || rankOfRow(row) === only.rank);
          const admitted = admitCalls(db, worker, service, due, slots, onNext, only?.lastQueue);
          const calls = admitted.map(({ row, permitId }) => ({ ...lease(row), permitId }));
          return { calls, lastQueue: calls.at(-1)?.queue };
        }),
      );
    },

    hasQueuedCalls: async (service) =>
      db.transaction(() => claimable(db, worker.project).some(inQueuesOf([service]))),

    queueCalls: async (calls) =>
      db.transaction(() => {
        for (const { id, token, queue, timerRef = "" } of calls) {
          const row = findOwnCall(id);
          if (row === undefined || String(row.token) !== token) continue;
          const key = keyOf(row.machineId, row.subject, timerRef);
          const timer = db.timers.get(key);
          if (timer !== undefined) db.timers.put(key, { ...timer, callRef: row.ref });
          putEffect(db, { ...withLeaseUndone(row), queue });
        }
      }),

    reportPermits: async (permits) =>
      db.transaction(() => {
        for (const permit of permits) reportPermit(db, worker, permit);
      }),

    saveProgress: async ({ id, token }, progress) =>
      db.transaction(() => {
        const row = findOwnCall(id);
        if (row === undefined || String(row.token) !== token) return false;
        putEffect(db, { ...row, progress: JSON.stringify(progress) });
        return true;
      }),

    findEarlierProgress: async ({ machineId, subject, ref, revision, call }) => {
      const saved = db.effects
        .rows()
        .filter((row) => row.machineId === machineId && row.subject === subject)
        .filter((row) => row.ref === ref && row.revision < revision)
        .sort((first, second) => second.revision - first.revision)
        .slice(0, call.earlierAttempts ?? 0)
        .find(({ progress }) => progress !== undefined)?.progress;
      return saved === undefined ? undefined : readJson(saved);
    },

    findNextActions: async (instances) => instances.flatMap((key) => findNextAction(db, key) ?? []),

    findOutside: async (ids, shards) =>
      ids.filter((id) => !shards.includes(db.effects.get(id)?.shard ?? -1)),

    reclaimEffects: async ({ lanes, exceptIds }) =>
      db.transaction(() =>
        heldIn(db, worker, lanes)
          .filter(({ id }) => !exceptIds.includes(String(id)))
          .map((row) => {
            const leasedUntilMs = db.nowMs() + worker.effectLeaseMs;
            const claimed = { ...row, token: row.token + 1, leasedUntilMs };
            putEffect(db, claimed);
            restartTimeout(db, row);
            const permitId = findPermitId(db, row);
            return { ...toEffectRecord(db, claimed), ...(permitId && { permitId }) };
          }),
      ),

    markAlone: async (effectId, alone) =>
      db.transaction(() => {
        const row = findOwnCall(effectId);
        if (row !== undefined) putEffect(db, { ...row, alone });
        return row !== undefined;
      }),

    renewEffects: async (ids) =>
      db.transaction(() =>
        ids.filter((id) => {
          const untilMs = db.nowMs() + worker.effectLeaseMs;
          const abandoned = db.abandonedCalls.get(id);
          if (abandoned?.ending === "running")
            db.abandonedCalls.put(id, { ...abandoned, dueAtMs: untilMs });
          const row = findOwnCall(id);
          if (row === undefined) return false;
          putEffect(db, { ...row, leasedUntilMs: untilMs });
          return true;
        }),
      ),

    rescheduleEffect: async (effect, delayMs, errors, gate) =>
      db.transaction(() => {
        const row = pending(effect.id);
        if (row === undefined || String(row.token) !== effect.token) return;
        const dueAtMs = db.nowMs() + (row.queue === WITHDRAWN_QUEUE ? 0 : delayMs);
        putEffect(db, { ...withoutLease(row), dueAtMs, errors, gate });
        addCounts(db, row.machineId, { callsRetried: 1 });
      }),

    findLaterWork: async (effectId, withinMs) => findLaterWork(db, effectId, withinMs),

    recordLateResult: async (effectId, late, ending) =>
      db.transaction(() => {
        const row = db.effects.get(effectId);
        if (row === undefined || !LATE.has(row.status) || row.late !== undefined) return;
        putEffect(db, { ...row, late });
        noteEnding(db, effectId, ending);
      }),

    recordLateAnswer: async (effectId, answer, ending) =>
      db.transaction(() => {
        const row = db.effects.get(effectId);
        if (row === undefined) return;
        putEffect(db, { ...row, late: withAnswer(row.late, answer) });
        noteEnding(db, effectId, ending);
      }),

    recordLookup: async (effectId, found, refusal, note, ending) =>
      db.transaction(() => {
        const row = db.effects.get(effectId);
        if (row === undefined) return;
        const isNew = refusal && !row.errors.some((one) => one.found && one.at === refusal.at);
        putEffect(db, {
          ...(note ? withNote(row, note) : row),
          found: row.found === "applied" ? row.found : found,
          errors: isNew ? [...row.errors, refusal] : row.errors,
        });
        if (row.status !== "pending") noteEnding(db, effectId, ending);
      }),

    recordKeyNote: async (effectId, note) => db.transaction(() => noteCall(db, effectId, note)),

    releaseEffects: async (ids, delayMs = 0, interruption = undefined) =>
      db.transaction(() => {
        for (const id of ids) {
          const row = findOwnCall(id);
          if (row === undefined) continue;
          const attempts = Math.max(0, row.attempts - 1);
          const errors = interruption === undefined ? row.errors : [...row.errors, interruption];
          putEffect(db, { ...withoutLease(row), attempts, errors, dueAtMs: db.nowMs() + delayMs });
        }
      }),
  };
}

function inQueuesOf(services: readonly ServiceLimit[]): (row: EffectRow) => boolean {
  const ranges = services.map(queueRangeOf);
  return ({ queue }) => ranges.some(({ first }) => queue?.startsWith(first));
}

/** Due calls without a live lease, earliest first. */
function claimable(db: MemoryDatabase, project: string): readonly EffectRow[] {
  const nowMs = db.nowMs();
  return db.openEffects
    .rows()
    .filter(
      (row) =>
        row.status === "pending" &&
        row.project === project &&
        row.dueAtMs <= nowMs &&
        (row.leasedUntilMs === undefined || row.leasedUntilMs <= nowMs),
    )
    .sort((first, second) => first.dueAtMs - second.dueAtMs || first.id - second.id);
}

/** Calls that the worker holds in these lanes. */
function heldIn(
  db: MemoryDatabase,
  { project, workerId }: MemoryWorker,
  { kind, names }: LaneChoice,
): readonly EffectRow[] {
  return db.openEffects
    .rows()
    .filter(
      (row) =>
        row.status === "pending" &&
        row.project === project &&
        row.leasedBy === workerId &&
        (kind === "only") ===
          names.some(
            ({ machineId, subject }) => row.machineId === machineId && row.subject === subject,
          ),
    );
}

/**
 * Count a new attempt. An expired lease means that a worker died; that uses up an attempt only if the call was running
 * alone.
 */
function withNewAttempt(db: MemoryDatabase, row: EffectRow): EffectRow {
  if (row.leasedBy === undefined) return { ...row, attempts: row.attempts + 1 };
  const died = { ...row, deaths: row.deaths + 1, alone: false };
  if (!row.alone) return died;
  const errors = [...row.errors, workerDied(db, "call", row.attempts)];
  return { ...died, attempts: row.attempts + 1, errors };
}

function withAnswer(late: JsonObject | undefined, answer: JsonObject): JsonObject {
  if (late === undefined) return answer;
  const { more } = late;
  return { ...late, more: [...(Array.isArray(more) ? more : []), answer] };
}

/** Append a note to a call, unless it has been deleted. */
export function noteCall(db: MemoryDatabase, effectId: string, note: KeyNote): void {
  const row = db.effects.get(effectId);
  if (row !== undefined) putEffect(db, withNote(row, note));
}

function withNote(row: EffectRow, note: KeyNote): EffectRow {
  const { notes = [] } = row;
  const fields = Object.entries(note).filter(
    ([name, value]) => name !== "at" && value !== undefined,
  );
  const isKnown = notes.some((one) =>
    fields.every(([name, value]) => valueAt(one, `/${name}`) === value),
  );
  return isKnown ? row : { ...row, notes: [...notes, note] };
}

/** A call that was never sent has no `startedAtMs` afterwards. */
export function withLeaseUndone(row: EffectRow): EffectRow {
  const attempts = Math.max(0, row.attempts - 1);
  const wasSent = attempts + row.deaths + row.errors.length > 0 || (row.accepted ?? row.progress);
  return { ...withoutLease(row), attempts, startedAtMs: wasSent ? row.startedAtMs : undefined };
}

function withoutLease(row: EffectRow): EffectRow {
  return { ...row, alone: false, leasedBy: undefined, leasedUntilMs: undefined };
}
