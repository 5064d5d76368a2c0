import type { Logger } from "../../kernel/logger.ts";
import { type Share, shareText } from "../../kernel/share.ts";
import type { WorkerRegistration, WorkerStore } from "../../ports/engine-store.ts";
import type { ChartRecord } from "../../ports/records.ts";

/** Keeps this worker's stored registration up to date. */
export interface Registration {
  register(): Promise<void>;
  reportSession(backendPid: number): void;
  /**
   * Report that the instances of a chart version are held because its code is missing. The report goes to the log, and
   * to the store for the console and clients.
   */
  reportMissing(chartId: number, why: string): void;
  /** Store the last report again if it failed. Each is made only once, so it would otherwise be lost. */
  retry(): Promise<void>;
}

interface Identity extends Pick<WorkerRegistration, "host" | "pid" | "version" | "isSingleRun"> {
  readonly charts: readonly ChartRecord[];
  readonly logger: Logger;
  readonly share?: Share | undefined;
}

/** Updates are serialised, so that an older one never overwrites a newer one. */
export function createRegistration(
  workers: WorkerStore,
  { host, pid, version, charts, logger, share, isSingleRun }: Identity,
): Registration {
  const machines = charts.map((chart) => ({ machineId: chart.machineId, version: chart.version }));
  let current: WorkerRegistration = {
    host,
    pid,
    version,
    machines,
    ...(isSingleRun && { isSingleRun }),
    ...(share && { share: shareText(share) }),
  };
  let writing: Promise<void> = Promise.resolve();
  let hasFailed = false;

  const update = (change: Partial<WorkerRegistration>): void => {
    current = { ...current, ...change };
    hasFailed = false;
    writing = writing
      .then(() => workers.register(current))
      .catch((error: unknown) => {
        hasFailed = true;
        logger.warn("worker could not be registered", { error });
      });
  };

  return {
    register: () => workers.register(current),
    reportSession: (backendPid) => update({ backendPid }),
    async retry() {
      if (!hasFailed) return;
      update({});
      await writing;
    },
    reportMissing(chartId, why) {
      logger.warn(
        "instances are held because the logic of their version is missing or has changed",
        { why },
      );
      update({ missingVersions: { ...current.missingVersions, [chartId]: why } });
    },
  };
}
