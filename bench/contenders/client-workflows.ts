import { type Client, createClient, type Project } from "@sagascope/core";
import { generateSealKey } from "@sagascope/core/internal";
import { startWorker } from "../../apps/worker/src/services/worker/embedded-worker.ts";
import { logger } from "./bench-engine.ts";
import { runInLoops } from "./closed-loops.ts";
import type { Contender } from "./contender.ts";
import { readResult, type SagaShape } from "./saga-shape.ts";

/** The id of the three-step machine, whether it is written with the saga builder or with XState. */
export const FULFIL = "fulfil";
export const WORKER_OPTIONS = { logger, sealKeys: `bench:${generateSealKey()}` };

/** Starts the instance of a subject, and resolves with its result. */
export type RunWorkflow = (subject: string) => Promise<unknown>;

export function runThrough(client: Client, shape?: SagaShape): RunWorkflow {
  return async (subject) => {
    await client.start(FULFIL, subject, { order: subject });
    const results = await client.result(FULFIL, subject);
    if (shape?.isRead) for (const result of Object.values(results as object)) readResult(result);
    return results;
  };
}

/** Run workflows as an application does that starts a worker and passes it to its client. */
export function clientWorkflows(
  project: Project,
  databaseUrl: string,
  shape?: SagaShape,
): Contender {
  let close = async (): Promise<void> => {};
  return {
    ...workflowsBy(async () => {
      const worker = await startWorker(project, { databaseUrl, ...WORKER_OPTIONS });
      const client = createClient({ worker });
      close = () => client.close().then(worker.stop);
      return runThrough(client, shape);
    }),
    close: () => close(),
  };
}

/**
 * The `workflows` and `alone` workloads. Each first runs `firstRuns` untimed workflows as a warm-up, and checks that
 * every result comes from the last step.
 */
export function workflowsBy(
  start: () => Promise<RunWorkflow>,
  firstRuns = 0,
): Pick<Contender, "workflows" | "alone"> {
  const prepare = async (): Promise<() => Promise<void>> => {
    const run = await start();
    let started = 0;
    const runNext = async (): Promise<void> => {
      started += 1;
      const output = await run(`order-${started}`);
      if (!("ship" in Object(output)))
        throw new Error(`a workflow returned ${JSON.stringify(output)}`);
    };
    await runInLoops(firstRuns, 1, runNext);
    return runNext;
  };
  return {
    async workflows(count, atOnce) {
      const runNext = await prepare();
      return () => runInLoops(count, atOnce, runNext);
    },
    alone: prepare,
  };
}
