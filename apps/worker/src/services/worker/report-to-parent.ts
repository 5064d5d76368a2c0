import process from "node:process";
import { type Project, SagascopeError } from "@sagascope/core";
import { openDeadLetterQueue } from "@sagascope/core/internal";
import type { WorkerReport } from "../up/worker-reports.ts";
import { checkProject } from "./check-project.ts";

/**
 * Send a report to the parent process (`up` or `dev`) so that the user sees it; under `up` the worker's own log goes to
 * a file. Never rejects.
 */
export function reportToParent(report: WorkerReport): Promise<void> {
  return new Promise((resolve) => {
    if (!process.connected || process.send === undefined) return resolve();
    process.channel?.ref(); // keep the process alive until the report is sent
    process.send(report, () => {
      process.channel?.unref();
      resolve();
    });
  });
}

/** {@link checkProject} in a worker of `up` or `dev`, which are sent what it finds about the installed versions. */
export async function checkProjectForParent(file: string): Promise<Project> {
  try {
    return await checkProject(file, ({ found, advice }) => {
      void reportToParent({ notice: `warning: ${found}: ${advice}` });
    });
  } catch (error) {
    if (error instanceof SagascopeError && error.code === "ENGINE_TOO_OLD")
      await reportToParent({ refusal: error.message });
    throw error;
  }
}

/** Report the copy queues that dead-letter sources have left behind at their brokers. Never rejects. */
export async function reportLeftovers({ name, deadLetterSources = [] }: Project): Promise<void> {
  const reporting = deadLetterSources.map(async (source) => {
    const queue = openDeadLetterQueue(name, source);
    const about = `dead-letter source '${source.name}'`;
    try {
      for (const { found, advice } of (await queue.findLeftovers?.()) ?? [])
        await reportToParent({ notice: `warning: ${about}: ${found}; ${advice}` });
    } finally {
      await queue.close();
    }
  });
  await Promise.allSettled(reporting); // ignore failures here: the import itself reports an unreachable broker
}
