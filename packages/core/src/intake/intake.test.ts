import { afterEach, describe, expect, it } from "vitest";
import type { Arrival, Inflow } from "../brokers/broker-driver.ts";
import { createBroker } from "../brokers/create-broker.ts";
import { BrokerRefusedError, BrokerUnavailableError } from "../brokers/errors.ts";
import { createMemoryBrokerServer, memoryDriver } from "../brokers/memory/memory-broker.ts";
import { createPullSource } from "../brokers/pull-source.ts";
import type { NewDeadLetter } from "../dead-letters/letter.ts";
import { createLetterCapture } from "../dead-letters/redacting-capture.ts";
import { unpackMessage } from "../dead-letters/stored-message.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { systemClock } from "../kernel/clock.ts";
import { StoreUnavailableError } from "../kernel/errors.ts";
import { readBytesOf } from "../kernel/in-flight-bytes.ts";
import { jsonLogger, silentLogger } from "../kernel/logger.ts";
import { unseal } from "../kernel/seal/seal.ts";
import { generateSealKey, parseSealKeys } from "../kernel/seal/seal-key-ring.ts";
import type { ReceivedEvent } from "../ports/intake-store.ts";
import { defineProject } from "../projects/define-project.ts";
import { IDLE_INFLOW } from "../testing/fixtures/brokers/idle-inflow.ts";
import { eventually } from "../testing/fixtures/eventually.ts";
import { emptyMemoryStores } from "../testing/fixtures/stores/memory-contract-stores.ts";
import { createIntake, type Intake } from "./intake.ts";

const KEYS = parseSealKeys(`k1:${generateSealKey()}`);
const started: Intake[] = [];
afterEach(async () => {
  await Promise.all(started.splice(0).map((intake) => intake.stop()));
});

/** An intake over a store whose failures the test controls. */
function begin(
  fail: (events: readonly ReceivedEvent[]) => void = () => undefined,
  { driverOf = memoryDriver, logger = silentLogger, hasKeys = true, bytesMax = readBytesOf() } = {},
) {
  const server = createMemoryBrokerServer();
  const broker = createBroker(driverOf(server));
  const stored: ReceivedEvent[] = [];
  const letters: NewDeadLetter[] = [];
  const project = defineProject({ name: "shop", topics: ["events"], machines: [], routes: [] });
  const intake = createIntake({
    project: project.name,
    intake: { broker, from: "in", topic: "events" },
    store: {
      ...emptyMemoryStores().intake,
      async receive(events) {
        fail(events);
        stored.push(...events);
        return { events: events.length, deliveries: 0 };
      },
    },
    lanes: {
      async commit(commits) {
        letters.push(...commits.flatMap(({ deadLetters }) => deadLetters));
        return { effects: [], hasDeliveries: false };
      },
    },
    capture: createLetterCapture(project, hasKeys ? KEYS : undefined),
    clock: systemClock,
    logger,
    bytesMax,
  });
  started.push(intake);
  return { server, broker, stored, letters, intake };
}

const envelopeOf = (subject: string, n: number) =>
  createEnvelope({ type: "t", source: "/s", subject, data: { n } });

/** A driver that pushes a whole backlog as there is room, as Kafka's does, and whose acknowledgements wait for a gate. */
function backlogOf(subjects: readonly string[], gate: Promise<void> = Promise.resolve()) {
  const state = { fetched: 0, acked: 0 };
  const arrivals = subjects.map(
    (subject, n): Arrival => ({
      body: Buffer.from(encodeEnvelope(envelopeOf(subject, n))),
      headers: {},
      redeliveries: 0,
      async ack() {
        await gate;
        state.acked += 1;
      },
      requeue: async () => ({ kind: "kept" }),
      release: async () => undefined,
    }),
  );
  const driverOf: typeof memoryDriver = (server) => ({
    ...memoryDriver(server),
    open: (_, inflow) =>
      createPullSource(inflow, {
        leaseMs: undefined,
        idleMs: 5,
        async pull(max) {
          const pulled = arrivals.splice(0, max);
          state.fetched += pulled.length;
          return pulled;
        },
        close: async () => undefined,
      }),
  });
  return { state, driverOf };
}

const numbersOf = (events: readonly ReceivedEvent[]) =>
  events.map(({ envelope }) => (envelope.data as { n: number }).n);

describe("a broker intake", () => {
  it("stores messages that exceed its byte budget one at a time, in order across an outage", async () => {
    const sizes: number[] = [];
    const { driverOf } = backlogOf(["a", "a", "a", "a"]);
    const failSecond = ({ length }: readonly ReceivedEvent[]): void => {
      if (sizes.push(length) === 2) throw new StoreUnavailableError("receive");
    };
    const { intake, stored } = begin(failSecond, { driverOf, bytesMax: 1 });
    intake.start();
    await eventually("all messages", async () => stored.length === 4);
    expect(numbersOf(stored)).toEqual([0, 1, 2, 3]);
    expect(sizes).toEqual([1, 1, 1, 1, 1]);
  });

  it("stores a subject's messages in batches without waiting for acknowledgements, up to two windows of them", async () => {
    let open = (): void => undefined;
    const gate = new Promise<void>((resolve) => {
      open = resolve;
    });
    const { state, driverOf } = backlogOf(Array(3_000).fill("a"), gate);
    const sizes: number[] = [];
    const { stored, intake } = begin((events) => void sizes.push(events.length), { driverOf });
    intake.start();
    await eventually("two windows", async () => stored.length >= 1_000);
    await new Promise((resolve) => setTimeout(resolve, 50));
    expect([sizes, state]).toEqual([[500, 500], { fetched: 1_000, acked: 0 }]);
    open();
    await eventually("the rest", async () => stored.length === 3_000);
    await intake.stop();
    expect([numbersOf(stored), state.acked]).toEqual([[...Array(3_000).keys()], 3_000]);
  });

  it("keeps a subject's order when the store fails in the middle of a batch that is stored one by one", async () => {
    const { driverOf } = backlogOf(["a", "b", "a", "a", "b", "a"]);
    let calls = 0;
    const fail = () => {
      calls += 1;
      if (calls === 1) throw new RangeError("no");
      if (calls === 3) throw new StoreUnavailableError("publish events");
    };
    const { stored, intake } = begin(fail, { driverOf });
    intake.start();
    await eventually("all events", async () => stored.length === 6);
    expect(numbersOf(stored)).toEqual([0, 1, 4, 2, 3, 5]);
  });

  it("stays failing after a failed fetch while only pings succeed, and counts expired messages", async () => {
    let given: Inflow | undefined;
    const { broker, intake } = begin(undefined, {
      driverOf: (server) => ({
        ...memoryDriver(server),
        ping: async () => undefined,
        open(_, inflow) {
          given = inflow;
          return memoryDriver(server).open("other", IDLE_INFLOW);
        },
      }),
    });
    intake.start();
    given?.failed(new BrokerUnavailableError("memory", "no leader"));
    await broker.ping?.();
    await intake.watch.probe();
    expect(intake.watch.report().state).toBe("failing");
    given?.worked();
    given?.expired?.({ messages: 7, where: "partition 0" });
    await intake.watch.probe();
    expect(intake.watch.report()).toMatchObject({ state: "reading", expired: 7 });
  });

  it("stores a topic's messages byte for byte and in order, then acknowledges them", async () => {
    const { broker, stored, intake } = begin();
    const text =
      '{"specversion":"1.0","id":"1","source":"/s","type":"t","subject":"a", "data":{"n":1.0}}';
    await broker.publish("in", text);
    for (const n of [2, 3]) await broker.publish("in", envelopeOf("a", n));
    intake.start();
    await eventually("three events", async () => stored.length === 3);
    expect(stored[0]).toMatchObject({ topic: "events", text });
    expect(stored.map(({ envelope }) => (envelope.data as { n: number }).n)).toEqual([1, 2, 3]);
    await intake.stop();
    expect([intake.received(), broker.health().inFlight, broker.held("in")]).toEqual([3, 0, 0]);
    const [left] = await broker.subscribe("in", { idleMs: 0 }).take(1);
    expect(left).toBeUndefined();
  });

  it("logs the reason when the broker refuses its subscription", () => {
    const lines: object[] = [];
    const { broker, intake } = begin(undefined, {
      logger: jsonLogger((line) => lines.push(JSON.parse(line))),
      driverOf: (server) => ({
        ...memoryDriver(server),
        open(topic, inflow) {
          inflow.failed(new BrokerRefusedError("memory", "NOPERM no right to read"));
          return memoryDriver(server).open(topic, inflow);
        },
      }),
    });
    intake.start();
    const problem = "memory: NOPERM no right to read";
    expect(lines).toMatchObject([{ level: "error", broker: "memory", topic: "in", problem }]);
    expect(broker.health()).toMatchObject({ healthy: false, problem });
  });

  it("returns messages to the broker while the store is down, and stores them in order once it recovers", async () => {
    let calls = 0;
    const { broker, stored, intake, letters } = begin(() => {
      calls += 1;
      if (calls <= 2) throw new StoreUnavailableError("publish events");
    });
    for (const n of [1, 2, 3]) await broker.publish("in", envelopeOf("a", n));
    intake.start();
    await eventually("three events", async () => stored.length === 3);
    expect(stored.map(({ envelope }) => (envelope.data as { n: number }).n)).toEqual([1, 2, 3]);
    expect(letters).toEqual([]);
    expect(stored[0]?.text).toContain('"n":1');
  });

  it("dead-letters only the envelope that the store rejects", async () => {
    const { broker, stored, letters, intake } = begin((events) => {
      if (events.some(({ envelope }) => envelope.subject === "bad")) throw new RangeError("no");
    });
    for (const subject of ["a", "bad", "b"]) await broker.publish("in", envelopeOf(subject, 1));
    intake.start();
    await eventually("the others", async () => stored.length === 2 && letters.length === 1);
    expect(letters[0]).toMatchObject({
      reason: "corrupt",
      subject: "bad",
      topic: "events",
      project: "shop",
      sealKeyId: "k1",
    });
  });

  it("dead-letters a message that is not an envelope, and stores its body and headers only in encrypted form [BRK-29]", async () => {
    const { server, stored, letters, broker, intake } = begin();
    server.put("in", "x", Buffer.from("password=hunter2"), { pin: "hunter2" });
    await broker.publish("in", envelopeOf("a", 1));
    intake.start();
    await eventually("both", async () => stored.length === 1 && letters.length === 1);
    const [letter] = letters;
    expect(letter).toMatchObject({ reason: "corrupt", attempts: 1, subject: "" });
    expect(letter?.errors[0]?.message).toContain("(16 bytes)");
    const { message } = unpackMessage(
      unseal(KEYS, letter?.sealed ?? Buffer.alloc(0), letter?.id ?? ""),
    );
    expect(message).toMatchObject({
      body: Buffer.from("password=hunter2"),
      rawHeaders: [["pin", "hunter2"]],
    });
    expect(JSON.stringify(letter)).not.toContain("hunter2");
  });

  it.each([
    ["SQS", (n: number) => ({ MessageId: `m-${n}`, ApproximateReceiveCount: `${Math.random()}` })],
    ["RabbitMQ", (n: number) => ({ messageId: `m-${n}` })],
    ["RabbitMQ without message ids", () => ({})],
    ["NATS", (n: number) => ({ stream: "s", sequence: n })],
    ["Kafka", (n: number) => ({ topic: "t", partition: n, offset: 0 })],
    ["Redis", (n: number) => ({ stream: "s", id: `1-${n}` })],
  ])(
    "gives a redelivered undecodable message its first dead letter's keys, and an equal message others: %s",
    async (_, propertiesOf) => {
      let given: Inflow | undefined;
      const { letters, intake } = begin(undefined, {
        driverOf: (server) => ({
          ...memoryDriver(server),
          open(_, inflow) {
            given = inflow;
            return memoryDriver(server).open("other", IDLE_INFLOW);
          },
        }),
      });
      intake.start();
      const deliver = (n: number, redeliveries: number, isAcked: boolean) =>
        new Promise<void>((resolve) => {
          const arrival: Arrival = {
            body: Buffer.from("<order/>"),
            headers: { "x-delivery-count": String(redeliveries) },
            details: () => ({ rawHeaders: [], properties: propertiesOf(n) }),
            redeliveries,
            async ack() {
              setImmediate(resolve);
              if (!isAcked) throw new BrokerUnavailableError("memory", "cut");
            },
            requeue: async () => ({ kind: "kept" }),
            release: async () => undefined,
          };
          given?.push([arrival]);
        });
      await deliver(1, 0, false);
      await deliver(1, 1, true);
      await deliver(2, 1, true);
      const [first, again, other] = letters;
      expect(again).toMatchObject({
        workKey: first?.workKey,
        delivery: { id: first?.delivery?.id, isFirst: false },
      });
      expect(other?.workKey).not.toBe(first?.workKey);
    },
  );

  it("leaves a rejected message on the broker when no encryption keys are configured for its dead letter, and names the missing setting [BRK-29]", async () => {
    const reject = (events: readonly ReceivedEvent[]) => {
      if (events.some(({ envelope }) => envelope.subject === "bad")) throw new RangeError("no");
    };
    const { server, stored, letters, broker, intake } = begin(reject, { hasKeys: false });
    server.put("in", "x", Buffer.from("<order/>"));
    for (const subject of ["bad", "good"]) await broker.publish("in", envelopeOf(subject, 1));
    intake.start();
    await eventually("the valid event", async () => stored.length === 1);
    expect(broker.health().problem).toContain("SAGASCOPE_SEAL_KEYS");
    await intake.stop();
    expect([letters, server.topic("in").size()]).toEqual([[], 2]);
  });

  it.each([
    ["ce_", "a%20b"],
    ["cloudEvents_", "a%20b"],
    ["cloudEvents:", "a%20b"],
    ["ce-", "a b"],
  ])(
    "reads a binary-mode message's attributes from headers prefixed %s, even if its body is itself an event",
    async (prefix, subject) => {
      const { server, stored, intake } = begin();
      const inner = encodeEnvelope(envelopeOf("inner", 1));
      const attributes = {
        specversion: "1.0",
        id: "outer",
        source: "/s",
        type: "t",
        subject: "a%20b",
        datacontenttype: "application/json",
      };
      const headers = Object.entries(attributes).map(([name, value]) => [prefix + name, value]);
      server.put("in", "x", Buffer.from(inner), Object.fromEntries(headers));
      intake.start();
      const event = await eventually("the event", async () => stored[0]);
      expect(event.envelope).toMatchObject({ id: "outer", subject, data: JSON.parse(inner) });
      expect(event.text).toBeUndefined();
    },
  );
});
