import { jsonLogger, type Project, parseSealKeys, SagascopeError } from "@sagascope/core";
import {
  describeCreatedResources,
  isPasswordRejected,
  waitAtMost,
  withRedactedLog,
} from "@sagascope/core/internal";
import type { Env } from "../../env.ts";
import { announceDrains, findImplicitDrains } from "./announce-drains.ts";
import { startHealthServer, type WorkerStatus } from "./health-server.ts";
import { type LaunchedWorker, launchWorker } from "./launch-worker.ts";
import { readProcessFacts } from "./process-facts.ts";
import { reportLeftovers, reportToParent } from "./report-to-parent.ts";
import { startTracing } from "./start-tracing.ts";

const FLUSH_TRACES_MS = 5_000;

type WorkerEnv = Env & {
  readonly databaseUrl: string;
  /** Whether the worker was started by `up` or `dev`, which warn before it drains a queue. */
  readonly announcesDrains?: boolean;
  /** Whether the database is the local stack's embedded one. */
  readonly isEmbedded?: boolean;
};

/**
 * Run the worker as a standalone process, with health probes, tracing and reports to `up` or `dev`, until the signal is
 * aborted.
 *
 * @throws {InvalidProjectError | InvalidChartError} if the project cannot be used
 * @throws {CannotStartError} if the database cannot be reached at startup
 */
export async function runWorker(
  declared: Project,
  env: WorkerEnv,
  signal: AbortSignal,
): Promise<void> {
  const lines = jsonLogger(readProcessFacts().writeLine, { level: env.debug ? "debug" : "info" });
  const { logger } = withRedactedLog({ project: declared, logger: lines });
  let worker: LaunchedWorker | undefined;
  let hasStarted = false;
  let stopTracing: (() => Promise<void>) | undefined;
  const status = (): WorkerStatus => worker?.status() ?? (signal.aborted ? "stopping" : "starting");
  const { healthPort: port, healthHost: host } = env;
  const inputs = () => worker?.inputs() ?? [];
  const isLive = () => worker?.isLive() ?? true;
  const isRejected = () => isPasswordRejected(env.databaseUrl, env.directDatabaseUrl);
  const health =
    port === undefined
      ? undefined
      : await startHealthServer({ port, host }, status, inputs, isLive, isRejected);
  try {
    const [refusal] = env.isEmbedded ? await findImplicitDrains(declared) : [];
    if (refusal !== undefined) throw refusal;
    const keys = env.sealKeys === undefined ? undefined : parseSealKeys(env.sealKeys);
    const storage = { databaseUrl: env.databaseUrl, keys };
    const project = env.announcesDrains
      ? await announceDrains(declared, storage, signal)
      : declared;
    stopTracing = await startTracing(env.otlpEndpoint, { protocol: env.otlpProtocol, logger });
    worker = launchWorker({ project, env, logger, signal });
    hasStarted = await worker.started;
    for (const notice of hasStarted ? await describeCreatedResources(project, env.share) : []) {
      if (env.announcesDrains) void reportToParent({ notice });
      else logger.info(notice);
    }
    if (env.announcesDrains && hasStarted) void reportLeftovers(project);
    await worker.stopped;
  } catch (error) {
    const isRefusal = error instanceof SagascopeError && error.fault !== "infrastructure";
    if (env.announcesDrains && isRefusal && !hasStarted)
      await reportToParent({ refusal: error.message });
    throw error;
  } finally {
    const flushed = stopTracing?.().catch((error: unknown) =>
      logger.warn("spans were lost", { error }),
    );
    await waitAtMost(FLUSH_TRACES_MS, flushed);
    await health?.close();
  }
}
