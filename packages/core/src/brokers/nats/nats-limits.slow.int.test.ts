import { writeFileSync } from "node:fs";
import { type JetStreamManager, jetstreamManager } from "@nats-io/jetstream";
import { connect, type NatsConnection } from "@nats-io/transport-node";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { encodeEnvelope } from "../../envelope/encode-envelope.ts";
import {
  consume,
  envelopeOf,
  firstDeliveries,
  largeEnvelope,
  numberOf,
  takeOne,
} from "../../testing/contracts/brokers/contract-bench.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import {
  hasProgram,
  type OwnServer,
  startOwnServer,
} from "../../testing/fixtures/network/own-server.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import { type NatsOptions, natsBroker } from "./nats-broker.ts";
import { natsDeadLetters } from "./nats-dead-letters.ts";

const isMissing = !(await hasProgram("nats-server"));
const NUMBERS = Array.from({ length: 30 }, (_, n) => n);

describe.skipIf(isMissing)(`NATS pull requests${skipReason(isMissing, "nats-server")}`, () => {
  let server: OwnServer;
  let client: NatsConnection;
  let manager: JetStreamManager;
  let url: string;
  beforeAll(async () => {
    server = await startOwnServer("nats-server", ({ port, folder }) => {
      const limits = "limits { max_request_batch: 10, max_ack_pending: 20 }";
      const settings = `max_pending: 8MB\njetstream { store_dir: "${folder}", ${limits} }`;
      writeFileSync(`${folder}/conf`, `listen: "127.0.0.1:${port}"\n${settings}`);
      return ["-c", `${folder}/conf`];
    });
    url = `nats://127.0.0.1:${server.port}`;
    client = await connect({ servers: url });
    manager = await jetstreamManager(client);
  });
  afterAll(async () => {
    await client?.close();
    await server?.stop();
  });
  const open = (options: Partial<NatsOptions> = {}) =>
    closedAfterTest(natsBroker({ url, shards: 1, ...options }));

  it("stay within the server's batch and ack limits by default, also for redeliveries", async () => {
    const broker = open();
    for (const n of NUMBERS) await broker.publish("limited", envelopeOf("a", n));
    await takeOne(broker, "limited");
    expect(broker.held("limited")).toBe(9);
    await broker.close({ drainMs: 0 });
    expect(await firstDeliveries(open().subscribe("limited"), 30)).toEqual(NUMBERS);
    const { config } = await manager.consumers.info("sagascope_limited", "shard-0");
    expect(config.max_ack_pending).toBe(16);
  });

  it("deliver a message that is larger than the consumer's max_bytes, in its place", async () => {
    const broker = open({ prefetch: 8 });
    await broker.createTopics(["bytes"]);
    const { config } = await manager.consumers.info("sagascope_bytes", "shard-0");
    await manager.consumers.delete("sagascope_bytes", "shard-0");
    await manager.consumers.add("sagascope_bytes", { ...config, max_bytes: 2_000 });
    const sent = [10, 50_000, 50_000, 10, 10, 50_000].map((bytes) => largeEnvelope("a", bytes));
    for (const envelope of sent) await broker.publish("bytes", envelope);
    const received = await consume(broker, "bytes", sent.length);
    expect(received.map(({ envelope, attempt }) => [envelope.id, attempt])).toEqual(
      sent.map(({ id }) => [id, 0]),
    );
  });

  it("read a backlog of large messages without overflowing the server's buffer", async () => {
    const broker = open({ shards: 4 });
    for (let n = 0; n < 48; n += 1) await broker.publish("large", largeEnvelope(`s${n}`, 900_000));
    const received = await consume(broker, "large", 48);
    expect(received.map(({ attempt }) => attempt)).toEqual(Array(48).fill(0));
    expect(new Set(received.map(({ envelope }) => envelope.id)).size).toBe(48);
  });

  it("stay within the max_expires and max_waiting of an existing consumer", async () => {
    await manager.streams.add({ name: "ORDERS", subjects: ["orders"] });
    const limits = { max_expires: 300e6, max_waiting: 1, max_ack_pending: 1 };
    await manager.consumers.add("ORDERS", { durable_name: "g", ack_policy: "explicit", ...limits });
    await manager.jetstream().publish("orders", encodeEnvelope(envelopeOf("a", 7)));
    const subscription = open().input?.({ stream: "ORDERS" }, "g").subscribe();
    expect((await subscription?.take(1))?.map(numberOf)).toEqual([7]);
  });

  it("import dead letters within the server's batch limit", async () => {
    await manager.streams.add({ name: "FAILED", subjects: ["failed"] });
    for (const n of NUMBERS) await manager.jetstream().publish("failed", String(n));
    const queue = closedAfterTest(natsDeadLetters({ url, stream: "FAILED" })("import"));
    const batch = await (await queue.open()).read(new AbortController().signal);
    expect(batch.map(({ message }) => Number(Buffer.from(message.body)))).toEqual(
      NUMBERS.slice(0, 10),
    );
  });
});
