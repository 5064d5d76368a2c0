import { describe, expect, it } from "vitest";
import { memoryBroker } from "../brokers/memory/memory-broker.ts";
import { rabbitMqBroker } from "../brokers/rabbitmq/rabbitmq-broker.ts";
import { brokerEndpointsOf } from "./broker-endpoints.ts";
import { defineProject } from "./define-project.ts";
import { brokersOf, type IntakeDefinition, inputOf, toBroker } from "./intake.ts";

const broker = memoryBroker();
const other = memoryBroker();

const projectOf = (intakes: readonly IntakeDefinition[], to?: string) =>
  defineProject({
    name: "shop",
    topics: ["events", "in"],
    machines: [],
    routes: [],
    intakes,
    relays: [{ name: "out", topic: "events", publish: toBroker(broker, to) }],
  });

describe("intakes of a project", () => {
  it("must write to one of the project's topics, and must not consume the same broker topic twice", () => {
    expect(() => projectOf([{ broker, from: "nowhere" }])).toThrow(/intakes\[0\].topic 'nowhere'/);
    expect(() => projectOf([{ broker, from: "a b" }])).toThrow(/intakes\[0\].from/);
    expect(() => projectOf([{ broker } as never])).toThrow(/intakes\[0\].from is required/);
    const twice = [
      { broker, from: "x", topic: "in" },
      { broker, from: "x", topic: "events" },
    ];
    expect(() => projectOf(twice)).toThrow(/consumed twice/);
    expect(brokersOf(projectOf([{ broker: other, from: "in" }]))).toEqual([other, broker]);
  });

  it("are rejected if they would consume a relay's output in a loop", () => {
    expect(() => projectOf([{ broker, from: "events" }])).toThrow(/relay 'out' .* forever/);
    expect(() => projectOf([{ broker, from: "sent", topic: "events" }], "sent")).toThrow(/forever/);
    expect(() => projectOf([{ broker: other, from: "events" }])).not.toThrow();
    expect(() => projectOf([{ broker, from: "events", topic: "in" }])).not.toThrow();
  });
});

describe("an intake with routingKeys", () => {
  const rabbit = rabbitMqBroker({ url: "amqp://127.0.0.1" });
  const intake = (keys: object, topic = "in") => ({
    broker: rabbit,
    from: { exchange: "shop", ...keys },
    topic,
  });

  it.each([[[]], ["a"], [null], [["a", 1]], [["é".repeat(128)]]])("refuses %j", (routingKeys) => {
    expect(() => projectOf([intake({ routingKeys })])).toThrow(/from routingKeys must list/);
  });

  it("refuses a routingKey beside them, and a second list for the same queue", () => {
    const list = { routingKeys: ["a", ""] };
    expect(() => projectOf([intake({ ...list, routingKey: "b" })])).toThrow(/must be/);
    expect(() => projectOf([intake(list), intake({ routingKeys: ["b"] })])).toThrow(/one intake/);
    expect(() => projectOf([intake(list), intake(list, "events")])).not.toThrow();
  });

  it("is rejected if one key would consume a relay's output in a loop", () => {
    const publish = toBroker(rabbit, { exchange: "shop", routingKey: "b" });
    const define = (routingKeys: string[]) => () =>
      defineProject({
        name: "shop",
        topics: ["in"],
        intakes: [intake({ routingKeys })],
        relays: [{ name: "out", topic: "in", publish }],
      });
    expect(define(["a", "b"])).toThrow(/forever/);
    expect(define(["a"])).not.toThrow();
  });

  it("has a queue of its own, and leaves the queue of a single routingKey as released", () => {
    const queueOf = (keys: object) => inputOf("shop", intake(keys)).layout?.addresses;
    expect(queueOf({ routingKeys: ["a"] })).toEqual(["sagascope.shop.in.shop:keys"]);
    expect(queueOf({ routingKey: "a" })).toEqual(["sagascope.shop.in.shop.a"]);
    expect(queueOf({ routingKey: "" })).toEqual(["sagascope.shop.in.shop."]);
  });

  it("has an AsyncAPI endpoint for each key", () => {
    const project = projectOf([intake({ routingKeys: ["a.*", "b", "b"] })]);
    expect(brokerEndpointsOf(project).endpoints).toMatchObject(
      ["a.*", "b"].map((routingKey) => ({ exchange: "shop", routingKey })),
    );
  });
});
