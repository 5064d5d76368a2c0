import type { RawMessage } from "../../../envelope/messages/raw-message.ts";
import type { Failure } from "../../dead-letter-queue.ts";
import { withRootCause } from "../../java-causes.ts";
import { headerValue, type Routing, shortString } from "../rabbitmq-deaths.ts";

/**
 * Matches the headers that Spring AMQP's `RepublishMessageRecoverer` and Spring Cloud Stream add to a failed message.
 */
export const SPRING_FAILURE_HEADERS =
  /^x-exception-(message|stacktrace)$|^x-original-(exchange|routingKey)$|^retry-count$/;

/** The exception that Spring recorded, and how the listener had received the message. Spring does not record the queue. */
export function springFailure(message: RawMessage): (Routing & Pick<Failure, "error">) | undefined {
  const { "x-exception-message": text, "x-exception-stacktrace": stack } = message.headers;
  // Since Spring AMQP 4.1, an exception without a message leaves only a null `x-exception-message` by default.
  const isSpring = message.rawHeaders.some(([name]) => name === "x-exception-message");
  if (!isSpring && stack === undefined) return undefined;
  // Take the name from the first cause, as Spring does for the message, since the outer exception is only the listener
  // container's wrapper.
  const name = /^Caused by: ([\w.$]+)/m.exec(stack ?? "") ?? /^([\w.$]+)(?::|$)/m.exec(stack ?? "");
  return {
    error: withRootCause({
      name: name?.[1] ?? "Error",
      message: text ?? "no message recorded",
      stack,
    }),
    exchange: shortString(headerValue(message, "x-original-exchange")),
    routingKey: shortString(headerValue(message, "x-original-routingKey")),
  };
}

/**
 * Derive the consumer's queue from Spring Cloud Stream's naming: the dead-letter queue of `<exchange>.<group>` is
 * `<exchange>.<group>.dlq`. The queues of a partitioned group, `<exchange>.<group>-<n>`, share that dead-letter queue,
 * and each republishes with its own name as the routing key.
 */
export function cloudStreamQueue(message: RawMessage, dlq: string): string | undefined {
  const exchange = springFailure(message)?.exchange;
  const group = /^(.+)\.dlq$/.exec(dlq)?.[1];
  if (!exchange || !group?.startsWith(`${exchange}.`)) return undefined;
  const key = shortString(message.properties.routingKey) ?? group;
  return key === group || key.replace(/-\d+$/, "") === group ? key : undefined;
}
