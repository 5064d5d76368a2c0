// `sagascope/client/postgres`: the client over PostgreSQL or HTTP, without the engine.
export { createClient } from "../../core/src/stores/create-client.ts";
export {
  type CancelOptions,
  type Client,
  ClientRequestError,
  type InstanceProgress,
  type InstanceState,
  InvalidInputError,
  NoResultError,
  type NoResultReason,
  progressResponse,
  type ResultOptions,
  SagascopeError,
  type SendOptions,
  type StartResult,
  type StepOutcome,
  type StepStatus,
  shareOf,
  UnknownMachineError,
  type WakeOptions,
  type WatchOptions,
  type WriteOptions,
} from "./client.ts";
