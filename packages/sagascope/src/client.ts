// `sagascope/client`: the HTTP client. It imports none of Node's modules, so it runs on edge runtimes.
export type {
  CancelOptions,
  Client,
  InstanceProgress,
  InstanceState,
  ResultOptions,
  SendOptions,
  SendResult,
  StartOptions,
  StartResult,
  StepOutcome,
  WakeOptions,
  WatchOptions,
  WriteOptions,
} from "../../core/src/client/client.ts";
export {
  ClientRequestError,
  EventRefusedError,
  InvalidInputError,
  NoResultError,
  type NoResultReason,
  UnknownMachineError,
} from "../../core/src/client/errors.ts";
export { progressResponse } from "../../core/src/client/event-stream.ts";
export { createConsoleClient as createClient } from "../../core/src/client/shares-client.ts";
export type { StepStatus } from "../../core/src/client/step-status.ts";
export { SagascopeError } from "../../core/src/kernel/errors.ts";
export { shareOf } from "../../core/src/kernel/share.ts";
export type { RefusalReason } from "../../core/src/ports/stored-answer.ts";
