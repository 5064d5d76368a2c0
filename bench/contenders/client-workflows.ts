import { createClient } from "@sagascope/core";
import type { BenchEngine } from "./bench-engine.ts";
import { runInLoops } from "./closed-loops.ts";
import type { Contender } from "./contender.ts";

/** The id of the three-step machine, whether it is written with the saga builder or with XState. */
export const FULFIL = "fulfil";

/** Starts the instance of a subject, and resolves with its result. */
export type RunWorkflow = (subject: string) => Promise<unknown>;

/**
 * Run workflows as an application does: `client.start`, then `client.result`, which gets the outcome from the database.
 */
export function clientWorkflows(engine: BenchEngine, databaseUrl: string): Contender {
  const client = createClient({ databaseUrl });
  return {
    ...workflowsBy(engine, async (subject) => {
      await client.start(FULFIL, subject, { order: subject });
      return client.result(FULFIL, subject);
    }),
    async close() {
      await client.close();
      await engine.close();
    },
  };
}

/**
 * The `workflows` and `alone` workloads. Each first runs `firstRuns` untimed workflows as a warm-up, and checks that
 * every result comes from the last step.
 */
export function workflowsBy(
  engine: BenchEngine,
  run: RunWorkflow,
  firstRuns = 0,
): Pick<Contender, "workflows" | "alone"> {
  let started = 0;
  const runNext = async (): Promise<void> => {
    started += 1;
    const output = await run(`order-${started}`);
    if (!("ship" in Object(output)))
      throw new Error(`a workflow returned ${JSON.stringify(output)}`);
  };
  const start = async (): Promise<void> => {
    await engine.start();
    await runInLoops(firstRuns, 1, runNext);
  };
  return {
    async workflows(count, atOnce) {
      await start();
      return () => runInLoops(count, atOnce, runNext);
    },
    async alone() {
      await start();
      return runNext;
    },
  };
}
