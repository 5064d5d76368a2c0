// `sagascope/client`: the HTTP client. It imports neither Node's modules nor a package, so it runs on edge runtimes.
export type {
  CancelOptions,
  Client,
  InstanceState,
  ResultOptions,
  SendOptions,
  StartResult,
  StepOutcome,
  WakeOptions,
  WriteOptions,
} from "../../core/src/client/client.ts";
export {
  ClientRequestError,
  InvalidInputError,
  NoResultError,
  type NoResultReason,
  UnknownMachineError,
} from "../../core/src/client/errors.ts";
export { createConsoleClient as createClient } from "../../core/src/client/shares-client.ts";
export { SagascopeError } from "../../core/src/kernel/errors.ts";
export { shareOf } from "../../core/src/kernel/share.ts";
