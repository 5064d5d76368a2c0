import { readFileSync } from "node:fs";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { describe, expect, it, type TestContext } from "vitest";
import {
  closing,
  opsProject,
} from "../../../../packages/core/src/testing/fixtures/failing-services/ops-project.ts";
import { startRabbitService } from "../../../../packages/core/src/testing/fixtures/failing-services/rabbitmq-service.ts";
import {
  isServerMissing,
  TEST_RABBITMQ_URL,
} from "../../../../packages/core/src/testing/fixtures/network/test-servers.ts";
import { runHere } from "./testing/run-here.ts";

const MIGRATION = new URL(
  "../../../../prisma/migrations/20261226110100_sent_replays/migration.sql",
  import.meta.url,
);
const REAL = ["--no-dry-run", "--yes", "--reason", "fixed"];

/** Import messages that a real consumer has rejected. The consumer keeps rejecting until `consumer.mode` changes. */
async function imported(test: TestContext, count: number, source: object = {}) {
  const database = await createTestDatabase();
  test.onTestFinished(() => database.drop());
  const service = await closing(test, startRabbitService());
  const { channel, origin, adapter } = service;
  const consumer = {
    mode: "reject" as "reject" | "accept" | "hold",
    received: 0,
    held: [] as (() => void)[],
  };
  const { consumerTag } = await channel.consume(origin, (message) => {
    if (message === null) return;
    consumer.received += 1;
    if (consumer.mode === "accept") channel.ack(message);
    else if (consumer.mode === "hold") consumer.held.push(() => channel.reject(message, false));
    else channel.reject(message, false);
  });
  for (let order = 0; order < count; order += 1)
    channel.sendToQueue(origin, Buffer.from(JSON.stringify({ order, customer: "c-1" })), {
      messageId: `m-${order}`,
    });
  const ops = opsProject(database, test);
  const engine = await ops.start({ adapter, ...source });
  const letters = await ops.letters(count);
  consumer.received = 0;
  const cli = (...argv: string[]) => runHere({ DATABASE_URL: database.url }, argv);
  const json = async (...argv: string[]) => JSON.parse((await cli(...argv, "--json")).stdout);
  const start = async (...flags: string[]) => {
    const { id, hash } = await json("replay-job", "preview");
    const run = await cli("replay-job", "start", id, "--hash", hash, ...REAL, ...flags);
    return { ...run, id: (await json("replay-job", "list")).jobs[0].id as string };
  };
  const jobWith = (id: string, wanted: Record<string, unknown>) =>
    eventually(`a job with ${JSON.stringify(wanted)}`, async () => {
      const job = await json("replay-job", "show", id);
      return Object.entries(wanted).every(([name, value]) => job[name] === value) && job;
    });
  const stopConsumer = () => channel.cancel(consumerTag);
  return {
    stopConsumer,
    database,
    adapter,
    consumer,
    ops,
    engine,
    letters,
    cli,
    json,
    start,
    jobWith,
  };
}

describe.skipIf(await isServerMissing(TEST_RABBITMQ_URL))(
  "a bulk replay to a RabbitMQ consumer",
  () => {
    it("pauses after the canary batch if the consumer still fails, and sends the rest once resumed", async (test) => {
      const { consumer, cli, start, jobWith } = await imported(test, 200);

      const { id, code, stderr } = await start("--wait", "50s");

      expect({ code, stderr }).toEqual({
        code: 1,
        stderr: expect.stringContaining("the canary failed again"),
      });
      const paused = await jobWith(id, { state: "paused", open: 0, failedAgain: 5 });
      expect(paused).toMatchObject({ sent: 5, waiting: 195, canaryWaitMs: 30_000 });
      expect(paused.items).toMatchObject(
        Array(5).fill({ replay: { state: "failed-again" }, why: expect.any(String) }),
      );
      expect(consumer.received).toBe(5);
      const { stdout } = await cli("replay-job", "show", id);
      expect(stdout).not.toMatch(/succeeded|processed|^outcomes|^failed/m);
      expect(stdout).toMatch(/^sent +5, of which 5 failed again$/m);
      expect(stdout).toMatch(
        /^left open +5 failed again: .*even if it is resumed; start a new job/m,
      );

      consumer.mode = "accept";
      await cli("replay-job", "resume", id, "--reason", "deployed");
      await jobWith(id, { state: "done", sent: 200, failedAgain: 5 });
    });

    it("warns in the dry run and pauses after the canary batch if the queue has no active consumer", async (test) => {
      const { stopConsumer, letters, cli, json, start, jobWith } = await imported(test, 8);
      await stopConsumer();
      const selection = await json("replay-job", "preview");
      const dry = await cli(
        "replay-job",
        "start",
        selection.id,
        "--hash",
        selection.hash,
        "--wait",
        "50s",
      );
      expect(dry.code).toBe(0);
      expect(dry.stdout).toMatch(/^warning +8 of 8: no consumer is active/m);

      const { id, code, stderr } = await start("--canary-wait", "1ms", "--wait", "50s");

      expect({ code, stderr }).toEqual({
        code: 1,
        stderr: expect.stringContaining(
          "is paused (the canary was sent while no consumer was active",
        ),
      });
      await jobWith(id, { sent: 5, withoutConsumer: 5, waiting: 3 });
      await cli("replay-job", "resume", id, "--reason", "it starts later");
      const done = await jobWith(id, { state: "done", withoutConsumer: 8, waitsUntil: undefined });
      expect(done.outcomes).toEqual({ processed: 8 });
      expect(done.replay).toMatchObject({
        state: "sent",
        unwatched: "no consumer was active when 8 of the 8 were sent",
      });
      const replay = { state: "sent", unwatched: "no consumer was active when it was sent" };
      expect((await json("replay-job", "show", id, "--all")).items).toMatchObject(
        Array(8).fill({ replay }),
      );
      expect(await json("dlq", "show", letters[0].id)).toMatchObject({ replay });
    });

    it("exits with 1 if the canary batch held all the messages and the queue had no active consumer", async (test) => {
      const { stopConsumer, start } = await imported(test, 2);
      await stopConsumer();

      expect(await start("--canary-wait", "1ms", "--wait", "50s")).toMatchObject({
        code: 1,
        stderr: expect.stringContaining(
          "finished, but sent 2 messages while no consumer was active",
        ),
      });
    });

    it("sends the rest and exits with 0 if the canary messages do not return to the dead-letter queue", async (test) => {
      const { consumer, letters, cli, json, start } = await imported(test, 8);
      consumer.mode = "accept";

      const { id, code, stdout } = await start("--canary-wait", "200ms", "--wait", "50s");

      expect({ code, stdout }).toEqual({
        code: 0,
        stdout: expect.stringContaining("8 not seen again in"),
      });
      expect((await json("replay-job", "show", id, "--all")).items).toMatchObject(
        Array(8).fill({ replay: { state: "not-seen-again" } }),
      );
      expect((await cli("dlq", "show", letters[0].id)).stdout).toMatch(
        /^replay +(Sent|Not seen again)/m,
      );
    });

    it("pauses when a message fails after the canary stage, but once resumed is not paused by failures of earlier messages", async (test) => {
      const { consumer, cli, json, start, jobWith } = await imported(test, 500);
      consumer.mode = "hold";
      const { id } = await start("--canary", "0", "--rate", "10", "--pause-at", "0");
      await eventually("ten messages", async () => consumer.held.length >= 10);

      consumer.held.shift()?.();
      const { sent } = await jobWith(id, { state: "paused", open: 0, failedAgain: 1 });
      await eventually("what was sent", async () => consumer.received === sent);
      consumer.mode = "accept";
      await cli("replay-job", "resume", id, "--reason", "deployed");
      for (const reject of consumer.held) reject();

      const before = await jobWith(id, { failedAgain: sent });
      await eventually(
        "twenty more",
        async () => (await json("replay-job", "show", id)).sent >= before.sent + 20,
      );
    });

    it("counts a failure that arrives after the job has finished exactly once, even if the first attempt to record it fails", async (test) => {
      const { database, consumer, letters, cli, json, start, jobWith } = await imported(test, 3);
      consumer.mode = "hold";
      const { id, code } = await start("--canary-wait", "0", "--wait", "50s");
      expect(code).toBe(0);
      const { finishedAt } = await json("replay-job", "show", id);
      await database.pool.query(`
      CREATE SEQUENCE public.attempts;
      CREATE FUNCTION public.fail_once() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN IF nextval('public.attempts') = 1 THEN RAISE 'injected'; END IF; RETURN NEW; END $$;
      CREATE TRIGGER fail_once BEFORE UPDATE ON sagascope.replay_item FOR EACH ROW EXECUTE FUNCTION public.fail_once()`);

      await eventually("three messages", async () => consumer.held.length === 3);
      for (const reject of consumer.held) reject();

      expect(await jobWith(id, { failedAgain: 3 })).toMatchObject({ state: "done", finishedAt });
      expect((await cli("dlq", "list")).stdout).toMatch(/failed again$/m);
      consumer.mode = "accept";
      expect((await cli("dlq", "replay", letters[0].id, ...REAL)).stdout).toMatch(
        /^replay +sent$/m,
      );
      expect((await json("dlq", "show", letters[0].id)).replay.state).not.toBe("failed-again");
      expect((await json("replay-job", "show", id)).failedAgain).toBe(3);
    });

    it("keeps counting sent and failed messages for a job that an older Sagascope version stored", async (test) => {
      const { database, adapter, consumer, ops, engine, start, jobWith } = await imported(test, 3);
      consumer.mode = "hold";
      const { id } = await start("--canary-wait", "0", "--wait", "50s");
      await eventually("three messages", async () => consumer.held.length === 3);
      consumer.held.shift()?.();
      await jobWith(id, { failedAgain: 1 });
      await engine.stop();

      await database.pool.query(`
      ALTER TABLE sagascope.dead_letter DROP sent_at, DROP sent_occurrence, DROP sent_command_id, DROP sent_job_id;
      ALTER TABLE sagascope.replay_item DROP sent_at, DROP failed_again_at;
      ALTER TABLE sagascope.replay_job
        DROP canary_wait_ms, DROP sent, DROP failed_again, DROP sent_sources, DROP last_sent_at, DROP resumed_at;
      ${readFileSync(MIGRATION, "utf8")}`);

      await jobWith(id, { succeeded: 3, sent: 3, failedAgain: 1, canaryWaitMs: 0 });
      await ops.start({ adapter });
      consumer.held.shift()?.();
      await jobWith(id, { sent: 3, failedAgain: 2 });
    });

    it("does not send a subject's later messages after one of its messages fails again", async (test) => {
      const { start, jobWith } = await imported(test, 4, { subjectFrom: "/customer" });

      const { id, code } = await start("--canary", "1", "--wait", "50s");

      expect(code).toBe(1);
      await jobWith(id, { state: "done", sent: 1, failedAgain: 1, held: 3 });
    });

    it("does not go past the canary batch while the dead-letter source is paused, and does not count 'dlq put-back' as a replay", async (test) => {
      const { adapter, consumer, ops, engine, cli, json, start } = await imported(test, 8);
      await engine.stop();
      await ops.start({ adapter, paused: true });

      const { id } = await start("--canary-wait", "1ms");

      const job = await eventually("the wait", async () => {
        const shown = await json("replay-job", "show", id);
        return (
          shown.waitsUntil !== undefined &&
          shown.replay.unwatched === "source 'billing' is paused" &&
          shown
        );
      });
      expect(job).toMatchObject({
        state: "running",
        sent: 5,
        waiting: 3,
        replay: { state: "sent" },
      });
      const [open] = (await json("dlq", "list")).dead_letters;
      expect((await cli("dlq", "put-back", open.id, ...REAL)).stdout).toMatch(
        /^put-back +put back$/m,
      );
      expect(await json("dlq", "show", open.id)).not.toHaveProperty("replay");
      expect(consumer.received).toBe(5);
    });
  },
);
