import type { Fault } from "../kernel/errors.ts";
import { SagascopeError } from "../kernel/errors.ts";

const QUOTED_NAME_MAX = 64;

/** An envelope violates CloudEvents 1.0 or one of the engine's limits. The message never quotes a value. */
export class EnvelopeCorruptError extends SagascopeError {
  readonly code: string = "ENVELOPE_CORRUPT";
  readonly fault: Fault = "message";
  /** The invalid attribute, for example `subject`; undefined if the error concerns the whole envelope. */
  readonly attribute: string | undefined;

  constructor(attribute: string | undefined, problem: string, options?: ErrorOptions) {
    super(
      attribute === undefined
        ? `envelope ${problem}`
        : `envelope attribute ${quoteName(attribute)} ${problem}`,
      options,
    );
    this.attribute = attribute;
  }
}

/** An envelope exceeds the size limit. Decoding checks this before parsing. */
export class EnvelopeTooLargeError extends EnvelopeCorruptError {
  override readonly code = "ENVELOPE_TOO_LARGE";
  readonly bytes: number;
  readonly maxBytes: number;

  constructor(bytes: number, maxBytes: number) {
    super(undefined, `is ${bytes} bytes, the limit is ${maxBytes}`);
    this.bytes = bytes;
    this.maxBytes = maxBytes;
  }
}

/**
 * Quote an attribute name for an error message. Names are untrusted input, so they are truncated and their control
 * characters are escaped.
 */
function quoteName(name: string): string {
  const short = name.length > QUOTED_NAME_MAX ? `${name.slice(0, QUOTED_NAME_MAX)}…` : name;
  return `'${JSON.stringify(short).slice(1, -1)}'`;
}
