import { randomUUID } from "node:crypto";
import type { EngineOptions, Logger, MonitoredEngine, Project, SealKeyRing } from "@sagascope/core";
import {
  claimShare,
  createAlertSender,
  createEngineWith,
  endAbandonedSessions,
  listTopicUses,
  noteRetention,
  postgresAlertStore,
  postgresReceiverStore,
  postgresRetentionStore,
  releaseShare,
  retireWorker,
  sharedTopicWarningsOf,
  startAlertWatch,
  startReceiverWatch,
  waitAtMost,
  whenReleaseIsRefused,
} from "@sagascope/core/internal";
import type { HandOver } from "@sagascope/core/internal/worker-types";
import {
  createServerPin,
  type DatabasePassword,
  type EnginePools,
  fromPgPool,
  keepRegistered,
  openEnginePools,
  postgresEngineStores,
  postgresFeedStores,
  type Registration,
} from "@sagascope/core/postgres";
import { listNewerMigrations } from "@sagascope/database/migrate";
import { checkSchema } from "@sagascope/database/schema-check";
import type { Env } from "../../env.ts";
import { engineLimitsFromEnv } from "./engine-limits.ts";
import { logDeadLetters } from "./log-dead-letters.ts";
import { prepareSchema } from "./prepare-schema.ts";
import { readProcessFacts } from "./process-facts.ts";
import { aborted, unlessAborted } from "./waits.ts";

const SESSION_SWEEP_MS = 10_000;
/** The time limit for each shutdown step that the engine's own deadline does not cover. */
const CLEANUP_MS = 2_000;

export type EngineSettings = Pick<
  Env,
  | "directDatabaseUrl"
  | "sealKeys"
  | "share"
  | "sessionGraceMs"
  | "leases"
  | "pace"
  | "rollbackMs"
  | "retention"
  | "alertHosts"
> & {
  readonly databaseUrl: string;
  readonly password?: DatabasePassword | undefined;
  /** Whether to apply pending migrations. If false, a pending migration is an error. */
  readonly migrate?: boolean;
};

/** State that survives an engine restart. None of it was read from the database. */
export interface WorkerContext {
  readonly env: EngineSettings;
  readonly project: Project;
  /** The part of `project` that this worker's share runs. */
  readonly ownProject: Project;
  readonly keys: SealKeyRing | undefined;
  readonly logger: Logger;
  readonly signal: AbortSignal;
  readonly handOver?: HandOver;
  /** The worker ids under which this process may still hold leases. */
  readonly workerIds: Set<string>;
}

/** A migrated database in which the project is registered. */
interface Session {
  readonly options: EngineOptions;
  readonly workerId: string;
  readonly pools: EnginePools;
  /** Aborted when a connection reaches a server that was restarted or replaced. */
  readonly serverChanged: AbortSignal;
  /** Aborted when the database requires a newer release. */
  readonly refused: AbortSignal;
}

/**
 * Run one engine until the signal is aborted, or until a connection finds that the database server was restarted or
 * replaced. Everything that the engine cached is discarded with it.
 *
 * @throws {ReleaseTooOldError} after stopping the engine, if the database requires a newer release
 */
export function runEngine(
  context: WorkerContext,
  isReconnect: boolean,
  onStarted: (engine: MonitoredEngine, machines: readonly string[]) => void,
): Promise<void> {
  const { env, logger, signal } = context;
  return withSession(context, isReconnect, async (session) => {
    const { options, workerId, pools, serverChanged, refused } = session;
    const engine = createEngineWith(context.handOver, options);
    await engine.start();
    const alerts = startAlertWatch({
      store: postgresAlertStore(fromPgPool(pools.work), context.keys),
      owner: workerId,
      send: createAlertSender(env.alertHosts),
      logger,
    });
    const receivers = startReceiverWatch({
      project: context.project,
      store: postgresReceiverStore(fromPgPool(pools.work)),
      logger,
    });
    onStarted(
      engine,
      options.charts.map(({ machineId }) => machineId),
    );
    await aborted(signal, serverChanged, refused);
    if (signal.aborted || refused.aborted) logger.info("worker stopping");
    else logger.warn("PostgreSQL was restarted or replaced; discarding cached state");
    const watchesStopped = Promise.all([alerts.stop(), receivers.stop()]);
    await engine.stop(serverChanged.aborted || refused.aborted ? 0 : env.pace.stopMs);
    await waitAtMost(CLEANUP_MS, watchesStopped);
  });
}

/** Prepare the database and register the project for as long as `use` runs, then close every connection. */
export async function withSession<Result>(
  context: WorkerContext,
  isReconnect: boolean,
  use: (session: Session) => Promise<Result>,
): Promise<Result> {
  const { env, project, logger, signal, workerIds } = context;
  const { password, migrate = true } = env;
  await unlessAborted(signal, prepareSchema(directUrlOf(env), migrate, logger, password));
  const pin = createServerPin();
  const onError = (error: Error) => logger.warn("an idle database connection broke", { error });
  const pools = openEnginePools(env.databaseUrl, onError, { pin, password });
  const refused = whenReleaseIsRefused(pools.work, pools.relaxed, pools.feeds);
  const sql = fromPgPool(pools.work);
  const sweeps = setInterval(() => void sweepSessions(pools, logger), SESSION_SWEEP_MS);
  let registering: Promise<Registration> | undefined;
  let isShareNew = false;
  try {
    await unlessAborted(signal, prepare(context, pools));
    isShareNew = await unlessAborted(signal, claimShare(sql, env.share));
    registering = keepRegistered(sql, project, { logger, isReconnect, rollbackMs: env.rollbackMs });
    const registration = await unlessAborted(signal, registering);
    const retention = { policy: env.retention, letters: project.letterRetention ?? {} };
    await unlessAborted(signal, noteRetention(sql, project.name, retention));
    const topicUses = await unlessAborted(signal, listTopicUses(sql, project));
    for (const problem of sharedTopicWarningsOf(project, topicUses))
      logger.warn("a shared topic will cause dead letters", { problem });
    const { options, workerId } = assemble(context, pools, registration);
    workerIds.add(workerId);
    const result = await use({ options, workerId, pools, serverChanged: pin.changed, refused });
    refused.throwIfAborted();
    return result;
  } catch (error) {
    if (isShareNew)
      await waitAtMost(CLEANUP_MS, Promise.allSettled([releaseShare(sql, [...workerIds])]));
    throw refused.reason ?? error;
  } finally {
    clearInterval(sweeps);
    const released = registering?.then((registration) => registration.release());
    await waitAtMost(CLEANUP_MS, Promise.allSettled([released]));
    await pools.close();
  }
}

function directUrlOf(env: EngineSettings): string {
  return env.directDatabaseUrl ?? env.databaseUrl;
}

async function prepare({ project, logger, workerIds }: WorkerContext, pools: EnginePools) {
  for (const workerId of workerIds) {
    await retireWorker(fromPgPool(pools.work), project.name, workerId);
    workerIds.delete(workerId);
  }
  const migrations = await listNewerMigrations(pools.work);
  if (migrations.length > 0)
    logger.info("a newer release has migrated the database, and allows this one", { migrations });
  for (const difference of await checkSchema(pools.work)) {
    if (migrations.length > 0 && difference.kind !== "missing") continue;
    logger.warn("the database schema differs from the migrations", { ...difference });
  }
}

function assemble(
  { env, project, ownProject, keys, logger }: WorkerContext,
  pools: EnginePools,
  { charts }: Registration,
) {
  const { leaseMs, effectLeaseMs, heartbeatMs } = env.leases;
  const facts = readProcessFacts();
  const workerId = `${facts.host}:${facts.pid}:${randomUUID().slice(0, 8)}`;
  const stores = postgresEngineStores({
    pools,
    connectionString: directUrlOf(env),
    password: env.password,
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
  const options: EngineOptions = {
    project: ownProject,
    share: env.share,
    charts,
    stores,
    feeds,
    keys,
    logger,
    retention,
    ...engineLimitsFromEnv(env.pace),
    timings: { balanceMs: heartbeatMs, effectLeaseMs },
    ...facts,
    onResult: logDeadLetters(logger),
  };
  return { options, workerId };
}

async function sweepSessions(pools: EnginePools, logger: Logger): Promise<void> {
  try {
    const pids = await endAbandonedSessions(fromPgPool(pools.work));
    if (pids.length > 0) logger.warn("terminated abandoned worker sessions", { pids });
  } catch (error) {
    logger.warn("could not check for abandoned worker sessions", { error });
  }
}
