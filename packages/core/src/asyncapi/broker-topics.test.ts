import { expect, it } from "vitest";
import { rabbitMqBroker } from "../brokers/rabbitmq/rabbitmq-broker.ts";
import { defineProject } from "../projects/define-project.ts";
import { toBroker } from "../projects/intake.ts";
import { systemDocumentOf } from "../projects/project-documents.ts";
import { brokerTopicsOf, withBrokerTopics } from "./broker-topics.ts";

// Defining a project contacts no broker.
const broker = rabbitMqBroker({ url: "amqp://127.0.0.1" });
const project = defineProject({
  name: "shop",
  machines: [{ logic: {}, chart: { id: "order", on: { placed: { meta: { publish: "paid" } } } } }],
  routes: [{ topic: "partners", type: "placed", machine: "order" }],
  intakes: [{ broker, from: { queue: "shop.in" }, topic: "partners" }],
  relays: [
    {
      name: "out",
      topic: "events",
      publish: toBroker(broker, { exchange: "bus", routingKey: "shop.{type}" }),
    },
  ],
});

it.each([
  ["sends", "placed", "shop.in", ["partners"]],
  ["receives", "paid", "bus", ["events"]],
  ["receives", "paid", "shop.paid", ["events"]],
  ["receives", "placed", "shop.in", []],
  ["sends", "placed", "elsewhere", []],
] as const)(
  "a service that %s %s at %s reaches the topics %j",
  (direction, type, topic, reached) => {
    const passages = withBrokerTopics(
      [{ direction, type, topic }],
      brokerTopicsOf(systemDocumentOf(project)),
    );
    expect(passages.map((one) => one.topic)).toEqual([topic, ...reached]);
  },
);
