import type { RawMessage } from "../../../envelope/messages/raw-message.ts";
import type { Failure } from "../../dead-letter-queue.ts";
import { headerValue, type Routing, shortString } from "../rabbitmq-deaths.ts";

/** What Spring AMQP's `RepublishMessageRecoverer` and Spring Cloud Stream add to a failed message. */
export const SPRING_FAILURE_HEADERS =
  /^x-exception-(message|stacktrace)$|^x-original-(exchange|routingKey)$|^retry-count$/;

/** The exception that Spring recorded, and how the listener had received the message. Spring does not record the queue. */
export function springFailure(message: RawMessage): (Routing & Pick<Failure, "error">) | undefined {
  const { "x-exception-message": text, "x-exception-stacktrace": stack } = message.headers;
  if (text === undefined && stack === undefined) return undefined;
  // The message is that of the first cause, since the outer exception is the listener container's wrapper.
  const name = /^Caused by: ([\w.$]+)/m.exec(stack ?? "") ?? /^([\w.$]+)(?::|$)/m.exec(stack ?? "");
  return {
    error: { name: name?.[1] ?? "Error", message: text ?? "no message recorded", stack },
    exchange: shortString(headerValue(message, "x-original-exchange")),
    routingKey: shortString(headerValue(message, "x-original-routingKey")),
  };
}

/**
 * The consumer's queue by Spring Cloud Stream's naming: `<exchange>.<group>` fails into `<exchange>.<group>.dlq`. The queues of a
 * partitioned group, `<exchange>.<group>-<n>`, share it, and each republishes with its own name as the routing key.
 */
export function cloudStreamQueue(message: RawMessage, dlq: string): string | undefined {
  const exchange = springFailure(message)?.exchange;
  const group = /^(.+)\.dlq$/.exec(dlq)?.[1];
  if (!exchange || !group?.startsWith(`${exchange}.`)) return undefined;
  const key = shortString(message.properties.routingKey) ?? group;
  return key === group || key.replace(/-\d+$/, "") === group ? key : undefined;
}
