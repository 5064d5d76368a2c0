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
  const envelope = maskWhole(letter.envelope, redactor);
  return {
    ...letter,
    envelope: envelope.value,
    redactedPaths: [...new Set([...letter.redactedPaths, ...envelope.paths])],
    snapshot: maskWhole(letter.snapshot, redactor).value,
    ...(letter.causeTitle === undefined
      ? {}
      : { causeTitle: redactor.redactText(letter.causeTitle) }),
    errors: letter.errors.map((error) => maskError(error, redactor)),
  };
}

/** Mask one of a dead letter's errors again for display. */
export function maskError<
  One extends Pick<ErrorRecord, "name" | "message" | "code" | "stack" | "causes" | "fields">,
>(error: One, redactor: Redactor): One {
  const { name, message, code, stack, causes, fields } = error;
  return {
    ...error,
    name: redactor.redactText(name),
    message: redactor.redactText(message),
    ...(code === undefined ? {} : { code: redactor.redactText(code) }),
    ...(stack === undefined ? {} : { stack: redactor.redactText(stack) }),
    ...(fields === undefined ? {} : { fields: maskWhole(fields, redactor).value }),
    ...(causes === undefined ? {} : { causes: causes.map((cause) => maskError(cause, redactor)) }),
  };
}

function maskWhole(value: JsonValue, redactor: Redactor) {
  try {
    return redactor.redact(value);
  } catch (error) {
    return { value: unrecordedMarker(error), paths: [""] };
  }
}
