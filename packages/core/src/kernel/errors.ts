/**
 * The cause of an error, which alone determines how it is handled:
 *
 * - `message`: the message itself failed; uses an attempt, and is dead-lettered when attempts run out.
 * - `infrastructure`: a store or broker is down; retried without using an attempt.
 * - `caller`: the request was rejected; reported to the caller and never retried.
 */
export type Fault = "message" | "infrastructure" | "caller";

/** The base class of all errors that this package throws deliberately. `code` is stable and safe to match on. */
export abstract class SagascopeError extends Error {
  abstract readonly code: string;
  abstract readonly fault: Fault;

  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = new.target.name;
  }
}

/** The store was unreachable, or aborted the operation. */
export class StoreUnavailableError extends SagascopeError {
  readonly code = "STORE_UNAVAILABLE";
  readonly fault = "infrastructure";
  /** PostgreSQL's error code, if it sent one: `40001` for a serialization failure, `40P01` for a deadlock. */
  declare readonly sqlState?: string;

  /** @param options - `problem` replaces "the store is unavailable" in the message */
  constructor(
    operation: string,
    options?: ErrorOptions & {
      readonly reason?: string;
      readonly problem?: string;
      readonly sqlState?: string;
    },
  ) {
    const reason = options?.reason ? ` (${options.reason})` : "";
    super(`${operation}: ${options?.problem ?? "the store is unavailable"}${reason}`, options);
    if (options?.sqlState !== undefined) this.sqlState = options.sqlState;
  }
}

/** A setting or argument is invalid. */
export class InvalidConfigError extends SagascopeError {
  readonly code = "INVALID_CONFIG";
  readonly fault = "caller";
  /** The setting's name, for example `maxBytes`. */
  readonly setting: string;

  /** @param problem what is wrong, and the offending value unless it may be a secret */
  constructor(setting: string, problem: string, options?: ErrorOptions) {
    super(`${setting} ${problem}`, options);
    this.setting = setting;
  }
}

/** An optional feature was used without the package it needs. */
export class MissingExtraError extends SagascopeError {
  readonly code = "MISSING_EXTRA";
  readonly fault = "caller";
  /** The npm package to install. */
  readonly packageName: string;

  constructor(packageName: string, options?: ErrorOptions) {
    super(`package '${packageName}' is not installed, run: npm install ${packageName}`, options);
    this.packageName = packageName;
  }
}

/** The reason why a value or text was rejected as JSON. */
export type InvalidJsonReason = "syntax" | "encoding" | "depth" | "number" | "size" | "value";

/** A text is not JSON, or a value cannot be written as JSON. The message never quotes the input. */
export class InvalidJsonError extends SagascopeError {
  readonly code = "INVALID_JSON";
  readonly fault = "message";
  readonly reason: InvalidJsonReason;

  constructor(reason: InvalidJsonReason, problem: string, options?: ErrorOptions) {
    super(problem, options);
    this.reason = reason;
  }
}
