import { type FailedMessage, type Failure, MARKER_HEADER } from "../brokers/dead-letter-queue.ts";
import { bodyJson, type MessageField, readField } from "../brokers/message-field.ts";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import type { DeadLetterSourceDefinition } from "../projects/dead-letter-source.ts";
import { expandedBody } from "./compressed-body.ts";

/** `TypeError: …`, `java.lang.IllegalStateException: …` or `Net::ReadTimeout: …`, but not `Order: …`. */
const NAMED_ERROR = /^([\w.$:]{0,200}(?:Error|Exception|Fault|Failure|Timeout)): (.*)$/;

/** A message's parsed body, and its fields as a source's `…From` settings name them. */
export interface MessageFields {
  readonly json: unknown;
  /** Undefined if the field is absent, or if its function throws: the message is still worth keeping. */
  read(field: MessageField | undefined): string | undefined;
}

/** See {@link MessageFields}. A gzip body is expanded first. */
export function fieldsOf(message: RawMessage): MessageFields {
  const json = bodyJson(expandedBody(message.body));
  return {
    json,
    read(field) {
      try {
        return readField(field, message, json);
      } catch {
        return undefined;
      }
    },
  };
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
    // The marker distinguishes the next failure of a replayed message from a redelivery of this one.
    id: failed.id ?? (id && `${id} ${failed.message.headers[MARKER_HEADER] ?? ""}`),
  };
}

/** Parse one line or a stack trace. A Python trace names the error in its last line, all others in their first. */
function parseError(text: string): Failure["error"] {
  const lines = text.trim().split(/\r?\n/);
  const line = (text.startsWith("Traceback (") ? lines.at(-1) : lines[0]) ?? "";
  const [, name = "Error", message = line] = NAMED_ERROR.exec(line) ?? [];
  return { name, message, stack: lines.length > 1 ? text : undefined };
}
