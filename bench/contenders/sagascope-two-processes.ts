/** The saga of `sagascope.ts` with its worker in another process, so that starts and results go through the database. */
import { createClient } from "@sagascope/core";
import { runThrough, workflowsBy } from "./client-workflows.ts";
import type { OpenContender } from "./contender.ts";
import { openOtherCpu, runOtherWorker } from "./other-worker.ts";

export const openContender: OpenContender = async ({ databaseUrl }) => {
  const client = createClient({ databaseUrl });
  return {
    ...workflowsBy(async () => {
      await runOtherWorker(databaseUrl);
      return runThrough(client);
    }),
    serverCpuSeconds: await openOtherCpu(databaseUrl),
    async close() {
      await client.close();
      await runOtherWorker();
    },
  };
};
