import { SagascopeError } from "@sagascope/core/errors";

/** The machine or the settings prevent the local stack from starting. The message says what to change. */
export class CannotStartError extends SagascopeError {
  readonly code = "CANNOT_START";
  readonly fault = "infrastructure";
}

/** A part of the local stack exited unexpectedly. */
export class PartEndedError extends SagascopeError {
  readonly code = "PART_ENDED";
  readonly fault = "infrastructure";
  readonly part: string;

  /** @param deaths - how many times the part exited within a minute */
  constructor(part: string, how: string, deaths: number) {
    super(
      deaths === 1
        ? `${part} exited unexpectedly: ${how}`
        : `${part} exited unexpectedly ${deaths} times within a minute and will not be restarted: ${how}`,
    );
    this.part = part;
  }
}
