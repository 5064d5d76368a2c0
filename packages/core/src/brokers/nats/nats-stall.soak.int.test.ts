import { writeFileSync } from "node:fs";
import { readFile, rm, writeFile } from "node:fs/promises";
import { type JetStreamManager, jetstreamManager } from "@nats-io/jetstream";
import { connect, type NatsConnection } from "@nats-io/transport-node";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { encodeEnvelope } from "../../envelope/encode-envelope.ts";
import {
  consume,
  envelopeOf,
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
import type { BrokerDelivery, BrokerSubscription } from "../broker.ts";
import { type NatsOptions, natsBroker } from "./nats-broker.ts";

const isMissing = !(await hasProgram("nats-server"));
const CONFIG = `authorization { users: [
  { user: all, password: dummy },
  { user: blind, password: dummy, permissions: { publish: { deny: "$JS.API.STREAM.MSG.GET.>" } } },
  { user: unlisted, password: dummy, permissions: { publish: { deny: ["$JS.API.CONSUMER.LIST.>", "$JS.API.CONSUMER.INFO.>"] } } }
] }`;

describe.skipIf(isMissing)(
  `a NATS consumer that disagrees with its stream${skipReason(isMissing, "nats-server")}`,
  () => {
    let server: OwnServer;
    let client: NatsConnection;
    let manager: JetStreamManager;
    const connectClient = async () => {
      client = await connect({ servers: `127.0.0.1:${server.port}`, user: "all", pass: "dummy" });
      manager = await jetstreamManager(client);
    };
    beforeAll(async () => {
      server = await startOwnServer("nats-server", ({ port, folder }) => {
        writeFileSync(`${folder}/conf`, `listen: "127.0.0.1:${port}"\n${CONFIG}`);
        return ["-js", "-sd", folder, "-c", `${folder}/conf`];
      });
      await connectClient();
    });
    afterAll(async () => {
      await client?.close();
      await server?.stop();
    });

    const open = (options: Partial<NatsOptions> = {}, user = "all") => {
      const reports: string[] = [];
      const broker = natsBroker({
        url: `nats://${user}:dummy@127.0.0.1:${server.port}`,
        shards: 1,
        leaseMs: 1_000,
        onRefused: (error) => reports.push((error as Error).message),
        ...options,
      });
      return { broker: closedAfterTest(broker), reports };
    };
    const publish = async (subject: string, numbers: readonly number[]) => {
      for (const n of numbers)
        await manager.jetstream().publish(subject, encodeEnvelope(envelopeOf("a", n)));
    };
    /** Every delivery counts, so that a duplicate shows. */
    const receive = async (subscription: BrokerSubscription, count: number) => {
      const numbers: number[] = [];
      while (numbers.length < count) {
        for (const delivery of await subscription.take(1)) {
          numbers.push(numberOf(delivery));
          await delivery.ack();
        }
      }
      return numbers;
    };
    const folderOf = (stream: string) => `${server.folder}/jetstream/$G/streams/${stream}`;
    /**
     * Wait for a consumer's state to reach the disk. After a two-byte header, its file holds the floor's and the last
     * delivery's two sequences, and then the number of unacknowledged messages.
     *
     * @returns a function that restores that state
     */
    const saveState = async (
      stream: string,
      consumer: string,
      isSaved: (file: Buffer) => boolean,
    ) => {
      const file = `${folderOf(stream)}/obs/${consumer}/o.dat`;
      const saved = await eventually("the consumer's state on disk", async () => {
        const bytes = await readFile(file).catch(() => undefined);
        return bytes !== undefined && isSaved(bytes) && bytes;
      });
      return () => writeFile(file, saved);
    };
    const crash = async (whileDown: () => Promise<void>) => {
      await client.close();
      await server.killAndRestart(whileDown);
      await connectClient();
    };
    /**
     * Crash after the stream has deleted some delivered messages, but before their consumer has saved that. The stream
     * must keep an older message, or the server would notice.
     */
    const deleteDelivered = async (stream: string, consumer: string, count: number) => {
      const sequences: number[] = [];
      while (sequences.length < count) {
        const next = `$JS.API.CONSUMER.MSG.NEXT.${stream}.${consumer}`;
        const { reply } = await client.request(next, "1", { timeout: 30_000, noMux: true });
        sequences.push(Number(reply?.split(".")[5]));
      }
      const restore = await saveState(
        stream,
        consumer,
        (file) => file[5] === sequences.at(-1) && file[6] === count,
      );
      for (const sequence of sequences) await manager.streams.deleteMessage(stream, sequence);
      await crash(restore);
      expect((await manager.consumers.info(stream, consumer)).num_ack_pending).toBe(count);
    };
    /** A topic with the messages 0 to 5, between which the stream stores messages that the shard must leave alone. */
    const stalledTopic = async (topic: string, prefetch: number, deleted: number) => {
      const stream = `sagascope_${topic}`;
      const subjects = [`sagascope.${topic}.*`, `other.${topic}`];
      await manager.streams.add({ name: stream, subjects, retention: "workqueue" });
      await open({ prefetch, leaseMs: 60_000 }).broker.createTopics([topic]);
      for (const n of [0, 1, 2, 3, 4, 5]) {
        await publish(`other.${topic}`, [n]);
        await publish(`sagascope.${topic}.0`, [n]);
      }
      await deleteDelivered(stream, "shard-0", deleted);
      return stream;
    };

    it.each([
      { topic: "single", prefetch: 1, rest: [1, 2, 3, 4, 5], createsTopics: true },
      { topic: "batch", prefetch: 3, rest: [3, 4, 5], createsTopics: true },
      { topic: "unowned", prefetch: 3, rest: [3, 4, 5], createsTopics: false },
    ])(
      "reports and continues a shard that waits for deleted messages: $topic",
      async ({ topic, prefetch, rest, createsTopics }) => {
        const stream = await stalledTopic(topic, prefetch, prefetch);
        const { broker, reports } = open({ createsTopics });
        expect(await receive(broker.subscribe(topic), rest.length)).toEqual(rest);
        expect(reports).toEqual([
          expect.stringContaining(
            `'${stream}' is stalled: it waited for the ack of ${prefetch} deleted`,
          ),
        ]);
        expect(broker.health().healthy).toBe(true);
        const stored = async () => (await manager.streams.info(stream)).state.messages;
        await eventually("only the other subject's messages", async () => (await stored()) === 6);
      },
    );

    it("continues a batch that waits behind an acknowledged message that the crash restored", async () => {
      const stream = await stalledTopic("restored", 8, 1);
      const file = `${folderOf(stream)}/obs/shard-0/o.dat`;
      await crash(async () => {
        const state = await readFile(file);
        state.set([2, 4], 4); // message 1, at sequence 4, was delivered and is not pending
        await writeFile(file, state);
      });
      const { broker, reports } = open();
      expect(await receive(broker.subscribe("restored"), 4)).toEqual([2, 3, 4, 5]);
      expect(reports).toEqual([expect.stringContaining("the ack of 1 deleted message")]);
    });

    it("continues an input on an existing stream from its position", async () => {
      await manager.streams.add({ name: "ORDERS", subjects: ["orders"] });
      await publish("orders", [0, 1, 2, 3]);
      const config = { durable_name: "g", ack_policy: "explicit", max_ack_pending: 1 } as const;
      await manager.consumers.add("ORDERS", config);
      await (await (await manager.jetstream().consumers.get("ORDERS", "g")).next())?.ackAck();
      await deleteDelivered("ORDERS", "g", 1);
      const subscription = open().broker.input?.({ stream: "ORDERS" }, "g").subscribe();
      expect(subscription && (await receive(subscription, 2))).toEqual([2, 3]);
    });

    it("is not reset by a client that may neither list nor inspect it", async () => {
      await open({ prefetch: 8 }).broker.createTopics(["batched"]);
      await expect(open({}, "unlisted").broker.createTopics(["batched"])).rejects.toMatchObject({
        code: "BROKER_DENIED",
        message: expect.stringContaining("CONSUMER.INFO"),
      });
      const { config } = await manager.consumers.info("sagascope_batched", "shard-0");
      expect(config.max_ack_pending).toBe(8);
    });

    it("reports a stall that it may not examine, until the shard delivers again", async () => {
      const stream = await stalledTopic("blind", 1, 1);
      const { broker } = open({}, "blind");
      const subscription = broker.subscribe("blind");
      expect(await eventually("a report", async () => broker.health().problem)).toContain(
        "it has 6 pending messages and delivers none; to repair it, allow STREAM.MSG.GET",
      );
      expect(subscription.problem?.()).toMatchObject({ code: "BROKER_NOT_READY" });
      await manager.consumers.delete(stream, "shard-0");
      expect(await receive(subscription, 5)).toEqual([1, 2, 3, 4, 5]);
      expect(broker.health().healthy).toBe(true);
    });

    it.each([1, 3])(
      "leaves a shard alone while a slow reader holds it: prefetch %i",
      async (prefetch) => {
        const topic = `slow${prefetch}`;
        const slow = open({ prefetch, leaseMs: 5_000 }).broker;
        for (const n of [0, 1, 2, 3, 4]) await slow.publish(topic, envelopeOf("a", n));
        await takeOne(slow, topic);
        const before = await manager.consumers.info(`sagascope_${topic}`, "shard-0");
        const reads = client.subscribe(`$JS.API.STREAM.MSG.GET.sagascope_${topic}`);
        const checks = client.subscribe(`$JS.API.CONSUMER.INFO.sagascope_${topic}.shard-0`);
        const { broker, reports } = open({ leaseMs: 5_000 });
        broker.subscribe(topic);
        await eventually("an examination", async () => reads.getReceived() > 0);
        const checked = checks.getReceived();
        await eventually("its end", async () => checks.getReceived() > checked + 4);
        expect([reports, broker.held(topic)]).toEqual([[], 0]);
        expect(await manager.consumers.info(`sagascope_${topic}`, "shard-0")).toMatchObject({
          created: before.created,
          num_ack_pending: prefetch,
        });
      },
    );

    it("reports no stall while a reader holds the first message of its batch and acknowledges the others", async () => {
      const busy = open({ prefetch: 200, leaseMs: 5_000 }).broker;
      for (let n = 0; n < 200; n += 1) await busy.publish("busy", envelopeOf(`s-${n}`, n));
      const subscription = busy.subscribe("busy");
      const held: BrokerDelivery[] = [];
      while (held.length < 200) held.push(...(await subscription.take(200)));
      await held.splice(1, 1)[0]?.ack();
      // Acknowledge a message whenever the standby reads the stream, so that the count falls during its search.
      const reads = client.subscribe("$JS.API.STREAM.MSG.GET.sagascope_busy", {
        callback: () => void (held.length > 2 && held.splice(1, 1)[0]?.ack()),
      });
      const { broker, reports } = open({ leaseMs: 5_000 });
      broker.subscribe("busy");
      await eventually("a search", async () => reads.getReceived() > 0);
      const checks = client.subscribe("$JS.API.CONSUMER.INFO.sagascope_busy.shard-0");
      await eventually("its end", async () => checks.getReceived() > 4);
      expect(held.length).toBeLessThan(199);
      expect(reports).toEqual([]);
    });

    it("reports a consumer that is past the end of its stream, and recreates it if it owns the topic", async () => {
      const first = open({ prefetch: 8 }).broker;
      for (const n of [0, 1, 2, 3, 4, 5]) await first.publish("ahead", envelopeOf("a", n));
      await consume(first, "ahead", 6);
      await first.close();
      const restore = await saveState("sagascope_ahead", "shard-0", (file) => file[3] === 6);
      await crash(async () => {
        await rm(`${folderOf("sagascope_ahead")}/msgs`, { recursive: true });
        await restore();
      });
      await publish("sagascope.ahead.0", [6, 7, 8]);

      const guest = open({ createsTopics: false }).broker;
      guest.subscribe("ahead");
      expect(await eventually("a report", async () => guest.health().problem)).toContain(
        "past the end of the stream, and skips new messages; delete it and create it again",
      );
      await guest.close();
      const { broker, reports } = open();
      expect(await receive(broker.subscribe("ahead"), 3)).toEqual([6, 7, 8]);
      expect(reports).toEqual([expect.stringContaining("it was recreated")]);
      expect(broker.health().healthy).toBe(true);
      const { config } = await manager.consumers.info("sagascope_ahead", "shard-0");
      expect(config.max_ack_pending).toBe(8);
    });
  },
);
