import { setTimeout as delay } from "node:timers/promises";
import { type Broker, type MonitoredEngine, parseSealKeys, SagascopeError } from "@sagascope/core";
import {
  brokersOf,
  outsideTrace,
  projectOfShare,
  ReleaseTooOldError,
  sqlStateOf,
  throttleRejectedPasswords,
  waitAtMost,
} from "@sagascope/core/internal";
import { shareText } from "@sagascope/core/internal/share";
import { checkDatabase } from "../up/check-database.ts";
import type { InputHealth, WorkerStatus } from "./health-server.ts";
import { runEngine, type WorkerContext } from "./run-engine.ts";

const RETRY_MS = 1_000;
const CLOSE_BROKERS_MS = 5_000;
/** The lock timeout and the idle-in-transaction timeout. A busy database or machine causes them, and no wrong configuration. */
const TIMEOUT_SQLSTATES: readonly unknown[] = ["55P03", "25P03"];

/**
 * How many workers and `runOnce` calls in this process are using each broker. They may overlap, so only the last user
 * closes a shared broker.
 */
const brokerUsers = new WeakMap<Broker, number>();

/** What a worker runs, and the signal that stops it. */
export type WorkerLaunch = Pick<
  WorkerContext,
  "project" | "env" | "logger" | "signal" | "handOver"
>;

/**
 * A worker that may still be starting. Neither `started` nor `stopped` causes an unhandled rejection if it is ignored.
 */
export interface LaunchedWorker {
  /**
   * Resolves to true once the worker has started, or to false if it was stopped first. Rejects, after closing
   * everything, if the worker cannot start.
   */
  readonly started: Promise<boolean>;
  /** Settles when everything is closed. Rejects with the error that ended the worker. */
  readonly stopped: Promise<void>;
  status(): WorkerStatus;
  /** False while the worker is stalled without a database outage. */
  isLive(): boolean;
  inputs(): readonly InputHealth[];
}

/**
 * Run the project until the signal is aborted, across database outages and failovers. Has no process-wide side effects.
 */
export function launchWorker(launch: WorkerLaunch): LaunchedWorker {
  const { project, signal } = launch;
  const { share, databaseUrl, directDatabaseUrl } = launch.env;
  const logger = throttleRejectedPasswords(launch.logger, [databaseUrl, directDatabaseUrl]);
  let engine: MonitoredEngine | undefined;
  let hasStarted = false;
  let hasEnded = false;
  let reportStart: (hasStarted: boolean) => void;
  const firstStart = new Promise<boolean>((resolve) => {
    reportStart = resolve;
  });
  const onStarted = (next: MonitoredEngine, machines: readonly string[]): void => {
    if (hasStarted) logger.info("PostgreSQL outage ended", { stateReloaded: true });
    else
      logger.info("worker started", {
        project: project.name,
        machines,
        ...(share && { share: shareText(share) }),
      });
    hasStarted = true;
    engine = next;
    reportStart(true);
  };

  /**
   * Run a new engine after each database outage. A failure of the first start is thrown at once, since the cause is
   * usually configuration; after that, the worker waits for its database.
   */
  const runEngines = async (context: WorkerContext): Promise<void> => {
    while (!signal.aborted) {
      try {
        await runEngine(context, hasStarted, onStarted);
      } catch (error) {
        if (signal.aborted) return;
        if (error instanceof ReleaseTooOldError) throw error;
        if (error instanceof SagascopeError && error.fault !== "infrastructure") throw error;
        if (!hasStarted && !TIMEOUT_SQLSTATES.includes(sqlStateOf(error))) throw error;
        logger.warn("PostgreSQL is not ready; retrying", { error });
        await delay(RETRY_MS);
      }
      engine = undefined;
    }
  };

  const stopped = outsideTrace(() => withWorkerContext({ ...launch, logger }, runEngines)).finally(
    () => {
      hasEnded = true;
    },
  );
  const started = Promise.race([firstStart, stopped.then(() => false)]);
  started.catch(() => undefined);
  return {
    started,
    stopped,
    status() {
      if (signal.aborted || hasEnded) return "stopping";
      return engine?.status() ?? (hasStarted ? "database-unavailable" : "starting");
    },
    isLive: () => engine?.isLive?.() ?? true,
    inputs: () => engine?.inputs?.() ?? [],
  };
}

/**
 * Check the seal keys and the database, run `use`, and disconnect the project's brokers.
 *
 * @throws {CannotStartError} if the database cannot be reached
 */
export async function withWorkerContext<Result>(
  launch: WorkerLaunch,
  use: (context: WorkerContext) => Promise<Result>,
): Promise<Result> {
  const { project, env, logger } = launch;
  const keys = env.sealKeys === undefined ? undefined : parseSealKeys(env.sealKeys);
  await checkDatabase(env.databaseUrl, env.password);
  if (env.directDatabaseUrl !== undefined) await checkDatabase(env.directDatabaseUrl, env.password);
  if (keys === undefined) {
    logger.warn("no seal keys: original payloads of dead letters are not stored", {
      fix: "set SAGASCOPE_SEAL_KEYS",
    });
  }
  const brokers = brokersOf(project);
  const countUsers = (broker: Broker, change: number): number => {
    const users = (brokerUsers.get(broker) ?? 0) + change;
    brokerUsers.set(broker, users);
    return users;
  };
  for (const broker of brokers) countUsers(broker, 1);
  try {
    await Promise.all(brokers.map((broker) => broker.reopen?.()));
    return await use({
      ...launch,
      ownProject: projectOfShare(project, env.share),
      keys,
      workerIds: new Set(),
    });
  } finally {
    const closed = brokers
      .filter((broker) => countUsers(broker, -1) === 0)
      .map((broker) => broker.close());
    await waitAtMost(CLOSE_BROKERS_MS, Promise.allSettled(closed));
  }
}
