import { writeFileSync } from "node:fs";
import { type JetStreamManager, jetstreamManager } from "@nats-io/jetstream";
import { connect, type NatsConnection } from "@nats-io/transport-node";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { consume, envelopeOf, numberOf } from "../../testing/contracts/brokers/contract-bench.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { freePort } from "../../testing/fixtures/network/free-port.ts";
import {
  hasProgram,
  type OwnServer,
  startOwnServer,
} from "../../testing/fixtures/network/own-server.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import { brokerOfUrl } from "../broker-of-url.ts";
import { deadLetterAdapterOfUrl } from "../dead-letter-adapter-of-url.ts";
import type { DeadLetterQueue } from "../dead-letter-queue.ts";
import { natsBroker } from "./nats-broker.ts";
import { natsDeadLetters } from "./nats-dead-letters.ts";

const isMissing = !(await hasProgram("nats-server"));

it.each([
  { url: "nats://h?domain=a.b" },
  { url: "nats://h", domain: "" },
  { url: "nats://h?domain=a", domain: "b" },
])("rejects the JetStream domain of %o", (options) => {
  expect(() => natsBroker(options)).toThrow(/^domain /);
  expect(() => natsDeadLetters({ ...options, stream: "FAILED" })).toThrow(/^domain /);
});

describe.skipIf(isMissing)(
  `a NATS leaf node with a JetStream domain of its own${skipReason(isMissing, "nats-server")}`,
  () => {
    const servers: OwnServer[] = [];
    let client: NatsConnection;
    let hub: JetStreamManager;
    let leaf: JetStreamManager;
    let url: string;
    beforeAll(async () => {
      const link = `127.0.0.1:${await freePort()}`;
      const links = { hub: `listen: "${link}"`, leaf: `remotes: [{ url: "nats://${link}" }]` };
      for (const [domain, leafnodes] of Object.entries(links)) {
        const server = await startOwnServer("nats-server", ({ port, folder }) => {
          const settings = `jetstream { store_dir: "${folder}", domain: ${domain} }\nleafnodes { ${leafnodes} }`;
          writeFileSync(`${folder}/conf`, `listen: "127.0.0.1:${port}"\n${settings}`);
          return ["-c", `${folder}/conf`];
        });
        servers.push(server);
        url = `nats://127.0.0.1:${server.port}`;
      }
      client = await connect({ servers: url });
      leaf = await jetstreamManager(client);
      hub = await eventually("the link", () =>
        jetstreamManager(client, { domain: "hub" }).catch(() => undefined),
      );
    });
    afterAll(async () => {
      await client?.close();
      for (const server of servers) await server.stop();
    });

    it.each([1, 8])("keeps a topic with prefetch %i in the named domain", async (prefetch) => {
      const topic = `orders${prefetch}`;
      const producer = closedAfterTest(
        natsBroker({ url, domain: "hub", prefix: "sagascope", prefetch }),
      );
      for (const n of [0, 1, 2]) await producer.publish(topic, envelopeOf("a", n));
      const consumer = closedAfterTest(brokerOfUrl(`${url}?domain=hub`));
      await consumer.ping?.();
      expect((await consume(consumer, topic, 3)).map(numberOf)).toEqual([0, 1, 2]);
      expect((await hub.streams.info(`sagascope_${topic}`)).state.last_seq).toBe(3);
      await expect(leaf.streams.info(`sagascope_${topic}`)).rejects.toThrow("not found");
    });

    it.each([{ domain: "hub" }, {}])(
      "creates no topic under the default prefix, which another domain may use too: %o",
      async (options) => {
        const broker = closedAfterTest(natsBroker({ url, ...options }));
        const refusal = /^prefix .*domain '(hub|leaf)'/;
        await expect(broker.publish("shared", envelopeOf("a", 0))).rejects.toThrow(refusal);
        await expect(broker.checkTopic?.("shared")).rejects.toThrow(refusal);
        for (const { streams } of [hub, leaf])
          await expect(streams.info("sagascope_shared")).rejects.toThrow("not found");
      },
    );

    it("reads and writes an existing stream of that domain", async () => {
      await hub.streams.add({ name: "INVOICES", subjects: ["invoices"] });
      const broker = closedAfterTest(natsBroker({ url, domain: "hub" }));
      const output = broker.output?.({ subject: "invoices" });
      await output?.check();
      await output?.publish(envelopeOf("a", 7));
      const subscription = broker.input?.({ stream: "INVOICES" }, "g").subscribe();
      expect((await subscription?.take(1))?.map(numberOf)).toEqual([7]);
    });

    it("imports and replays a failed message of that domain, never its namesake in another", async () => {
      const advisories = ["$JS.EVENT.ADVISORY.CONSUMER.MSG_TERMINATED.>"];
      for (const [name, manager] of Object.entries({ hub, leaf })) {
        await manager.streams.add({ name: "FAILED", subjects: advisories });
        await manager.streams.add({ name: "JOBS", subjects: [`jobs.${name}`] });
        await manager.jetstream().publish(`jobs.${name}`, name);
      }
      await hub.consumers.add("JOBS", { durable_name: "mailer", ack_policy: "explicit" });
      (await (await hub.jetstream().consumers.get("JOBS", "mailer")).next())?.term();
      const firstOf = async (queue: DeadLetterQueue) => {
        const reader = await queue.open();
        const signal = new AbortController().signal;
        return (await eventually("an import", async () => (await reader.read(signal))[0])).message;
      };
      const remote = closedAfterTest(
        deadLetterAdapterOfUrl(`${url}?domain=hub`, "FAILED")("remote"),
      );
      const local = closedAfterTest(deadLetterAdapterOfUrl(url, "FAILED")("local"));
      const message = await firstOf(remote);
      expect(
        [message, await firstOf(local)].map(({ body }) => Buffer.from(body).toString()),
      ).toEqual(["hub", "hub"]);
      await (await remote.planReplay(message, "jobs.hub", "marker")).send();
      expect((await hub.streams.info("JOBS")).state.messages).toBe(2);
    });

    it("names a domain that does not answer", async () => {
      const broker = closedAfterTest(natsBroker({ url, domain: "nowhere" }));
      await expect(broker.ping?.()).rejects.toThrow("JetStream is not running in domain 'nowhere'");
    });
  },
);
