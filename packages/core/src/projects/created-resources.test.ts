import { expect, it } from "vitest";
import { kafkaBroker } from "../brokers/kafka/kafka-broker.ts";
import { natsBroker } from "../brokers/nats/nats-broker.ts";
import { rabbitMqBroker } from "../brokers/rabbitmq/rabbitmq-broker.ts";
import { redisStreamsBroker } from "../brokers/redis-streams/redis-streams-broker.ts";
import { describeCreatedResources } from "./created-resources.ts";
import { defineProject } from "./define-project.ts";

it("names what each input creates at its broker and the command that deletes it, but nothing that the user has named", async () => {
  const [url, kafkaUrl] = [
    "amqp://127.0.0.1/eu",
    "kafka://ada:secret@127.0.0.1:9092,127.0.0.1:9093",
  ];
  const [rabbit, kafka] = [rabbitMqBroker({ url }), kafkaBroker({ url: kafkaUrl })];
  const intakes = [
    { broker: rabbit, from: { exchange: "shop", routingKey: "#" } },
    { broker: rabbit, from: { queue: "theirs" } },
    { broker: kafka, from: { topic: "orders" } },
    { broker: kafka, from: { topic: "stock", group: "theirs" } },
    { broker: natsBroker({ url: "nats://127.0.0.1" }), from: { stream: "ORDERS" } },
    { broker: redisStreamsBroker({ url: "redis://127.0.0.1" }), from: { stream: "orders" } },
  ];
  const copying = { url, queue: "dlq", copy: { exchange: "dlx" } };
  const lines = await describeCreatedResources(
    defineProject({
      name: "shop",
      topics: ["bus"],
      intakes: intakes.map((intake) => ({ ...intake, topic: "bus" })),
      deadLetterSources: [
        { name: "copied", ...copying },
        { name: "paused", ...copying, queue: "other", paused: true },
        { name: "drained", url, queue: "third" },
        { name: "topic", url: kafkaUrl, queue: "orders.DLT" },
        { name: "apart", url: "kafka://127.0.0.1:9094", queue: "stock.DLT" },
      ],
    }),
  );
  expect(lines[0]).toMatch(
    /^the intake from exchange 'shop'.* durable queue 'sagascope.shop.bus.shop.#', which keeps filling/,
  );
  expect(lines[1]).toMatch(/^reading creates 2 consumer groups/);
  expect(lines.join()).not.toMatch(/ada|secret/);
  const kafkaAt = "kafka-consumer-groups.sh --bootstrap-server";
  expect(lines.map((line) => line.split("stop all workers and run: ")[1])).toEqual([
    "rabbitmqctl delete_queue -p eu 'sagascope.shop.bus.shop.#'",
    `${kafkaAt} 127.0.0.1:9092,127.0.0.1:9093 --delete --group sagascope.shop.bus.orders --group sagascope.shop.topic`,
    "nats consumer rm ORDERS 'sagascope=2eshop=2ebus'",
    "redis-cli XGROUP DESTROY orders sagascope.shop.bus",
    "rabbitmqctl delete_queue -p eu sagascope.shop.copied.copy",
    `${kafkaAt} 127.0.0.1:9094 --delete --group sagascope.shop.apart`,
  ]);
});
