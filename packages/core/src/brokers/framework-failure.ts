import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { valueAt } from "../kernel/json-pointer.ts";
import type { Failure } from "./dead-letter-queue.ts";
import { bodyJson } from "./message-field.ts";
import { countOf, textOf, timeOf } from "./raw-headers.ts";

/** Matches the headers that MassTransit and NServiceBus add when they retry a message or move it to an error queue. */
export const FRAMEWORK_FAILURE_HEADERS =
  /^MT-(Fault-|Reason$|Redelivery-Count$)|^NServiceBus\.(ExceptionInfo\.|FailedQ$|TimeOfFailure$|Retries($|\.))/;

/**
 * The failure that MassTransit or NServiceBus recorded in a message's headers, if either did.
 *
 * @param queue - where the message was found
 * @param vhost - the queue's virtual host on RabbitMQ; an address in another virtual host gives no origin
 */
export function frameworkFailure(
  message: RawMessage,
  queue: string,
  vhost?: string,
): Failure | undefined {
  const { headers } = message;
  if (headers["NServiceBus.FailedQ"] !== undefined) return nServiceBusFailure(headers);
  const isMassTransit = (headers["MT-Reason"] ?? headers["MT-Fault-InputAddress"]) !== undefined;
  return isMassTransit ? massTransitFailure(message, queue, vhost) : undefined;
}

function nServiceBusFailure(headers: RawMessage["headers"]): Failure {
  const header = (name: string) => headers[`NServiceBus.${name}`];
  // Convert NServiceBus's timestamp format, `2026-01-31 09:30:00:123456 Z`, to ISO 8601.
  const time = header("TimeOfFailure")?.replace(/^(\S+) (\S{8}):(\d{3})\d* Z$/, "$1T$2.$3Z");
  return {
    origin: header("FailedQ"),
    error: {
      name: header("ExceptionInfo.ExceptionType") ?? "Error",
      message: header("ExceptionInfo.Message") ?? "no message recorded",
      stack: header("ExceptionInfo.StackTrace"),
    },
    failedAt: timeOf(time),
    type: header("EnclosedMessageTypes")?.split(/[,;]/)[0],
    messageId: header("MessageId"),
    correlationId: header("ConversationId") ?? header("CorrelationId"),
  };
}

function massTransitFailure({ headers, body }: RawMessage, queue: string, vhost?: string): Failure {
  const envelope = bodyJson(body);
  const field = (pointer: string) => textOf(valueAt(envelope, pointer));
  const address = headers["MT-Fault-InputAddress"];
  const reason = headers["MT-Reason"] ?? "fault";
  return {
    origin:
      address === undefined
        ? /^(.+)_(?:error|skipped)(\.fifo)?$/.exec(queue)?.slice(1).join("")
        : queueOfAddress(address, vhost),
    error: {
      name: headers["MT-Fault-ExceptionType"] ?? "DeadLettered",
      message: headers["MT-Fault-Message"] ?? `moved by MassTransit, reason ${reason}`,
      stack: headers["MT-Fault-StackTrace"],
    },
    attempts:
      1 +
      (countOf(headers["MT-Fault-RetryCount"]) ?? 0) +
      (countOf(headers["MT-Redelivery-Count"]) ?? 0),
    failedAt: timeOf(headers["MT-Fault-Timestamp"]),
    type: field("/messageType/0")?.replace(/^urn:message:/, "") ?? headers["MT-Fault-MessageType"],
    messageId: field("/messageId"),
    correlationId: field("/conversationId") ?? field("/correlationId"),
  };
}

/**
 * The queue in `rabbitmq://host/vhost/queue` or `amazonsqs://region/queue`. The host is ignored, since a replay only ever goes to the source's own
 * broker.
 */
function queueOfAddress(address: string, vhost?: string): string | undefined {
  try {
    const parts = new URL(address).pathname.split("/").filter(Boolean).map(decodeURIComponent);
    const queue = parts.pop();
    return vhost === undefined || (parts.join("/") || "/") === vhost ? queue : undefined;
  } catch {
    return undefined;
  }
}
