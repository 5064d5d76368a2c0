import { describe, expect, it, vi } from "vitest";
import { kafkaBroker } from "./kafka-broker.ts";
import type { KafkaError, KafkaPackage, KafkaProducer } from "./kafka-client.ts";

type Done = (error?: KafkaError) => void;
type Report = Parameters<Extract<Parameters<KafkaProducer["on"]>[1], (...args: never) => void>>;

const kafkaError = (code: number): KafkaError => Object.assign(new Error("no"), { code });

/** A fake client with scripted server responses. */
function fakeKafka(
  answers: {
    readonly create?: KafkaError;
    readonly has?: boolean;
    /** The replicas of the topic `orders`. */
    readonly replicas?: readonly number[];
    readonly report?: KafkaError;
    readonly ping?: KafkaError;
  } = {},
) {
  const created: unknown[] = [];
  const produced: unknown[][] = [];
  const asked: unknown[] = [];
  class Producer {
    report: (...report: Report) => void = () => undefined;
    connect = (_: unknown, done: Done) => done();
    disconnect = (_: number, done: Done) => done();
    setPollInBackground = () => undefined;
    getMetadata = (
      about: { topic?: string },
      answer: (e: KafkaError | null, found: object) => void,
    ) => {
      asked.push(about);
      const partitions = answers.has === true ? [{}] : [];
      const listed = { name: "orders", partitions: [{ replicas: answers.replicas }] };
      answer(answers.ping ?? null, {
        topics: [answers.replicas ? listed : { name: about.topic, partitions }],
      });
    };
    on(event: string, hear: (...report: Report) => void) {
      if (event === "delivery-report") this.report = hear;
    }
    produce(...message: unknown[]) {
      produced.push(message);
      setImmediate(() => this.report(answers.report as never, { opaque: message[5] } as never));
    }
  }
  const admin = {
    createTopic: (topic: unknown, _: number, done: Done) => {
      created.push(topic);
      done(answers.create);
    },
    disconnect: vi.fn(),
  };
  const client = {
    Producer,
    KafkaConsumer: class {},
    AdminClient: { create: () => admin },
  } as unknown as KafkaPackage;
  return { client, created, produced, admin, asked };
}

const TEXT = `{"specversion":"1.0","id":"e-1","source":"/shop","type":"paid","subject":"order-1"}`;
const brokerOn = (client: KafkaPackage, more = {}) =>
  kafkaBroker({ url: "kafka://nowhere.invalid", client, ...more });

describe("Kafka ping", () => {
  it("requests metadata without naming a topic, so that no topic is auto-created", async () => {
    const { client, asked, created } = fakeKafka();
    await brokerOn(client).ping?.();
    expect([asked, created]).toEqual([
      [expect.not.objectContaining({ topic: expect.anything() })],
      [],
    ]);
    expect(asked).toMatchObject([{ allTopics: false }]);
  });

  it("rejects and reports unhealthy when the server is unreachable", async () => {
    const { client } = fakeKafka({ ping: kafkaError(-195) });
    const broker = brokerOn(client);
    await expect(broker.ping?.()).rejects.toMatchObject({ code: "BROKER_UNAVAILABLE" });
    expect(broker.health().healthy).toBe(false);
  });
});

it("warns once if the Kafka client was built without zstd", async () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  await brokerOn({ ...fakeKafka().client, features: ["gzip", "zstd"] }).ping?.();
  expect(warn).not.toHaveBeenCalled();
  const client = { ...fakeKafka().client, features: ["gzip"] };
  for (const broker of [brokerOn(client), brokerOn(client)]) await broker.ping?.();
  expect(warn.mock.calls).toEqual([[expect.stringContaining("install libzstd-dev")]]);
});

it.each([
  [[1], {}, 1],
  [[1, 2, 3], {}, 0],
  [[1], { replicas: 1 }, 0],
])(
  "a Kafka topic on the nodes %j with the options %j gets %i warnings",
  async (replicas, options, count) => {
    const warn = vi
      .spyOn(process, "emitWarning")
      .mockClear()
      .mockImplementation(() => {});
    const broker = brokerOn(fakeKafka({ replicas }).client, options);
    await broker.createTopics(["orders"]);
    expect(warn).toHaveBeenCalledTimes(count);
    expect(await broker.findWarnings?.("orders")).toHaveLength(count);
    expect(await broker.input?.({ topic: "orders" }, "shop").findWarnings?.()).toHaveLength(count);
    expect(await broker.output?.({ topic: "orders" }).findWarnings?.()).toHaveLength(count);
    expect(await broker.findWarnings?.("missing")).toEqual([]);
  },
);

describe("Kafka publish", () => {
  it("uses the envelope's subject as the record key and its JSON text as the record value [BRK-30]", async () => {
    const { client, produced } = fakeKafka();
    await brokerOn(client, { prefix: "acme", createsTopics: false }).publish("orders", TEXT);
    const [topic, partition, value, key, , , headers] = produced[0] ?? [];
    expect([topic, partition, String(value), key]).toEqual(["acme.orders", null, TEXT, "order-1"]);
    expect(headers).toEqual([{ "content-type": "application/cloudevents+json; charset=utf-8" }]);
  });

  it("throws BROKER_UNAVAILABLE or BROKER_REFUSED depending on the error code in the delivery report [BRK-10]", async () => {
    for (const [code, expected] of [
      [-192, "BROKER_UNAVAILABLE"],
      [10, "BROKER_REFUSED"],
    ] as const) {
      const { client } = fakeKafka({ report: kafkaError(code) });
      const broker = brokerOn(client, { createsTopics: false });
      await expect(broker.publish("orders", TEXT)).rejects.toMatchObject({ code: expected });
    }
  });

  it("fails with the name of the Kafka client package if that package is not installed", async () => {
    const broker = kafkaBroker({ url: "kafka://nowhere.invalid" });
    await expect(broker.publish("orders", TEXT)).rejects.toThrow("@confluentinc/kafka-javascript");
  });
});

describe("Kafka topic creation", () => {
  it("creates each topic once, with the configured partitions and replicas", async () => {
    const { client, created, admin } = fakeKafka();
    const broker = brokerOn(client, { partitions: 3, replicas: 2 });
    await broker.createTopics(["orders"]);
    await broker.publish("orders", TEXT);
    expect(created).toEqual([{ topic: "orders", num_partitions: 3, replication_factor: 2 }]);
    expect(admin.disconnect).toHaveBeenCalledOnce();
  });

  it("uses the server's replication factor by default, and creates nothing with `createsTopics: false`", async () => {
    const own = fakeKafka();
    await brokerOn(own.client).createTopics(["orders"]);
    expect(own.created).toEqual([{ topic: "orders", num_partitions: 16, replication_factor: -1 }]);
    const none = fakeKafka();
    await brokerOn(none.client, { createsTopics: false }).createTopics(["orders"]);
    expect(none.created).toEqual([]);
  });

  it.each([
    ["already exists", 36, false],
    ["exists, and the account may not create topics", 29, true],
    ["exists, and the server does not support creating topics", -165, true],
  ])("accepts a topic that %s", async (_, code, has) => {
    const { client } = fakeKafka({ create: kafkaError(code), has });
    await brokerOn(client).createTopics(["orders"]);
  });

  it("throws if creating a missing topic is denied, and retries on the next call", async () => {
    const { client, created } = fakeKafka({ create: kafkaError(31), has: false });
    const broker = brokerOn(client);
    for (const times of [1, 2]) {
      await expect(broker.createTopics(["orders"])).rejects.toMatchObject({
        code: "BROKER_DENIED",
      });
      expect(created).toHaveLength(times);
    }
  });
});
