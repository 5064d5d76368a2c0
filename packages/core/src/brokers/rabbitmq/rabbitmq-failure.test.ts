import { expect, it } from "vitest";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import type { CopySetting } from "../dead-letter-queue.ts";
import { textHeaders } from "../raw-headers.ts";
import { rabbitMqDeadLetters } from "./rabbitmq-dead-letters.ts";
import { rabbitFailure } from "./rabbitmq-failure.ts";
import { replayExchange } from "./rabbitmq-names.ts";
import { originalRoutingKey, replayedMessage } from "./rabbitmq-replayed-message.ts";

function message(headers: object, routingKey?: string): RawMessage {
  const rawHeaders = Object.entries(headers);
  const properties = { routingKey };
  return { body: Buffer.from(""), rawHeaders, headers: textHeaders(rawHeaders), properties };
}

const spring = (exchange: string, routingKey: string): object => ({
  "x-exception-message": "account is closed",
  "x-exception-stacktrace":
    "a.ListenerExecutionFailedException: Listener threw exception\n\tat a.B\nCaused by: java.lang.IllegalStateException: account is closed\n\tat c.D",
  "x-original-exchange": exchange,
  "x-original-routingKey": routingKey,
});

const death = (queue: string, reason: string, exchange: string, key: string): object => ({
  "x-death": [{ queue, reason, exchange, "routing-keys": [key] }],
});

it.each([
  ["", "ledger", "ledger"],
  ["orders", "", "exchange:orders"],
  [replayExchange("a.b"), "order.placed", "a.b"],
])(
  "rabbitFailure reads a Spring exception's root cause, and derives the origin from exchange '%s' and routing key '%s'",
  (exchange, key, origin) => {
    const headers = { ...spring(exchange, key), ...death("delay", "expired", "", "delay") };
    expect(rabbitFailure(message(headers), "errors", "/")).toMatchObject({
      origin,
      possibleOrigin: undefined,
      error: { name: "java.lang.IllegalStateException", message: "account is closed" },
    });
  },
);

it.each([
  ["orders.billing.dlq", "orders.billing", "orders.billing"],
  ["orders.billing.dlq", "orders.billing-2", "orders.billing-2"],
  ["orders.billing.dlq", undefined, "orders.billing"],
  ["orders.billing.dlq", "orders.shipping", undefined],
  ["errors.dlq", "errors", undefined],
])(
  "rabbitFailure, given dead-letter queue %s and routing key %s, suggests %s as the Spring Cloud Stream origin queue",
  (dlq, key, queue) => {
    const failure = rabbitFailure(message(spring("orders", "placed"), key), dlq, "/");
    expect(failure.possibleOrigin?.queue).toBe(queue);
  },
);

it("rabbitFailure reads the error recorded by the Rascal library, unless another queue rejected the message later", () => {
  const rascal = {
    originalQueue: "mail",
    error: { message: "mailbox is full", code: "EFULL" },
    recovery: { mail: { forwarded: 3 } },
  };
  expect(rabbitFailure(message({ rascal }), "dlq", "/")).toMatchObject({
    origin: "mail",
    attempts: 3,
    error: { name: "EFULL", message: "mailbox is full" },
  });
  const later = message({ rascal, ...death("audit", "rejected", "", "audit") });
  expect(rabbitFailure(later, "dlq", "/")).toMatchObject({
    origin: "audit",
    error: { name: "Rejected" },
  });
});

it.each([
  [{ "x-error": "no stock" }, ["expired", "rejected"], "no stock", "rejected"],
  [{ errorMessage: "no stock" }, ["expired"], "no stock", undefined],
  [{ "x-failure-reason": "no stock" }, [], "no stock", undefined],
  [
    { "x-error": "no stock" },
    ["rejected", "expired"],
    "rejected by a consumer of rejected",
    "rejected",
  ],
  [{ error: true, "x-error-count": "two" }, ["expired"], "expired in expired", undefined],
])(
  "rabbitFailure prefers the service's own error header to an old x-death (case %#)",
  (own, reasons, text, origin) => {
    const deaths = reasons.map((reason) => ({ queue: reason, reason }));
    const failure = rabbitFailure(message({ ...own, "x-death": deaths }), "errors", "/");
    expect([failure.error.message, failure.origin]).toEqual([text, origin]);
  },
);

it.each([
  [death("work", "rejected", "events", "placed"), "work", "placed"],
  [death("work", "rejected", "events", "placed"), "other", "placed"],
  [death("work", "rejected", "", "work"), "other", "other"],
  [death("work", "rejected", "", "placed"), "work", "placed"],
  [death("delay", "expired", "retry", "30s"), "work", undefined],
  [death("work", "rejected", "events", "k".repeat(256)), "work", undefined],
  [spring("events", "placed"), "work", "placed"],
])("originalRoutingKey finds the routing key for a replay (case %#)", (headers, queue, key) => {
  expect(originalRoutingKey(message(headers), queue)).toBe(key);
});

it("replayedMessage keeps application headers that merely resemble a framework's retry or error headers", () => {
  const own = { retries: 2, "retry-count": 2, "x-original-exchange": "events", rascal: "yes" };
  expect(Object.fromEntries(replayedMessage(message(own), "marker").rawHeaders)).toEqual({
    ...own,
    "sagascope-replay": "marker",
  });
});

it.each([
  [true, 'write copy: { exchange: "orders.dlx"'],
  [{ exchange: "" }, "copy.exchange cannot be the default exchange"],
  [{ exchange: "dlx", routingKeys: [] }, "copy.routingKeys must be a list"],
  [{ exchange: "dlx", routingKeys: "orders" }, "copy.routingKeys must be a list"],
])(
  "rabbitMqDeadLetters rejects the invalid copy setting %j without connecting",
  (copy, problem) => {
    const adapter = rabbitMqDeadLetters({ url: "amqp://127.0.0.1:1", queue: "dlq" });
    expect(() => adapter("sagascope.ops.billing", { copy: copy as CopySetting })).toThrow(problem);
  },
);

it("a Spring exception without a message or stack trace keeps its origin and routing key", () => {
  const failed = message({
    "x-exception-message": null,
    "x-original-exchange": "orders",
    "x-original-routingKey": "placed",
  });
  expect(rabbitFailure(failed, "errors", "/")).toMatchObject({
    origin: "exchange:orders",
    error: { name: "Error", message: "no message recorded" },
  });
  expect(originalRoutingKey(failed, "work")).toBe("placed");
  expect(replayedMessage(failed, "marker").rawHeaders).toEqual([["sagascope-replay", "marker"]]);
});

const TIMEOUT = "System.TimeoutException: timed out\r\n   at Shop.Handler.Handle()";
const WRAPPED =
  "Shop.NoStock: no stock\r\n ---> Npgsql.NpgsqlException (0x80004005): Failed to connect\r\n   at Npgsql.Open()";
const NO_STOCK = {
  name: "Shop.NoStock",
  message: "no stock",
  cause: { name: "Npgsql.NpgsqlException", message: "Failed to connect" },
};
const TIMED_OUT = { name: "System.TimeoutException", message: "timed out" };

it.each([
  [
    `2 unhandled exceptions: 1/31/2026 9:30:00 AM +01:00: ${TIMEOUT}\r\n\r\n1/31/2026 9:30:01 AM +01:00: ${WRAPPED}`,
    NO_STOCK,
    2,
  ],
  [
    `5 unhandled exceptions: 31.01.2026 09:30:00 -05:00: ${TIMEOUT}\n\n31.01.2026 09:30:01 -05:00: System.Ti`,
    TIMED_OUT,
    5,
  ],
  [`timed out: ${TIMEOUT}`, TIMED_OUT, undefined],
  ["", { name: "Error", message: "no message recorded" }, undefined],
])(
  "rabbitFailure reads Rebus's last error, and a replay drops it (case %#)",
  (details, error, attempts) => {
    const own = { "rbs2-msg-id": "m", "rbs2-msg-type": "Shop.PlaceOrder, Shop" };
    const failed = message({
      ...own,
      "rbs2-source-queue": "sales",
      "rbs2-error-details": details,
      "rbs2-delivery-count": "6",
    });
    expect(rabbitFailure(failed, "error", "/")).toMatchObject({
      origin: "sales",
      type: "Shop.PlaceOrder",
      messageId: "m",
      error,
      attempts,
    });
    expect(replayedMessage(failed, "marker").headers).toEqual({
      ...own,
      "sagascope-replay": "marker",
    });
  },
);

it.each([
  ["EasyNetQ.SystemMessages.Error, EasyNetQ", (json: string) => json],
  [
    "EasyNetQ.SystemMessages.Error:EasyNetQ",
    (json: string) => json.replace(/"\w(?=\w*":)/g, (start) => start.toLowerCase()),
  ],
])("rabbitFailure reads the report in a message of type %s", (type, rename) => {
  const report = JSON.stringify({
    Queue: "sales",
    Exception: WRAPPED,
    DateTime: "2026-01-31T09:30:00.1234567Z",
    BasicProperties: { Type: "Shop.PlaceOrder, Shop", CorrelationId: "c" },
  });
  const failed = { ...message({}), body: Buffer.from(rename(report)), properties: { type } };
  expect(rabbitFailure(failed, "EasyNetQ_Default_Error_Queue", "/")).toMatchObject({
    origin: "sales",
    error: NO_STOCK,
    type: "Shop.PlaceOrder",
    correlationId: "c",
    failedAt: new Date("2026-01-31T09:30:00.123Z"),
  });
});
