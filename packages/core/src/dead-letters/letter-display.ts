import type { JsonValue } from "../kernel/json.ts";
import { unrecordedMarker } from "../kernel/redaction/errors.ts";
import type { Redactor } from "../kernel/redaction/redactor.ts";
import type { ErrorRecord } from "./letter.ts";

/** The parts of a dead letter that may contain sensitive data. */
export interface LetterContents {
  readonly envelope: JsonValue;
  /** The masked paths in the envelope. */
  readonly redactedPaths: readonly string[];
  readonly snapshot: JsonValue;
  readonly errors: readonly ErrorRecord[];
  readonly causeTitle?: string;
}

/**
 * Mask a dead letter again for display, so that rules added since its capture also apply. The stored dead letter is not
 * changed.
 */
export function maskLetter<Contents extends LetterContents>(
  letter: Contents,
  redactor: Redactor,
): Contents {
  const known = [letter.envelope, letter.snapshot];
  const envelope = maskWhole(letter.envelope, redactor);
  return {
    ...letter,
    envelope: envelope.value,
    redactedPaths: [...new Set([...letter.redactedPaths, ...envelope.paths])],
    snapshot: maskWhole(letter.snapshot, redactor).value,
    ...(letter.causeTitle === undefined
      ? {}
      : { causeTitle: redactor.redactErrorText(letter.causeTitle, known) }),
    errors: letter.errors.map((error) => maskError(error, redactor, known)),
  };
}

/** Mask one of a dead letter's errors again for display, also what it quotes from `known`. */
export function maskError<
  One extends Pick<ErrorRecord, "name" | "message" | "code" | "stack" | "causes" | "fields">,
>(error: One, redactor: Redactor, known?: unknown): One {
  const { name, message, code, stack, causes, fields } = error;
  return {
    ...error,
    name: redactor.redactText(name),
    message: redactor.redactErrorText(message, known),
    ...(code === undefined ? {} : { code: redactor.redactText(code) }),
    ...(stack === undefined ? {} : { stack: redactor.redactErrorText(stack, known) }),
    ...(fields === undefined ? {} : { fields: maskWhole(fields, redactor).value }),
    ...(causes === undefined
      ? {}
      : { causes: causes.map((cause) => maskError(cause, redactor, known)) }),
  };
}

function maskWhole(value: JsonValue, redactor: Redactor) {
  try {
    return redactor.redact(value);
  } catch (error) {
    return { value: unrecordedMarker(error), paths: [""] };
  }
}
