import { replaceEnvelope } from "./create-envelope.ts";
import { encodeEnvelope } from "./encode-envelope.ts";
import type { Envelope } from "./envelope.ts";
import { EnvelopeTooLargeError } from "./errors.ts";

/** Add the sender's trace to an envelope, unless it has its own or would then exceed the size limit. */
export function withTraceparent(envelope: Envelope, traceparent: string | undefined): Envelope {
  if (traceparent === undefined || envelope.extensions.traceparent !== undefined) return envelope;
  const traced = replaceEnvelope(envelope, { extensions: { ...envelope.extensions, traceparent } });
  try {
    encodeEnvelope(traced);
    return traced;
  } catch (error) {
    if (error instanceof EnvelopeTooLargeError) return envelope;
    throw error;
  }
}
