import { expect, it } from "vitest";
import type { RawHeaders, RawMessage } from "../envelope/messages/raw-message.ts";
import { kafkaFailure } from "./kafka/kafka-failure.ts";
import { rabbitFailure } from "./rabbitmq/rabbitmq-failure.ts";
import { textHeaders } from "./raw-headers.ts";

function message(rawHeaders: RawHeaders, body = ""): RawMessage {
  return { body: Buffer.from(body), rawHeaders, headers: textHeaders(rawHeaders), properties: {} };
}

const rabbit = (headers: object, body?: string, queue = "dlq") =>
  rabbitFailure(message(Object.entries(headers), body), queue, "/");

it("rabbitFailure takes the origin queue from the x-death entry for the rejection, ignoring entries for delay queues", () => {
  const rejected = {
    queue: "billing",
    reason: "rejected",
    count: { "!": "int64", value: 3n },
    time: { "!": "timestamp", value: 1_700_000_000n },
  };
  const deaths = [
    { queue: "retry", reason: "expired" },
    rejected,
    { queue: "delay", reason: "expired" },
  ];
  expect(rabbit({ "x-death": deaths })).toMatchObject({
    origin: "billing",
    attempts: 3,
    failedAt: new Date(1_700_000_000_000),
    error: { name: "Rejected" },
  });
  expect(rabbit({ "x-death": [deaths[0], deaths[2]] })).toMatchObject({
    possibleOrigin: { queue: "retry", needsConsumer: true },
    error: { name: "Expired" },
  });
  expect(rabbit({ "x-death": [deaths[0], deaths[2]] }).origin).toBeUndefined();
});

it.each([[undefined], ["text"], [[]], [[null]], [[{ queue: {} }]]])(
  "rabbitFailure finds no origin queue if the x-death header is %j",
  (deaths) => {
    expect(rabbit({ "x-death": deaths })).toMatchObject({
      origin: undefined,
      error: { name: "DeadLettered" },
    });
  },
);

it("rabbitFailure reads MassTransit's fault details, and accepts the origin queue only if it is in the same virtual host", () => {
  const fault = {
    "MT-Fault-InputAddress": "rabbitmq://elsewhere/submit-order?bind=true",
    "MT-Fault-ExceptionType": "System.TimeoutException",
    "MT-Fault-Message": "timed out",
    "MT-Fault-RetryCount": { "!": "int32", value: 4 },
  };
  const body = '{"messageId":"m","conversationId":"c","messageType":["urn:message:Shop:Submit"]}';
  expect(rabbit(fault, body)).toMatchObject({
    origin: "submit-order",
    attempts: 5,
    type: "Shop:Submit",
    messageId: "m",
    correlationId: "c",
    error: { name: "System.TimeoutException", message: "timed out" },
  });
  expect(rabbit({ "MT-Fault-InputAddress": "rabbitmq://host/other/q" }).origin).toBeUndefined();
  expect(rabbit({ "MT-Reason": "dead-letter" }, "", "submit_skipped").origin).toBe("submit");
});

it("rabbitFailure reads the origin queue, error and failure time from NServiceBus headers", () => {
  expect(
    rabbit({
      "NServiceBus.FailedQ": "Sales",
      "NServiceBus.ExceptionInfo.Message": "no stock",
      "NServiceBus.TimeOfFailure": "2026-01-31 09:30:00:123456 Z",
      "NServiceBus.EnclosedMessageTypes": "Shop.PlaceOrder, Shop, Version=1.0.0.0",
      "NServiceBus.ConversationId": "c",
    }),
  ).toMatchObject({
    origin: "Sales",
    type: "Shop.PlaceOrder",
    correlationId: "c",
    error: { message: "no stock" },
    failedAt: new Date("2026-01-31T09:30:00.123Z"),
  });
});

it("kafkaFailure takes the first origin topic and the last error from repeated Spring Kafka headers, and decodes binary numbers", () => {
  const headers: RawHeaders = [
    ["kafka_original-topic", Buffer.from("orders")],
    ["kafka_original-partition", Buffer.from([0, 0, 1, 2])],
    ["kafka_exception-message", "first"],
    ["kafka_original-topic", "orders-retry-0"],
    ["kafka_exception-fqcn", "ListenerExecutionFailedException"],
    ["kafka_exception-cause-fqcn", "java.io.IOException"],
    ["kafka_exception-message", "last"],
    ["retry_topic-attempts", Buffer.from([0, 0, 0, 4])],
  ];
  expect(kafkaFailure(message(headers), "orders-dlt")).toMatchObject({
    origin: "orders",
    partition: 258,
    attempts: 3,
    error: { name: "java.io.IOException", message: "last" },
  });
});

it("kafkaFailure reads the error and failure time when Spring Kafka could not deserialize a record's key", () => {
  const failed = message([
    ["kafka_dlt-original-topic", "orders"],
    ["kafka_dlt-key-exception-fqcn", "DeserializationException"],
    ["kafka_dlt-key-exception-message", "failed to deserialize"],
  ]);
  expect(kafkaFailure({ ...failed, properties: { timestamp: 5_000 } }, "dlt")).toMatchObject({
    error: { name: "DeserializationException", message: "failed to deserialize" },
    failedAt: new Date(5_000),
  });
});

it("kafkaFailure extracts the root cause from an exception wrapped by Spring Cloud Stream", () => {
  const wrapper = "org.springframework.kafka.listener.ListenerExecutionFailedException";
  const headers: RawHeaders = [
    ["x-original-topic", Buffer.from("orders")],
    ["x-original-partition", Buffer.from([0, 0, 0, 2])],
    ["x-exception-fqcn", wrapper],
    ["x-exception-message", "Listener failed"],
  ];
  const stack = `${wrapper}: Listener failed\r\nCaused by: a.Handling: in handler@1f\r\n\tat a.B\r\nCaused by: shop.OutOfStock: no stock\r\n\t... 9 more`;
  const withStack = message([...headers, ["x-exception-stacktrace", stack]]);
  expect(kafkaFailure(withStack, "error.orders.shop")).toMatchObject({
    origin: "orders",
    partition: 2,
    error: { name: "shop.OutOfStock", message: "no stock", stack },
  });
  expect(kafkaFailure(message(headers), "error.orders.shop").error).toEqual({
    name: wrapper,
    message: "Listener failed",
  });
});

it("kafkaFailure reads the origin topic, partition and error from Kafka Connect headers", () => {
  const context = { topic: "orders", partition: "1024", "exception.class.name": "DataException" };
  const headers = Object.entries(context).map(
    ([name, value]) => [`__connect.errors.${name}`, Buffer.from(value)] as const,
  );
  expect(kafkaFailure(message(headers), "dlq")).toMatchObject({
    origin: "orders",
    partition: 1024,
    error: { name: "DataException" },
  });
});
