import { findWrapped, type Wrapped } from "../brokers/aws-envelope.ts";
import { type FailedMessage, type Failure, MARKER_HEADER } from "../brokers/dead-letter-queue.ts";
import { bodyJson, type MessageField, readField } from "../brokers/message-field.ts";
import { findNestData } from "../brokers/nest-packet.ts";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import type { DeadLetterSourceDefinition } from "../projects/dead-letter-source.ts";
import { unwrapBody } from "./body-encoding.ts";

/**
 * Matches a line that starts with an error name: `TypeError: …`, `java.lang.IllegalStateException: …` or
 * `Net::ReadTimeout: …`, but not `Order: …`.
 */
const NAMED_ERROR = /^([\w.$:]{0,200}(?:Error|Exception|Fault|Failure|Timeout)): (.*)$/;

/**
 * A message's parsed body, and a reader for the fields that a dead-letter source's `…From` settings (such as
 * `errorFrom`) point to.
 */
export interface MessageFields {
  readonly json: unknown;
  /** The content of an SNS or EventBridge envelope. A field that the envelope lacks is read from it. */
  readonly wrapped?: Wrapped | undefined;
  /**
   * Read a field. Returns undefined if the field is absent or its extractor function throws, so that the message is
   * still imported.
   */
  read(field: MessageField | undefined): string | undefined;
  /** Like `read`, but also looks inside NestJS's `{ pattern, data }`, as an intake does. */
  readSubject(field: MessageField): string | undefined;
}

/** See {@link MessageFields}. A compressed or prefixed body is unwrapped first. */
export function fieldsOf(message: RawMessage): MessageFields {
  const json = bodyJson(unwrapBody(message.body).content);
  const wrapped = findWrapped(message, json);
  const read = (field: MessageField | undefined, from: Wrapped | undefined) => {
    try {
      return from && readField(field, from.message, from.json);
    } catch {
      return undefined;
    }
  };
  const readAny: MessageFields["read"] = (field) =>
    read(field, { message, json }) ?? read(field, wrapped);
  const readSubject: MessageFields["readSubject"] = (field) =>
    readAny(field) ?? read(field, findNestData(message, json));
  return { json, wrapped, read: readAny, readSubject };
}

/** Override the broker's error, id and origin with those that the source's settings extract. */
export function configuredFailure(
  failed: FailedMessage,
  source: DeadLetterSourceDefinition,
  { read }: MessageFields,
): FailedMessage {
  const [error, id] = [read(source.errorFrom), read(source.idFrom)];
  return {
    ...failed,
    origin: read(source.destinationFrom) ?? failed.origin,
    error: error === undefined ? failed.error : parseError(error),
    // Append the replay marker to the id, so that a replayed message's next failure is not mistaken for a redelivery of
    // this failure.
    id: failed.id ?? (id && `${id} ${failed.message.headers[MARKER_HEADER] ?? ""}`),
  };
}

/**
 * Parse an error given as one line or as a stack trace. A Python traceback names the error in its last line; other
 * stack traces name it in their first.
 */
function parseError(text: string): Failure["error"] {
  const lines = text.trim().split(/\r?\n/);
  const line = (text.startsWith("Traceback (") ? lines.at(-1) : lines[0]) ?? "";
  const [, name = "Error", message = line] = NAMED_ERROR.exec(line) ?? [];
  return { name, message, stack: lines.length > 1 ? text : undefined };
}
