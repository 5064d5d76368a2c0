import type { EngineStores, UpkeepStore, WakeUps } from "../../ports/engine-stores.ts";
import { hasExpired } from "./commit/write-receipt.ts";
import { purgeLetters } from "./dead-letters/purge-letters.ts";
import { memoryEffectStore } from "./effects/memory-effect-store.ts";
import { memoryGateStore } from "./effects/memory-gate-store.ts";
import { memoryLaneStore } from "./lanes/memory-lane-store.ts";
import type { MemoryDatabase } from "./memory-database.ts";
import type { MemoryWorker } from "./memory-worker.ts";
import { endBlockedCommands } from "./operations/end-blocked-commands.ts";
import { memoryCommandStore } from "./operations/memory-command-store.ts";
import { memoryIntakeStore } from "./outbox/memory-intake-store.ts";
import { memoryScheduleStore } from "./outbox/schedule-events.ts";
import { catchUp, runDueSchedules } from "./projects/schedules.ts";
import { memoryReplayJobStore } from "./replay-jobs/memory-replay-job-store.ts";
import { keyOf } from "./table.ts";
import { checkSealKeys } from "./workers/check-seal-keys.ts";
import { memoryWorkerStore } from "./workers/memory-worker-store.ts";

/**
 * An engine's stores for one worker, backed by an in-memory database. They pass the same contract tests as the Postgres
 * stores; data is lost when the process exits.
 */
export function memoryEngineStores(db: MemoryDatabase, worker: MemoryWorker): EngineStores {
  return {
    name: "memory",
    excludesOlderWorkers: () => true,
    predictShard: () => undefined, // A commit here cannot store a start event.
    checkSealKeys: async (ring) => checkSealKeys(db, worker, ring),
    lanes: memoryLaneStore(db, worker),
    effects: memoryEffectStore(db, worker),
    gates: memoryGateStore(db, worker.project),
    commands: memoryCommandStore(db, worker),
    jobs: memoryReplayJobStore(db, worker),
    workers: memoryWorkerStore(db, worker),
    charts: {
      findChart: async (chartId) => db.charts.get(keyOf(chartId)),
      findVersion: async (machineId, version) =>
        db.charts
          .rows()
          .filter((row) => row.machineId === machineId && row.version === version)
          .sort((first, second) => second.id - first.id)[0],
      async listVersions(machineId) {
        const charts = db.charts.rows().filter((row) => row.machineId === machineId);
        const newestFirst = charts.sort((first, second) => second.id - first.id);
        return [...new Set(newestFirst.map(({ version }) => version))];
      },
      async listRunningCharts() {
        const running = db.instances.rows().filter(({ status }) => status === "active");
        const ids = [...new Set(running.map(({ chartId }) => chartId))];
        return ids.filter((id) => db.charts.get(keyOf(id))?.project === worker.project);
      },
      listSubscriptions: async () =>
        db.subscriptions
          .rows()
          .filter(({ project }) => project === worker.project)
          .map(({ topic, type, sink, kind, event }) => ({ topic, type, sink, kind, event })),
    },
    schedule: {
      ...memoryScheduleStore(db),
      runDueSchedules: async (lettersOf) => runDueSchedules(db, worker.project, lettersOf),
      catchUp: async (name, missed) => catchUp(db, worker.project, name, missed),
    },
    intake: memoryIntakeStore(db, worker),
    upkeep: memoryUpkeepStore(db, worker),
    wakeUps: memoryWakeUps(db, worker.project),
  };
}

function memoryUpkeepStore(db: MemoryDatabase, { project }: MemoryWorker): UpkeepStore {
  return {
    ensurePartitions: async () => undefined,
    // Dead letters are counted directly, so there are no tallies.
    foldTallies: async () => undefined,
    rollUpTallies: async () => undefined,
    // Nothing to index: only the console and the alerts use these, and they read PostgreSQL.
    indexFields: async () => false,
    groupFailures: async () => false,
    indexLeftEffects: async () => false,
    tallyOutcomes: async () => false,
    indexOrders: async () => false,
    judgeStalls: async () => undefined,
    recordSize: async () => undefined,
    endBlockedCommands: async () => db.transaction(() => endBlockedCommands(db, project)),
    forgetExpiredReceipts: async () =>
      db.transaction(() => {
        const expired = db.receipts.rows().filter((row) => hasExpired(db, row));
        for (const { scope, key } of expired) db.receipts.remove(keyOf(scope, key));
        return expired.length;
      }),
    foldCounts: async () => undefined, // Nothing to fold: counts are summed as they are written.
    recordPipes: async () => undefined, // Nothing to record: only the console displays queue samples.
    forgetOldCounts: async () => 0,
    purgeLetters: async (retention) => db.transaction(() => purgeLetters(db, project, retention)),
  };
}

function memoryWakeUps(db: MemoryDatabase, project: string): WakeUps {
  return {
    async listen(onWake) {
      const stop = db.onWake(project, onWake);
      onWake();
      return { close: async () => void stop() };
    },
  };
}
