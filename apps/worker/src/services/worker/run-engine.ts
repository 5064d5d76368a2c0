import { randomUUID } from "node:crypto";
import {
  createEngine,
  type Logger,
  type MonitoredEngine,
  type Project,
  type SealKeyRing,
} from "@sagascope/core";
import {
  createAlertSender,
  endAbandonedSessions,
  noteRetention,
  postgresAlertStore,
  postgresRetentionStore,
  retireWorker,
  startAlertWatch,
} from "@sagascope/core/internal";
import {
  createServerPin,
  type EnginePools,
  fromPgPool,
  keepRegistered,
  openEnginePools,
  postgresEngineStores,
  postgresFeedStores,
  type Registration,
} from "@sagascope/core/postgres";
import { migrate } from "@sagascope/database/migrate";
import { checkSchema } from "@sagascope/database/schema-check";
import type { Env } from "../../env.ts";
import { enginePace } from "./engine-pace.ts";
import { logDeadLetters } from "./log-dead-letters.ts";
import { readProcessFacts } from "./process-facts.ts";
import { aborted, atMost, unlessAborted } from "./waits.ts";

const SESSION_SWEEP_MS = 10_000;
/** For each shutdown step that the engine's own deadline does not cover. */
const CLEANUP_MS = 2_000;

/** What a worker needs of the environment. */
export type WorkerEnv = Env & {
  readonly databaseUrl: string;
  /** It was started by `up` or `dev`, which warn before it drains a queue. */
  readonly announcesDrains?: boolean;
};

/** What outlives an engine. None of it was read from the database. */
export interface WorkerContext {
  readonly env: WorkerEnv;
  readonly project: Project;
  readonly keys: SealKeyRing | undefined;
  readonly logger: Logger;
  readonly signal: AbortSignal;
  /** Ids under which this process may still hold leases. */
  readonly workerIds: Set<string>;
  onStarted(engine: MonitoredEngine, machines: readonly string[]): void;
}

/**
 * Run one engine against one run of the database server: until the signal, or until a connection reaches a server that was
 * restarted or replaced. Everything that the engine cached is discarded with it.
 */
export async function runEngine(context: WorkerContext, isReconnect: boolean): Promise<void> {
  const { env, project, logger, signal, workerIds } = context;
  const onWait = (reason: string) => logger.warn("waiting to migrate", { reason });
  await unlessAborted(signal, migrate(directUrlOf(env), undefined, { onWait }));
  const pin = createServerPin();
  const onError = (error: Error) => logger.warn("an idle database connection broke", { error });
  const pools = openEnginePools(env.databaseUrl, onError, { pin });
  const sql = fromPgPool(pools.work);
  const sweeps = setInterval(() => void sweepSessions(pools, logger), SESSION_SWEEP_MS);
  let registration: Registration | undefined;
  try {
    await unlessAborted(signal, prepare(context, pools));
    registration = await unlessAborted(
      signal,
      keepRegistered(sql, project, { logger, isReconnect, rollbackMs: env.rollbackMs }),
    );
    const retention = { policy: env.retention, letters: project.letterRetention ?? {} };
    await unlessAborted(signal, noteRetention(sql, project.name, retention));
    const { engine, workerId } = assemble(context, pools, registration);
    workerIds.add(workerId);
    await engine.start();
    const alerts = startAlertWatch({
      store: postgresAlertStore(sql, context.keys),
      owner: workerId,
      send: createAlertSender(env.alertHosts),
      logger,
    });
    context.onStarted(
      engine,
      registration.charts.map(({ machineId }) => machineId),
    );
    await aborted(signal, pin.changed);
    if (signal.aborted) logger.info("worker stopping");
    else logger.warn("PostgreSQL was restarted or replaced; discarding cached state");
    const alertsStopped = alerts.stop();
    await engine.stop(pin.changed.aborted ? 0 : env.pace.stopMs);
    await atMost(CLEANUP_MS, alertsStopped);
  } finally {
    clearInterval(sweeps);
    await atMost(CLEANUP_MS, registration?.release());
    await pools.close();
  }
}

function directUrlOf(env: WorkerEnv): string {
  return env.directDatabaseUrl ?? env.databaseUrl;
}

async function prepare({ project, logger, workerIds }: WorkerContext, pools: EnginePools) {
  for (const workerId of workerIds) {
    await retireWorker(fromPgPool(pools.work), project.name, workerId);
    workerIds.delete(workerId);
  }
  for (const difference of await checkSchema(pools.work)) {
    logger.warn("the database schema differs from the migrations", { ...difference });
  }
}

function assemble(
  { env, project, keys, logger }: WorkerContext,
  pools: EnginePools,
  { charts }: Registration,
) {
  const { leaseMs, effectLeaseMs, heartbeatMs } = env.leases;
  const facts = readProcessFacts();
  const workerId = `${facts.host}:${facts.pid}:${randomUUID().slice(0, 8)}`;
  const stores = postgresEngineStores({
    pools,
    connectionString: directUrlOf(env),
    project: project.name,
    workerId,
    leaseMs,
    sessionGraceMs: env.sessionGraceMs,
    effectLeaseMs,
    logger,
  });
  const feeds = postgresFeedStores(fromPgPool(pools.feeds, { prepared: true }), {
    project: project.name,
    workerId,
    workerLeaseMs: leaseMs,
  });
  const retention = {
    store: postgresRetentionStore(fromPgPool(pools.work)),
    policy: env.retention,
  };
  const engine = createEngine({
    ...{ project, charts, stores, feeds, keys, logger, retention },
    ...enginePace(env.pace),
    timings: { balanceMs: heartbeatMs, effectLeaseMs },
    ...facts,
    onResult: logDeadLetters(logger),
  });
  return { engine, workerId };
}

async function sweepSessions(pools: EnginePools, logger: Logger): Promise<void> {
  try {
    const pids = await endAbandonedSessions(fromPgPool(pools.work));
    if (pids.length > 0) logger.warn("terminated abandoned worker sessions", { pids });
  } catch (error) {
    logger.warn("could not check for abandoned worker sessions", { error });
  }
}
