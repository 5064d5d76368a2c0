import { writeFileSync } from "node:fs";
import { type JetStreamManager, jetstreamManager } from "@nats-io/jetstream";
import { connect, type NatsConnection } from "@nats-io/transport-node";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  consume,
  envelopeOf,
  firstDeliveries,
  largeEnvelope,
  numberOf,
  takeOne,
} from "../../testing/contracts/brokers/contract-bench.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import {
  hasProgram,
  type OwnServer,
  startOwnServer,
} from "../../testing/fixtures/network/own-server.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import { type NatsOptions, natsBroker } from "./nats-broker.ts";

const isMissing = !(await hasProgram("nats-server"));

describe.skipIf(isMissing)(
  `a NATS broker on a server with token authentication and size limits${skipReason(isMissing, "nats-server")}`,
  () => {
    let server: OwnServer;
    let client: NatsConnection;
    let manager: JetStreamManager;
    beforeAll(async () => {
      server = await startOwnServer("nats-server", ({ port, folder }) => {
        writeFileSync(`${folder}/conf`, `listen: "127.0.0.1:${port}"\nmax_payload: 65536`);
        return ["-js", "-sd", folder, "-c", `${folder}/conf`, "--auth", "dummy"];
      });
      client = await connect({ servers: `127.0.0.1:${server.port}`, token: "dummy" });
      manager = await jetstreamManager(client);
    });
    afterAll(async () => {
      await client?.close();
      await server?.stop();
    });
    const open = (options: Partial<NatsOptions> = {}) =>
      closedAfterTest(
        natsBroker({ url: `nats://dummy@127.0.0.1:${server.port}`, shards: 2, ...options }),
      );

    it("takes the token from the URL", async () => {
      await open().ping?.();
      await expect(
        open({ url: `nats://wrong@127.0.0.1:${server.port}` }).ping?.(),
      ).rejects.toMatchObject({ code: "BROKER_DENIED" });
    });

    it("detects existing streams whose subjects overlap a topic's subjects or resemble the topic's name", async () => {
      await manager.streams.add({ name: "WIDE", subjects: ["taken.>", "invoices.*"] });
      await expect(open({ prefix: "taken" }).checkTopic?.("orders")).rejects.toMatchObject({
        code: "INVALID_CONFIG",
        message: expect.stringContaining("'taken.orders.*', which overlap those of stream 'WIDE'"),
      });
      await open({ prefix: "taken", createsTopics: false }).checkTopic?.("orders");
      const broker = open();
      expect(await broker.findNamesake?.("invoices")).toEqual({ stream: "WIDE" });
      await broker.createTopics(["free"]);
      await broker.checkTopic?.("free");
      expect(await broker.findNamesake?.("free")).toBeUndefined();
    });

    it("accepts an output subject that no stream lists only if the output names an existing stream", async () => {
      await manager.streams.add({ name: "MAPPED", subjects: ["mapped.*.*"] });
      const check = (stream?: string) =>
        open().output?.({ subject: "mapped.{subject}", stream }).check();
      await check("MAPPED");
      await expect(check()).rejects.toThrow("a stream for subject 'mapped.{subject}'");
      await expect(check("MISSING")).rejects.toThrow("stream 'MISSING'");
    });

    it("treats exceeding the server's or the stream's size limit as a fault of the message, and stays healthy", async () => {
      const broker = open();
      const refused = { fault: "message" };
      await expect(broker.publish("big", largeEnvelope("a", 65_536))).rejects.toMatchObject(
        refused,
      );
      await manager.streams.update("sagascope_big", { max_msg_size: 1_000 });
      await expect(broker.publish("big", largeEnvelope("a", 1_000))).rejects.toMatchObject(refused);
      expect(broker.health().healthy).toBe(true);
    });

    it("treats a full stream as an infrastructure fault rather than a fault of the message", async () => {
      const broker = open();
      await broker.publish("full", envelopeOf("a", 1));
      await manager.streams.update("sagascope_full", { max_msgs: 1 });
      await expect(broker.publish("full", envelopeOf("a", 2))).rejects.toMatchObject({
        fault: "infrastructure",
      });
      expect(broker.health().problem).toContain("maximum messages");
    });

    it("recreates a deleted stream on publish, and applies a changed leaseMs to the stream's consumers", async () => {
      const broker = open();
      await broker.publish("gone", envelopeOf("a", 1));
      await manager.streams.delete("sagascope_gone");
      await broker.publish("gone", envelopeOf("a", 2));
      expect((await consume(open({ leaseMs: 9_000 }), "gone", 1)).map(numberOf)).toEqual([2]);
      expect((await manager.consumers.info("sagascope_gone", "shard-0")).config.ack_wait).toBe(9e9);
    });

    const NUMBERS = [0, 1, 2, 3, 4, 5];
    const fill = async (topic: string, options: Partial<NatsOptions> = {}) => {
      const broker = open({ shards: 1, ...options });
      for (const n of NUMBERS) await broker.publish(topic, envelopeOf("a", n));
      return broker;
    };
    const stateOf = (topic: string) => manager.consumers.info(`sagascope_${topic}`, "shard-0");
    /** The request that releases up to 0.3 make. */
    const pullUnbatched = async (topic: string) =>
      (await manager.jetstream().consumers.get(`sagascope_${topic}`, "shard-0")).next({
        expires: 1_000,
      });
    /** Receive a message as a competing reader would. */
    const pullBatched = (topic: string) =>
      client.request(`$JS.API.CONSUMER.MSG.NEXT.sagascope_${topic}.shard-0`, "1", {
        timeout: 30_000,
        noMux: true,
      });

    it("batches a new topic from its first subscription on, and only then refuses readers that could reorder it", async () => {
      const broker = await fill("new");
      expect(await (await pullUnbatched("new"))?.ackAck()).toBe(true);
      expect(numberOf(await takeOne(broker, "new"))).toBe(1);
      expect(broker.held("new")).toBe(4);
      await expect(pullUnbatched("new")).rejects.toThrow(/MaxRequestExpires/i);
    });

    it("keeps an existing topic's prefetch unless the option is set", async () => {
      await fill("old", { prefetch: 1 });
      await consume(open({ shards: 1 }), "old", 1);
      expect((await stateOf("old")).config.max_ack_pending).toBe(1);
      await open({ shards: 1, prefetch: 3 }).createTopics(["old"]);
      await consume(open({ shards: 1 }), "old", 1);
      expect((await stateOf("old")).config.max_ack_pending).toBe(3);
    });

    it("admits unbatched readers again only after the last batch is acknowledged", async () => {
      await fill("back", { prefetch: 8 });
      const batch = [await pullBatched("back"), await pullBatched("back")];
      await open({ shards: 1, prefetch: 1 }).createTopics(["back"]);
      await expect(pullUnbatched("back")).rejects.toThrow(/MaxRequestExpires/i);
      for (const message of batch) message.respond("+ACK");
      await eventually("the acks", async () => (await stateOf("back")).num_ack_pending === 0);
      await open({ shards: 1, prefetch: 1 }).createTopics(["back"]);
      expect((await pullUnbatched("back"))?.seq).toBe(3);
    });

    it.each([
      ["released", "-NAK", NUMBERS],
      ["acknowledged", "+ACK", NUMBERS.slice(1)],
    ])(
      "dispatches nothing behind another reader's message until that is %s [ORD-03]",
      async (topic, answer, expected) => {
        const broker = await fill(topic, { prefetch: 8 });
        const [first, second, third] = [
          await pullBatched(topic),
          await pullBatched(topic),
          await pullBatched(topic),
        ];
        for (const message of [third, second]) message.respond("-NAK");
        const pulls = client.subscribe(`$JS.API.CONSUMER.MSG.NEXT.sagascope_${topic}.shard-0`);
        const subscription = broker.subscribe(topic);
        await eventually(
          "the first pull to end",
          async () => pulls.getReceived() > 1 || broker.held(topic) > 0,
        );
        expect(broker.held(topic)).toBe(0);
        first.respond(answer);
        expect(await firstDeliveries(subscription, expected.length)).toEqual(expected);
      },
    );

    it("continues a shard after an unacknowledged message is deleted from the stream", async () => {
      const broker = await fill("deleted", { prefetch: 8 });
      const [first] = [await pullBatched("deleted"), await pullBatched("deleted")];
      await manager.streams.deleteMessage("sagascope_deleted", 2, false);
      first.respond("-NAK");
      expect(await firstDeliveries(broker.subscribe("deleted"), 5)).toEqual([0, 2, 3, 4, 5]);
    });

    it.each([{ shards: 1 }, { shards: 3 }, { shards: 1, createsTopics: false }])(
      "rejects an existing two-shard topic when configured with %o",
      async (options) => {
        await open().createTopics(["two"]);
        const other = open(options);
        other.subscribe("two");
        const problem = `shards of topic 'two' must match its existing shard count (2), got ${options.shards}`;
        expect(await eventually("a report", async () => other.health().problem)).toBe(problem);
        await expect(other.publish("two", envelopeOf("a", 1))).rejects.toThrow(problem);
      },
    );
  },
);
