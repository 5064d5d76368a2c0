import { commandField, type RequestTypes } from "./chart-requests.ts";
import { checkFromContext, type FromContext } from "./conditions.ts";
import { InvalidSagaError } from "./errors.ts";
import type { RetryPolicy } from "./retry-policy.ts";
import {
  type Compensation,
  checkEventName,
  checkFlag,
  checkPolicy,
  checkText,
  checkTimeout,
  declareCompensation,
  declareEffect,
  isCompensation,
} from "./saga-step.ts";
import { optionsOf } from "./step-options.ts";
import { refuseUnknownOptions } from "./unknown-options.ts";

/** One command, and how long its reply may take. */
export interface Request extends RequestTypes {
  readonly dataField: string;
  readonly data: FromContext | undefined;
  readonly timeoutMs: number;
  readonly retry: RetryPolicy | undefined;
}

/** A step that another service performs. */
export interface RequestStage {
  readonly kind: "request";
  readonly name: string;
  readonly steps: readonly [];
  readonly readOnly?: true;
  readonly mayRemain?: true;
  readonly pivot?: true;
  readonly pauseOn: RequestDeclaration["pauseOn"];
  readonly request: Request & { readonly success: string };
  readonly compensation: Compensation & { readonly request: Request | undefined };
}

interface CommandDeclaration extends Omit<RequestTypes, "service"> {
  readonly data?: FromContext;
  readonly timeoutMs?: number;
  readonly retry?: RetryPolicy;
}

/** The options of `request`, without their generic type parameters. */
export interface RequestDeclaration extends CommandDeclaration {
  readonly service: string;
  readonly compensate?: CommandDeclaration | false | null;
  readonly compensateOnFailure?: boolean;
  readonly readOnly?: boolean;
  readonly pivot?: boolean;
  readonly pauseOn?: "retryable-error" | "any-error";
}

const COMMAND_OPTIONS = ["command", "data", "success", "failure", "timeoutMs", "retry"];

/** @throws {InvalidSagaError} if an option is missing, unknown or invalid */
export function requestStage(name: string, options: RequestDeclaration): RequestStage {
  refuseUnknownOptions(`step '${name}'`, options, optionsOf("request"));
  const { service, success, timeoutMs, compensate, compensateOnFailure, pivot, pauseOn } = options;
  checkFlag("pivot", pivot);
  if (![undefined, "retryable-error", "any-error"].includes(pauseOn))
    throw new InvalidSagaError(
      `pauseOn of request '${name}' must be 'retryable-error' or 'any-error'`,
    );
  checkText(`service of step '${name}'`, service);
  if (success === undefined || timeoutMs === undefined)
    throw new InvalidSagaError(
      `step '${name}' needs success, the type of its reply, and timeoutMs`,
    );
  const request = declareRequest(name, false, { ...options, timeoutMs });
  const undo = isCompensation(compensate) ? declareUndo(name, compensate, request) : undefined;
  const compensation = declareCompensation(name, {
    compensate: undo?.command,
    compensateOnFailure,
  });
  return {
    kind: "request",
    name,
    steps: [],
    ...declareEffect(name, options),
    ...(pivot && { pivot }),
    pauseOn,
    request: { ...request, success },
    compensation: { ...compensation, request: undo },
  };
}

function declareUndo(name: string, options: CommandDeclaration, step: Request): Request {
  if (typeof options !== "object")
    throw new InvalidSagaError(
      `compensate of step '${name}' must be a command, such as { command: "payment.refund" }`,
    );
  refuseUnknownOptions(`compensate of step '${name}'`, options, COMMAND_OPTIONS);
  const { success, failure, timeoutMs } = options;
  if (success === undefined && (failure ?? timeoutMs ?? options.retry) !== undefined)
    throw new InvalidSagaError(`compensate of step '${name}' needs success to wait for a reply`);
  return declareRequest(name, true, {
    ...options,
    service: step.service,
    timeoutMs: timeoutMs ?? step.timeoutMs,
  });
}

function declareRequest(
  name: string,
  isCompensation: boolean,
  options: CommandDeclaration & Pick<Request, "service" | "timeoutMs">,
): Request {
  const { service, command, success, failure, data, timeoutMs, retry } = options;
  checkPolicy("retry", retry);
  const replies = Object.entries({ success, failure }).filter(([, type]) => type !== undefined);
  const types = [["command", command], ...replies];
  for (const [option, type] of types) checkEventName(`${option} of step '${name}'`, type);
  if (new Set(types.map(([, type]) => type)).size < types.length)
    throw new InvalidSagaError(
      `step '${name}' needs different types for command, success and failure`,
    );
  checkFromContext(name, "data", data);
  checkTimeout(timeoutMs);
  return {
    service,
    command,
    success,
    failure,
    data,
    timeoutMs,
    retry,
    dataField: commandField(name, isCompensation),
  };
}

/** A stage's request, followed by its compensation's request if there is one. */
export function requestsOfStage({ request, compensation }: RequestStage): readonly Request[] {
  return compensation.request === undefined ? [request] : [request, compensation.request];
}
