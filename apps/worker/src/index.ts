// `sagascope/worker`: run, migrate and repair a project inside an application.
export type { DueWorkResult as RunOnceResult } from "@sagascope/core/internal/worker-types";
export { createOperator } from "./services/operator/create-operator.ts";
export type {
  ActionOptions,
  Operator,
  OperatorDiagnosis,
  RepairAction,
  RepairOutcome,
} from "./services/operator/operator.ts";
export {
  type RunOnceOptions,
  runOnce,
  startWorker,
  type Worker,
} from "./services/worker/embedded-worker.ts";
export { migrate } from "./services/worker/migrate-database.ts";
export type { WorkerOptions } from "./services/worker/worker-options.ts";
