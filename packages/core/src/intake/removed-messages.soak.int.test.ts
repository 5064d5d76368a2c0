import { jetstream, jetstreamManager, type StreamConfig } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { createClient } from "redis";
import { describe, it, type TestContext } from "vitest";
import { natsBroker } from "../brokers/nats/nats-broker.ts";
import { natsDeadLetters } from "../brokers/nats/nats-dead-letters.ts";
import { redisStreamsBroker } from "../brokers/redis-streams/redis-streams-broker.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { newId } from "../kernel/ids.ts";
import { sleep } from "../kernel/wait.ts";
import { envelopeOf } from "../testing/contracts/brokers/contract-bench.ts";
import { type WatchedInput, watchedInputs } from "../testing/fixtures/brokers/watched-inputs.ts";
import { eventually } from "../testing/fixtures/eventually.ts";
import { hasProgram, startOwnServer } from "../testing/fixtures/network/own-server.ts";
import { isServerMissing, TEST_NATS_URL } from "../testing/fixtures/network/test-servers.ts";
import { skipReason } from "../testing/fixtures/skip-reason.ts";

const bodyOf = (n: number): string => encodeEnvelope(envelopeOf(`s-${n}`, n));

/** Numbers the messages that `send` publishes, and waits for readers to store them. */
function sceneOf(context: TestContext, send: (n: number) => Promise<unknown>) {
  const inputs = watchedInputs(context);
  let sent = 0;
  return {
    ...inputs,
    async publish(count: number): Promise<void> {
      for (const end = sent + count; sent < end; sent += 1) await send(sent);
    },
    /** Run readers until they have the last message, and return the loss that each reports. */
    async read(...readers: readonly WatchedInput[]): Promise<(number | undefined)[]> {
      await eventually("the last message", async () => inputs.stored.includes(sent - 1));
      await sleep(1_200); // a dead-letter source compares its position at its next read
      const reports = await Promise.all(readers.map((reader) => reader.report()));
      await Promise.all(readers.map((reader) => reader.stop()));
      return reports.map(({ expired }) => expired);
    },
  };
}

const hasNoRedis = !(await hasProgram("redis-server"));

describe.skipIf(hasNoRedis).concurrent(`Redis${skipReason(hasNoRedis, "redis-server")}`, () => {
  async function openStream(context: TestContext, isTopic = false) {
    const server = await startOwnServer("redis-server", ({ port, folder }) => [
      ...["--port", String(port), "--bind", "127.0.0.1", "--dir", folder],
      ...["--appendonly", "yes", "--appendfsync", "always"],
    ]);
    context.onTestFinished(server.stop);
    const url = `redis://127.0.0.1:${server.port}`;
    const client = await createClient({ url })
      .on("error", () => undefined)
      .connect();
    context.onTestFinished(() => client.destroy());
    const key = isTopic ? "sagascope:t:0" : "orders";
    const run = (...command: string[]) => client.sendCommand(command);
    const scene = sceneOf(context, (n) =>
      run("XADD", key, "MAXLEN", "10", "*", "event", bodyOf(n)),
    );
    const start = (as = url) =>
      scene.startIntake({
        broker: redisStreamsBroker({ url: as, shards: 1 }),
        from: isTopic ? "t" : { stream: key, group: "g" },
      });
    return { ...scene, server, url, key, run, start };
  }

  it.for([
    ["an existing stream", false],
    ["a topic", true],
  ] as const)("one of two workers reports each loss on %s, once", async ([, isTopic], context) => {
    const { publish, read, start, warnings } = await openStream(context, isTopic);
    await publish(1);
    await read(start());
    for (const lost of [40, 5]) {
      await publish(lost + 10);
      context.expect((await read(start(), start())).filter(Boolean)).toEqual([lost]);
    }
    await publish(10);
    context.expect(await read(start())).toEqual([undefined]);
    const logged = warnings.filter(({ where }) => where !== undefined);
    context.expect(logged).toMatchObject([{ messages: 40 }, { messages: 5 }]);
  });

  it("reports a stream that was emptied", async (context) => {
    const { publish, read, start, run, key } = await openStream(context);
    await publish(1);
    await read(start());
    await publish(7);
    await run("XTRIM", key, "MAXLEN", "0");
    await start().reports({ expired: 7 });
  });

  it.for([
    ["an existing stream", false],
    ["a topic", true],
  ] as const)(
    "ignores entries of %s that were trimmed before the first read or after theirs, also across a crash",
    async ([, isTopic], context) => {
      const { publish, read, start, server } = await openStream(context, isTopic);
      await publish(30);
      for (let round = 0; round < 3; round += 1) {
        context.expect(await read(start())).toEqual([undefined]);
        await server.killAndRestart();
        await publish(10);
      }
    },
  );

  it("does not trust the counter of a group that an earlier release has read", async (context) => {
    const { publish, read, start, run, key } = await openStream(context);
    await publish(5);
    await run("XGROUP", "CREATE", key, "g", "$", "ENTRIESREAD", "1"); // as after a failover
    await publish(10);
    context.expect(await read(start())).toEqual([undefined]);
  });

  it.for(["-xinfo", "-xgroup|setid"])("still reads with the ACL %s", async (rule, context) => {
    const { publish, read, start, run, url } = await openStream(context);
    await run("ACL", "SETUSER", "limited", "on", ">secret", "~*", "+@all", rule);
    await publish(1);
    await read(start());
    await publish(50);
    context.expect(await read(start(url.replace("//", "//limited:secret@")))).toEqual([undefined]);
  });
});

const hasNoNats = await isServerMissing(TEST_NATS_URL);

describe.skipIf(hasNoNats).concurrent(`NATS${skipReason(hasNoNats, "NATS")}`, () => {
  async function openStream(
    context: TestContext,
    config: Partial<StreamConfig>,
    tokenOf: (n: number) => string = () => "a",
  ) {
    const stream = `removed-${newId().slice(-12)}`;
    const client = await connect({ servers: new URL(TEST_NATS_URL).host });
    const { streams } = await jetstreamManager(client);
    await streams.add({ name: stream, subjects: [`${stream}.*`], ...config });
    context.onTestFinished(() => streams.delete(stream).then(() => client.close()));
    const scene = sceneOf(context, (n) =>
      jetstream(client).publish(`${stream}.${tokenOf(n)}`, bodyOf(n)),
    );
    const start = (filter?: string) =>
      scene.startIntake({
        broker: natsBroker({ url: TEST_NATS_URL }),
        from: { stream, ...(filter && { subject: `${stream}.${filter}` }) },
      });
    const startSource = () =>
      scene.startSource(natsDeadLetters({ url: TEST_NATS_URL, stream }), "importer");
    return { ...scene, start, startSource, info: () => streams.info(stream) };
  }

  it.for(["an intake", "an intake whose filter covers the stream", "a dead-letter source"])(
    "%s reports what a length limit removed unread, and nothing else",
    async (kind, context) => {
      const scene = await openStream(context, { max_msgs: 10 });
      const start = () =>
        kind.includes("source")
          ? scene.startSource()
          : scene.start(kind.includes("filter") ? ">" : undefined);
      for (const [count, lost] of [[30], [10], [50, 40], [10]] as const) {
        await scene.publish(count);
        context.expect(await scene.read(start())).toEqual([lost]);
      }
    },
  );

  it("reports messages that have all expired", async (context) => {
    const { publish, read, start, info } = await openStream(context, { max_age: 3e9 });
    const first = start();
    await first.reports({ state: "reading" });
    await publish(1);
    await read(first);
    await sleep(1_500); // until the stopped reader's pull request has ended
    await publish(7);
    await eventually("the expiry", async () => (await info()).state.messages === 0);
    await start().reports({ expired: 7, isExpiredFoundByAll: true });
  });

  it("ignores removed messages of other subjects", async (context) => {
    const tokenOf = (n: number) => (n % 50 === 0 ? "a" : "b");
    const { publish, read, start } = await openStream(context, { max_msgs: 10 }, tokenOf);
    for (const count of [1, 50]) {
      await publish(count);
      context.expect(await read(start("a"))).toEqual([undefined]);
    }
  });

  it("ignores messages that were replaced before the consumer existed", async (context) => {
    const tokenOf = (n: number) => (n === 0 ? "a" : "b");
    const { publish, read, start } = await openStream(
      context,
      { max_msgs_per_subject: 1 },
      tokenOf,
    );
    await publish(20);
    context.expect(await read(start())).toEqual([undefined]);
  });
});
