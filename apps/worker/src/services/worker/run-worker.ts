import { setTimeout as delay } from "node:timers/promises";
import { jsonLogger, type MonitoredEngine, parseSealKeys, SagascopeError } from "@sagascope/core";
import { brokersOf, sqlStateOf } from "@sagascope/core/internal";
import { checkDatabase } from "../up/check-database.ts";
import { announceDrains } from "./announce-drains.ts";
import { startHealthServer, type WorkerStatus } from "./health-server.ts";
import { loadProject } from "./load-project.ts";
import { readProcessFacts } from "./process-facts.ts";
import { reportCopyQueues, reportToParent } from "./report-to-parent.ts";
import { runEngine, type WorkerContext, type WorkerEnv } from "./run-engine.ts";
import { startTracing } from "./start-tracing.ts";
import { atMost } from "./waits.ts";

const RETRY_MS = 1_000;
/** For closing brokers and flushing traces. */
const CLOSE_MS = 5_000;
const LOCK_TIMEOUT_SQLSTATE = "55P03";

/** What the health port reports on. */
interface WorkerState {
  hasStarted: boolean;
  engine?: MonitoredEngine;
}

/**
 * Run the project's machines, effects, timers and feeds until the signal, then finish what is held and leave.
 *
 * @throws {InvalidProjectError | InvalidChartError} if the project cannot be used
 * @throws {CannotStartError} if the database cannot be reached at the start
 */
export async function runWorker(env: WorkerEnv, signal: AbortSignal): Promise<void> {
  const state: WorkerState = { hasStarted: false };
  const status = (): WorkerStatus => {
    if (signal.aborted) return "stopping";
    return state.engine?.status() ?? (state.hasStarted ? "database-unavailable" : "starting");
  };
  const { healthPort: port, healthHost: host } = env;
  const inputs = () => state.engine?.inputs?.() ?? [];
  const health =
    port === undefined ? undefined : await startHealthServer({ port, host }, status, inputs);
  try {
    await work(env, signal, state);
  } catch (error) {
    const isRefusal = error instanceof SagascopeError && error.fault !== "infrastructure";
    if (env.announcesDrains && isRefusal && !state.hasStarted)
      await reportToParent({ refusal: error.message });
    throw error;
  } finally {
    await health?.close();
  }
}

async function work(env: WorkerEnv, signal: AbortSignal, state: WorkerState): Promise<void> {
  const facts = readProcessFacts();
  const logger = jsonLogger((line) => facts.writeLine(line), {
    level: env.debug ? "debug" : "info",
  });
  const declared = await loadProject(env.project);
  const keys = env.sealKeys === undefined ? undefined : parseSealKeys(env.sealKeys);
  const storage = { databaseUrl: env.databaseUrl, keys };
  const project = env.announcesDrains ? await announceDrains(declared, storage, signal) : declared;
  await checkDatabase(env.databaseUrl);
  if (env.directDatabaseUrl !== undefined) await checkDatabase(env.directDatabaseUrl);
  if (keys === undefined)
    logger.warn("no seal keys: original payloads of dead letters are not stored");
  const stopTracing = await startTracing(env.otlpEndpoint, { protocol: env.otlpProtocol, logger });
  try {
    await runEngines(state, {
      ...{ env, project, keys, logger, signal, workerIds: new Set() },
      onStarted(engine, machines) {
        if (state.hasStarted) logger.info("PostgreSQL outage ended", { stateReloaded: true });
        else logger.info("worker started", { project: project.name, machines });
        if (env.announcesDrains && !state.hasStarted) void reportCopyQueues(project);
        state.hasStarted = true;
        state.engine = engine;
      },
    });
  } finally {
    const flushed = stopTracing().catch((error: unknown) =>
      logger.warn("spans were lost", { error }),
    );
    const closed = brokersOf(project).map((broker) => broker.close());
    await atMost(CLOSE_MS, Promise.allSettled([flushed, ...closed]));
  }
}

/** A first start fails fast, since the cause is usually configuration. After that, the worker waits for its database. */
async function runEngines(state: WorkerState, context: WorkerContext): Promise<void> {
  const { signal, logger } = context;
  while (!signal.aborted) {
    try {
      await runEngine(context, state.hasStarted);
    } catch (error) {
      if (signal.aborted) return;
      if (error instanceof SagascopeError && error.fault !== "infrastructure") throw error;
      if (!state.hasStarted && sqlStateOf(error) !== LOCK_TIMEOUT_SQLSTATE) throw error;
      logger.warn("PostgreSQL is not ready; retrying", { error });
      await delay(RETRY_MS);
    }
    state.engine = undefined;
  }
}
