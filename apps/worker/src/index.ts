// `sagascope/worker`: run a project inside an application.
export type { DueWorkResult as RunOnceResult } from "@sagascope/core/internal";
export {
  type RunOnceOptions,
  runOnce,
  startWorker,
  type Worker,
} from "./services/worker/embedded-worker.ts";
export type { WorkerOptions } from "./services/worker/worker-options.ts";
