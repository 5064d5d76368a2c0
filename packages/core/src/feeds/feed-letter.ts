import { buildLetter, wireOf } from "../dead-letters/build-letter.ts";
import { type LetterCapture, toErrorRecord } from "../dead-letters/capture.ts";
import { envelopeWorkKey } from "../dead-letters/envelope-work-key.ts";
import type { ErrorRecord, NewDeadLetter } from "../dead-letters/letter.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { EnvelopeCorruptError } from "../envelope/errors.ts";
import { readEnvelope } from "../envelope/read-envelope.ts";
import type { Clock } from "../kernel/clock.ts";
import { parseTagged } from "../kernel/json-text.ts";
import type { FeedRecord } from "../projects/feed.ts";

/** The dependencies for building a feed's dead letters. */
export interface FeedLetterContext {
  readonly project: string;
  readonly feed: string;
  readonly capture: LetterCapture;
  readonly clock: Clock;
  readonly newId: () => string;
}

const maskedErrors = new WeakMap<object, ErrorRecord>();

/** An error as cursors and dead letters show it, without the secrets of the rejected events. */
export function feedErrorRecord(
  context: FeedLetterContext,
  error: unknown,
  attempt: number,
  records: readonly FeedRecord[],
): ErrorRecord {
  const known = records.map(({ envelope }) => wireOf(envelope));
  const masked = toErrorRecord(error, {
    attempt,
    at: context.clock.now(),
    source: context.feed,
    scrub: (text) => context.capture.scrub(text, undefined, known),
  });
  if (error instanceof Object) maskedErrors.set(error, masked);
  return masked;
}

/**
 * For logs: the masked form of a sink's error, which may quote the events that it rejected. Other errors are returned
 * unchanged.
 */
export function loggableError(error: unknown): unknown {
  return (error instanceof Object && maskedErrors.get(error)) || error;
}

/** The dead letter of an event that a feed skips: a masked record and the sealed original. */
export function buildFeedLetter(
  context: FeedLetterContext,
  record: FeedRecord,
  failure: { readonly error: unknown; readonly attempts: number },
): NewDeadLetter {
  const { envelope: text } = record;
  const decoded = decodedOf(text);
  return buildLetter(
    {
      project: context.project,
      consumer: context.feed,
      workKey: envelopeWorkKey(record),
      source: "feed",
      reason: failure.error instanceof EnvelopeCorruptError ? "corrupt" : "max_attempts",
      subject: record.subject,
      topic: record.topic,
      eventType: record.type,
      envelopeId: record.id,
      envelope: { ...(decoded ? { decoded } : {}), wire: parseTagged(text), text },
      attempts: failure.attempts,
      errors: [feedErrorRecord(context, failure.error, failure.attempts, [record])],
    },
    context.newId(),
    context.capture,
  );
}

/** Decode a stored event, or return undefined: the column holds valid JSON, but not necessarily a valid envelope. */
function decodedOf(text: string): Envelope | undefined {
  try {
    return readEnvelope(text);
  } catch {
    return undefined;
  }
}
