import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { valueAt } from "../../kernel/json-pointer.ts";
import { type Failure, unrecordedError } from "../dead-letter-queue.ts";
import { frameworkFailure } from "../framework-failure.ts";
import { countOf, plainValue, textOf, timeOf } from "../raw-headers.ts";

/** By `x-death` reason: the error's name, and its message up to the queue's name. */
const REASONS = new Map([
  ["rejected", ["Rejected", "rejected by a consumer of"]],
  ["delivery_limit", ["DeliveryLimit", "reached the delivery limit of"]],
  ["expired", ["Expired", "expired in"]],
  ["maxlen", ["QueueFull", "dropped by the length limit of"]],
]);

/** Why and where a message failed: by its framework's headers, or else by RabbitMQ's `x-death`. */
export function rabbitFailure(message: RawMessage, queue: string, vhost: string): Failure {
  const { properties } = message;
  const failure =
    frameworkFailure(message, queue, vhost) ?? deathOf(message) ?? republished(message, queue);
  return {
    ...failure,
    type: failure.type ?? textOf(properties.type),
    messageId: failure.messageId ?? textOf(properties.messageId),
    correlationId: failure.correlationId ?? textOf(properties.correlationId),
  };
}

function deathOf({ rawHeaders }: RawMessage): Failure | undefined {
  const deaths = plainValue(rawHeaders.find(([name]) => name === "x-death")?.[1]);
  if (!Array.isArray(deaths)) return undefined;
  const reasonOf = (entry: unknown) => textOf(valueAt(entry, "/reason")) ?? "";
  // Either end of the list may be a delay queue, where messages expire; a consumer's failure says more.
  const death: unknown =
    deaths.find((entry) => ["rejected", "delivery_limit"].includes(reasonOf(entry))) ?? deaths[0];
  const origin = textOf(valueAt(death, "/queue"));
  if (origin === undefined) return undefined;
  const [name = "DeadLettered", words = "dead-lettered by"] = REASONS.get(reasonOf(death)) ?? [];
  return {
    origin,
    error: { name, message: `${words} ${origin}` },
    attempts: countOf(valueAt(death, "/count")),
    failedAt: timeOf(Number(textOf(valueAt(death, "/time"))) * 1_000),
  };
}

/** The application published it to the queue itself. */
function republished({ headers }: RawMessage, queue: string): Failure {
  return { origin: headers["x-first-death-queue"], error: unrecordedError(queue) };
}
