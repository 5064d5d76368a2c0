import { type Logger, redactingLogger } from "../../kernel/logger.ts";
import { FORMAT_RELEASE, isReleaseBefore } from "../../kernel/release.ts";
import type { DatabasePassword } from "../../ports/database-password.ts";
import type { EngineStores } from "../../ports/engine-stores.ts";
import { createCallRanks } from "./effects/call-ranks.ts";
import { postgresEffectStore } from "./effects/postgres-effect-store.ts";
import type { EnginePools } from "./engine-pools.ts";
import { postgresGateStore } from "./gates/postgres-gate-store.ts";
import { createAnnouncer } from "./lanes/announcer.ts";
import { postgresLaneStore } from "./lanes/postgres-lane-store.ts";
import { predictShard } from "./lanes/shard-of.ts";
import { postgresCommandStore } from "./operations/postgres-command-store.ts";
import { postgresIntakeStore } from "./outbox/postgres-intake-store.ts";
import { postgresScheduleStore } from "./outbox/promote-scheduled.ts";
import { receiveUnidentified } from "./outbox/receive-unidentified.ts";
import { findChart, findVersion, listVersions } from "./projects/find-chart.ts";
import { listSubscriptions } from "./projects/list-subscriptions.ts";
import { listRunningCharts } from "./projects/list-versions-in-use.ts";
import { advanceJob } from "./replay-jobs/advance-job.ts";
import { catchUp, runDueSchedules } from "./schedules/run-due-schedules.ts";
import { keepPartitions } from "./shares/topic-partitions.ts";
import { fromPgPool } from "./sql.ts";
import { passHeldTimers } from "./timers/pass-held-timers.ts";
import { HOLD_KEY_PREFIX } from "./timers/timer-holds.ts";
import { updateSetting } from "./update-setting.ts";
import { checkSealKeys } from "./workers/check-seal-keys.ts";
import { postgresIntakeReaders } from "./workers/intake-readers.ts";
import { postgresWakeUps } from "./workers/listen.ts";
import { postgresUpkeepStore } from "./workers/postgres-upkeep-store.ts";
import { postgresWorkerStore, type ReleaseSwitches } from "./workers/postgres-worker-store.ts";

export interface PostgresEngineSettings {
  readonly pools: Pick<EnginePools, "work" | "relaxed">;
  /** The database URL for the dedicated LISTEN connection. */
  readonly connectionString: string;
  /** The password for that connection, or a function that returns it. */
  readonly password?: DatabasePassword | undefined;
  readonly project: string;
  /** An id that is unique to this process: a restarted worker has a new id. */
  readonly workerId: string;
  /** How long a shard is held without renewal. */
  readonly leaseMs: number;
  /** How long another worker has to reconnect after its database session broke; 2 s by default. */
  readonly sessionGraceMs?: number;
  readonly effectLeaseMs: number;
  readonly logger: Logger;
}

/** The stores of an engine, on one PostgreSQL database. */
export function postgresEngineStores(given: PostgresEngineSettings): EngineStores {
  const settings = { ...given, logger: redactingLogger(given.logger) };
  const { project, workerId, effectLeaseMs } = settings;
  const sql = fromPgPool(settings.pools.work, { prepared: true });
  const relaxed = fromPgPool(settings.pools.relaxed, { prepared: true });
  let switches: ReleaseSwitches | undefined;
  const owner = {
    project,
    workerId,
    effectLeaseMs,
    ranks: createCallRanks(),
    referenceLengthMin: () => switches?.lengthMin,
    firstKeyTag: () => switches?.firstKeyTag ?? undefined,
  };
  const announcer = createAnnouncer(relaxed);
  let hasCommitted = false;
  const workers = postgresWorkerStore(sql, {
    ...settings,
    onSwitches(read) {
      switches = read;
    },
    hasProgressed() {
      const answer = hasCommitted;
      hasCommitted = false;
      return answer;
    },
  });
  return {
    name: "PostgreSQL",
    excludesOlderWorkers: () =>
      switches !== undefined && !isReleaseBefore(switches.oldestRelease, FORMAT_RELEASE),
    predictShard,
    lanes: postgresLaneStore(sql, relaxed, announcer, owner, () => {
      hasCommitted = true;
    }),
    effects: postgresEffectStore(sql, owner),
    gates: postgresGateStore(sql, project),
    commands: postgresCommandStore(sql, owner),
    jobs: {
      advanceJob: (exceptIds, decide, shards = []) =>
        advanceJob(sql, { project, workerId, shards }, exceptIds, decide),
    },
    workers: {
      ...workers,
      leave: async (stalledOn) => {
        await announcer.flush();
        await workers.leave(stalledOn);
      },
    },
    charts: {
      findChart: (chartId) => findChart(sql, chartId),
      findVersion: (machineId, version) => findVersion(sql, machineId, version),
      listVersions: (machineId) => listVersions(sql, machineId),
      listRunningCharts: () => listRunningCharts(sql, project),
      listSubscriptions: () => listSubscriptions(sql, project),
    },
    checkSealKeys: (ring) => checkSealKeys(sql, owner, ring),
    schedule: {
      ...postgresScheduleStore(sql),
      runDueSchedules: (lettersOf) => runDueSchedules(sql, project, lettersOf),
      catchUp: (name, missed) => catchUp(sql, project, name, missed),
    },
    intake: {
      ...postgresIntakeStore(sql),
      receiveUnidentified: (intake, ...batch) =>
        receiveUnidentified(sql, `recent.${project} ${intake}`, ...batch),
      keepPartitions: (...topic) => keepPartitions(sql, project, ...topic),
      readers: postgresIntakeReaders(sql, owner),
      updateHold: (intake, change) =>
        updateSetting(sql, `${HOLD_KEY_PREFIX}${project} ${intake}`, change),
      passHeldTimers: (held) => passHeldTimers(sql, project, held),
      updateRecord: (intake, change) => updateSetting(sql, `intake.${project} ${intake}`, change),
    },
    upkeep: postgresUpkeepStore(sql, project),
    wakeUps: postgresWakeUps(
      settings.connectionString,
      project,
      settings.logger,
      settings.password,
    ),
  };
}
