/** Runs a worker on the database that its parent's latest message names, or none, and confirms each message. */
import { startWorker, type Worker } from "../../apps/worker/src/services/worker/embedded-worker.ts";
import { benchProject } from "./bench-project.ts";
import { WORKER_OPTIONS } from "./client-workflows.ts";
import type { WorkerOrder } from "./other-worker.ts";

const project = benchProject(async () => {});
let worker: Worker | undefined;

process.once("disconnect", () => process.exit());
process.on("message", async ({ databaseUrl, sealKeys }: WorkerOrder) => {
  await worker?.stop();
  if (databaseUrl)
    worker = await startWorker(project, { databaseUrl, ...WORKER_OPTIONS, sealKeys });
  process.send?.("done");
});
