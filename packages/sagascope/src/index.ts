// `sagascope`: the exports that a project author needs. The root package.json lists the other entry points. Values are
// re-exported from the files that define them, because the index of `@sagascope/core` loads the whole engine.
export type {
  Chart,
  Client,
  DataSchema,
  Envelope,
  Guard,
  InstanceProgress,
  JsonObject,
  JsonValue,
  LookupResult,
  MachineDefinition,
  MachineLogic,
  NewEnvelope,
  Project,
  ProjectDefinition,
  RefusalReason,
  RetryPolicyOptions,
  Route,
  SagaBuilder,
  SagaCall,
  SagaContext,
  SagaMachine,
  SagaStepOptions,
  SendResult,
  Service,
  ServiceCall,
  StartResult,
  StepOutcome,
  StepStatus,
  TypedMachine,
  WakeOptions,
} from "@sagascope/core";
export { assign, cancel, enqueueActions, raise } from "xstate";
export type { CallLimit } from "../../core/src/charts/call-limit.ts";
export { InvalidChartError } from "../../core/src/charts/errors.ts";
export {
  ClientRequestError,
  EventRefusedError,
  InvalidInputError,
  NoResultError,
  UnknownMachineError,
} from "../../core/src/client/errors.ts";
export { progressResponse } from "../../core/src/client/event-stream.ts";
export { createEnvelope } from "../../core/src/envelope/create-envelope.ts";
export { decodeEnvelope } from "../../core/src/envelope/decode-envelope.ts";
export { encodeEnvelope } from "../../core/src/envelope/encode-envelope.ts";
export { readEnvelope } from "../../core/src/envelope/read-envelope.ts";
export { durableCall } from "../../core/src/instances/actors/remote-actors.ts";
export { engineNow } from "../../core/src/kernel/engine-time.ts";
export { SagascopeError } from "../../core/src/kernel/errors.ts";
export { PendingError } from "../../core/src/kernel/pending-error.ts";
export { NonRetryableError, RetryAfterError } from "../../core/src/kernel/retry-errors.ts";
export { saveProgress } from "../../core/src/kernel/save-progress.ts";
export { shareOf } from "../../core/src/kernel/share.ts";
export { defineMachine } from "../../core/src/projects/define-machine.ts";
export { defineProject } from "../../core/src/projects/define-project.ts";
export { InvalidProjectError } from "../../core/src/projects/errors.ts";
export { fromXState } from "../../core/src/projects/from-xstate.ts";
export type { XStateTypes } from "../../core/src/projects/machine-types.ts";
export type { SagaOptions } from "../../core/src/sagas/builder-types.ts";
export { fromSaga } from "../../core/src/sagas/child-saga.ts";
export { defineSaga } from "../../core/src/sagas/define-saga.ts";
export type { ForEachOptions, ItemCall } from "../../core/src/sagas/for-each.ts";
export { recommendedOptions } from "../../core/src/sagas/removed-options.ts";
export type { RequestOptions } from "../../core/src/sagas/request-types.ts";
export { RetryPolicy } from "../../core/src/sagas/retry-policy.ts";
export { sagaBuilder } from "../../core/src/sagas/saga-builder.ts";
export type {
  CompensationCall,
  SleepOptions,
  StepOptions,
  WaitOptions,
} from "../../core/src/sagas/saga-types.ts";
export type { ItemOutcome } from "../../core/src/sagas/tolerance.ts";
export { createClient } from "../../core/src/stores/create-client.ts";
