// `sagascope/client/postgres`: the client over PostgreSQL or HTTP, without the engine.
export { createClient } from "../../core/src/stores/create-client.ts";
export {
  type CancelOptions,
  type Client,
  ClientRequestError,
  type InstanceState,
  InvalidInputError,
  NoResultError,
  type NoResultReason,
  type ResultOptions,
  SagascopeError,
  type SendOptions,
  type StartResult,
  type StepOutcome,
  shareOf,
  UnknownMachineError,
  type WakeOptions,
  type WriteOptions,
} from "./client.ts";
