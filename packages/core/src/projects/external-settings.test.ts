import { expect, it } from "vitest";
import { decodeJson } from "../brokers/json-mapping.ts";
import { memoryBroker } from "../brokers/memory/memory-broker.ts";
import { rabbitMqBroker } from "../brokers/rabbitmq/rabbitmq-broker.ts";
import { defineProject } from "./define-project.ts";
import { toBroker } from "./intake.ts";

const url = "amqp://user:hunter2@127.0.0.1:1";
const broker = rabbitMqBroker({ url });

it.each([
  [{ url: undefined }, /url.*is not set/],
  [{ url: "http://user:hunter2@host" }, /^(?!.*hunter2).*url.*must be a URL that begins with/],
  [{ queue: undefined }, /queue.*is required/],
  [{ name: "ops" }, /is taken by the project/],
  [{ subjectFrom: "orderId" }, /subjectFrom.*JSON Pointer/],
  [{ allowedDestinations: "billing" }, /list of names/],
  [{ pause: true }, /pause.*is not a setting/],
  [{ errorFrom: "why" }, /errorFrom.*JSON Pointer/],
  [{ dropHeaders: "x-retries" }, /dropHeaders.*list of names/],
  [{ replayTo: "a", replayFallback: "b" }, /replayFallback.*has no effect/],
  [{ optional: "yes" }, /optional.*true or false/],
  [{ copy: { exchange: "dlx", routingKey: "a" } }, /copy.*routingKeys/],
  [{ url: "sqs://eu-west-1", copy: true }, /copy.*is not possible with sqs/],
  [{ queues: ["a"] }, /queues.*excludes 'queue'/],
  [{ queue: undefined, queues: [] }, /queues.*at least one/],
  [{ queue: undefined, queues: ["a", "a"] }, /'a' is already imported by 'billing.a'/],
  [{ queue: undefined, queues: ["a:b", "a/b"] }, /'billing.a-b' is taken/],
  [{ queue: undefined, queues: ["a", "b"], copy: { exchange: "dlx" } }, /copy.*same messages/],
])("defineProject rejects a dead-letter source with %j", (wrong, message) => {
  const deadLetterSources = [{ name: "billing", url, queue: "dlq", ...(wrong as object) }];
  expect(() => defineProject({ name: "ops", deadLetterSources })).toThrow(message);
});

it("defineProject expands a dead-letter source's `queues` into one source per queue, and is idempotent", () => {
  const deadLetterSources = [{ name: "eu", url, queues: ["mail.dlq", "jobs:dead"], paused: true }];
  const project = defineProject({ name: "ops", deadLetterSources });
  expect(defineProject(project).deadLetterSources).toEqual([
    { name: "eu.mail.dlq", url, queue: "mail.dlq", paused: true },
    { name: "eu.jobs-dead", url, queue: "jobs:dead", paused: true },
  ]);
});

it("a dead-letter source accepts copy mode only if its adapter declares that it leaves messages in place", () => {
  const define = (source: object) => () =>
    defineProject({ name: "ops", deadLetterSources: [{ name: "a", copy: true, ...source }] });
  expect(define({ url: "nats://127.0.0.1:1", queue: "FAILED" })).not.toThrow();
  expect(define({ adapter: () => ({ kind: "own", importEffect: "deletes rows" }) })).toThrow(
    "is not possible with own: importing deletes rows",
  );
});

it("toBroker and intakes reject an address that is incomplete or that the broker does not support", () => {
  expect(() => toBroker(broker, { stream: "s" })).toThrow(
    "must be { queue } or { exchange, routingKey, mandatory? }",
  );
  expect(() => toBroker(broker, { queue: "" })).toThrow("queue must be a non-empty string");
  expect(() => toBroker(memoryBroker(), { queue: "q" })).toThrow("not supported");
  expect(() => toBroker(broker, "q", { encode: () => ({}) })).toThrow("needs an existing address");
  expect(() =>
    defineProject({ name: "shop", intakes: [{ broker, from: { queue: "q" } }] }),
  ).toThrow(/topic.*is required/);
});

it("defineProject rejects an intake that would take messages from another consumer's queue, or loop back a relay's output", () => {
  const observing = (dedicated?: boolean) =>
    defineProject({
      name: "shop",
      observers: [{ name: "billing", topic: "seen" }],
      intakes: [{ broker, from: { queue: "q", dedicated }, topic: "seen" }],
    });
  expect(observing).toThrow("would take messages from the consumers");
  expect(observing(true).intakes).toHaveLength(1);
  expect(() =>
    defineProject({
      name: "shop",
      topics: ["t"],
      intakes: [{ broker, from: { queue: "q" }, topic: "t" }],
      relays: [{ name: "out", topic: "t", publish: toBroker(broker, { queue: "q" }) }],
    }),
  ).toThrow("would loop forever");
});

it("decodeJson derives an event id that is stable across redeliveries but differs between identical messages", () => {
  const decode = decodeJson({ typeFrom: { header: "kind" }, subjectFrom: "/id" });
  const read = (body: string, properties = {}) =>
    decode({ body: Buffer.from(body), headers: { kind: "placed" }, rawHeaders: [], properties });
  const at = (offset: number) => read('{"id":1}', { topic: "t", partition: 0, offset });
  expect(at(5)).toMatchObject({ id: at(5)?.id, type: "placed", subject: "1" });
  expect(at(6)?.id).not.toBe(at(5)?.id);
  expect(read('{"id":1}')?.id).not.toBe(read('{"id":1}')?.id);
  expect(() => read("{}")).toThrow('subjectFrom found no text or number at "/id"');
  expect(() => read('1,"type":"forged"')).toThrow("the body is not JSON");
});
