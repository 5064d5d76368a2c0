import type { Options } from "amqplib";
import { afterAll, beforeAll, describe, it, type TestContext } from "vitest";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { closing, opsProject } from "../../testing/fixtures/failing-services/ops-project.ts";
import { rabbitTopology } from "../../testing/fixtures/failing-services/rabbitmq-topology.ts";
import {
  isServerMissing,
  TEST_RABBITMQ_URL as url,
} from "../../testing/fixtures/network/test-servers.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

async function scene(context: TestContext, dlqType = "classic") {
  const rabbit = await closing(context, rabbitTopology());
  const ops = opsProject(database, context);
  const exchange = await rabbit.exchange("dlx", "fanout");
  const queue = await rabbit.queue("dlq", { "x-queue-type": dlqType }, [exchange, ""]);
  const work = await rabbit.queue("work", { "x-dead-letter-exchange": exchange });
  rabbit.own(`sagascope.${ops.project}.billing.copy`);
  const source = { url, queue, subjectFrom: "/id", replayFallback: work };
  const reject = async () => rabbit.channel.reject(await rabbit.next(work), false);
  const bodyOf = (id: string) => Buffer.from(JSON.stringify({ id }));
  return {
    ops,
    reject,
    async fail(id: string, options?: Options.Publish) {
      rabbit.channel.sendToQueue(work, bodyOf(id), options);
      await reject();
    },
    /** Simulates a service that publishes to its dead-letter queue itself. */
    async park(id: string, options?: Options.Publish) {
      rabbit.channel.publish(exchange, "", bodyOf(id), options);
      await rabbit.channel.waitForConfirms();
    },
    originals: (count: number) =>
      eventually(`${count} originals`, async () => (await rabbit.depth(queue)) === count),
    async copy() {
      const engine = await ops.start({ ...source, copy: { exchange } });
      const name = `sagascope.${ops.project}.billing.copy`;
      await eventually(
        "the import of copies",
        async () =>
          (await rabbit.exists("queue", name)) &&
          (await rabbit.channel.checkQueue(name)).consumerCount === 1,
      );
      return engine;
    },
    drain: () => ops.start(source),
    /** Replay every open dead letter. @returns what the consumer has received and not rejected */
    async replayOpen() {
      for (const { id, resolved_at, envelope } of await ops.rows()) {
        const isParked = envelope.failedIn === null; // so that its routing key is unknown
        if (resolved_at === null) await ops.act(id, false, "replay", undefined, isParked);
      }
      const received: string[] = [];
      for (let left = await rabbit.depth(work); left > 0; left -= 1) {
        const message = await rabbit.next(work);
        rabbit.channel.ack(message);
        received.push(JSON.parse(message.content.toString()).id);
      }
      return received.toSorted();
    },
    /**
     * Wait until this message is imported. The queues are ordered, so all earlier messages have then been imported too.
     */
    imported: (id: string) =>
      eventually(`'${id}'`, async () => (await ops.rows()).some((row) => row.subject === id)),
  };
}

describe.skipIf(await isServerMissing(url))(
  "a RabbitMQ dead-letter source that switches between copy mode and drain mode",
  () => {
    it.for(["classic", "quorum"])(
      "replays each failed message only once after the switch to drain mode (%s queue)",
      async (type, context) => {
        const { expect } = context;
        const { ops, fail, park, reject, originals, copy, drain, replayOpen, imported } =
          await scene(context, type);
        await fail("before");
        await originals(1);
        const copying = await copy();
        await fail("with id", { messageId: "m-1" });
        await fail("again");
        // Fix the failure time, so that the messages are byte-identical regardless of when they are published.
        const time = { "!": "timestamp", value: 1_700_000_000 };
        const headers = { "x-death": [{ queue: "gone", reason: "expired", count: 1, time }] };
        for (let count = 0; count < 3; count += 1) await park("equal", { headers });
        const again = (await ops.letters(5)).find((row) => row.subject === "again");
        for (const occurrences of [6, 7]) {
          await ops.act(again.id);
          await reject();
          await ops.letters(5, occurrences);
        }
        expect(await replayOpen()).toEqual(["again", "equal", "equal", "equal", "with id"]);
        await fail("open");
        await fail("open with id", { messageId: "m-2" });
        const copied = await ops.letters(7, 9);
        await copying.stop();
        await park("equal", { headers });
        await fail("last");
        await originals(12);

        await drain();
        await imported("last");
        const rows = await ops.rows();
        const unchanged = copied.map(({ delivery_ids: _ids, ...row }) => row);
        expect(rows.slice(0, 7)).toMatchObject(unchanged);
        const open = rows.find((row) => row.subject === "open");
        expect((await ops.act(open.id, true)).warnings.join()).not.toContain("already");
        expect(await replayOpen()).toEqual(["before", "equal", "last", "open", "open with id"]);
      },
    );

    it("warns of a possible duplicate replay when a drained message has no id or failure time to match it with its earlier copy", async (context) => {
      const { ops, park, copy, drain, replayOpen } = await scene(context);
      const copying = await copy();
      await park("bare");
      const [{ id }] = await ops.letters(1);
      context.expect(await replayOpen()).toEqual(["bare"]);
      await copying.stop();

      await drain();
      const [, original] = await ops.letters(2);
      context
        .expect((await ops.act(original.id, true)).warnings)
        .toContainEqual(
          context.expect.stringMatching(`^it may already have been replayed.* dead letter ${id}$`),
        );
    });

    it("does not import already drained messages again after switching back to copy mode", async (context) => {
      const { ops, fail, copy, drain, replayOpen, imported } = await scene(context);
      await (await copy()).stop();
      const draining = await drain();
      await fail("drained");
      await ops.letters(1);
      context.expect(await replayOpen()).toEqual(["drained"]);
      await draining.stop();

      await copy();
      await fail("last");
      await imported("last");
      context.expect(await replayOpen()).toEqual(["last"]);
    });
  },
);
