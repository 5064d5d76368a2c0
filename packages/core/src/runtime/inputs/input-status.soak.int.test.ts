import { afterAll, beforeAll, describe, it, type TestContext } from "vitest";
import { rabbitMqBroker } from "../../brokers/rabbitmq/rabbitmq-broker.ts";
import { rabbitMqDeadLetters } from "../../brokers/rabbitmq/rabbitmq-dead-letters.ts";
import type { InputStatus } from "../../dead-letters/input-status.ts";
import { silentLogger } from "../../kernel/logger.ts";
import { defineProject } from "../../projects/define-project.ts";
import { createSignalReader } from "../../stores/postgres/alerts/read-signals.ts";
import { listInputs } from "../../stores/postgres/workers/list-inputs.ts";
import { closing, opsProject } from "../../testing/fixtures/failing-services/ops-project.ts";
import { startRabbitService } from "../../testing/fixtures/failing-services/rabbitmq-service.ts";
import { faultsOf, startFaultProxy } from "../../testing/fixtures/network/fault-proxy.ts";
import { isServerMissing, TEST_RABBITMQ_URL } from "../../testing/fixtures/network/test-servers.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

const QUICK = { timings: { balanceMs: 100 } };

async function scene(context: TestContext) {
  const service = await closing(context, startRabbitService());
  const { hostname, port } = new URL(TEST_RABBITMQ_URL);
  const proxy = await closing(context, startFaultProxy({ host: hostname, port: +port || 5672 }));
  const url = Object.assign(new URL(TEST_RABBITMQ_URL), { host: `127.0.0.1:${proxy.port}` }).href;
  const ops = opsProject(database, context);
  const status = (what: string, holds: (status: InputStatus) => boolean) =>
    eventually(what, async () =>
      (await listInputs(ops.sql)).find((one) => one.project === ops.project && holds(one)),
    );
  const becomes = (state: InputStatus["state"]) => status(state, (one) => one.state === state);
  const times = async () =>
    (
      await database.pool.query("SELECT * FROM sagascope.letter_source WHERE project = $1", [
        ops.project,
      ])
    ).rows[0];
  return { service, faults: faultsOf(proxy), proxy, url, ops, status, becomes, times };
}

describe.skipIf(await isServerMissing(TEST_RABBITMQ_URL))(
  "the stored status of a RabbitMQ source or intake",
  () => {
    it("is 'reading' while any worker can reach the broker, 'failing' when none can, and 'no-worker' after all workers stop", async (context) => {
      const { expect } = context;
      const { service, faults, url, ops, status, becomes, times } = await scene(context);
      const cutOff = await ops.start({ url, queue: service.dlq }, QUICK);
      const direct = await ops.start({ adapter: service.adapter }, QUICK);
      const idle = await status("two readers", ({ workers }) => workers.reading === 2);
      expect(idle).toMatchObject({ state: "reading", backlog: 0, lastError: null });
      await eventually("having caught up", async () => (await times()).caught_up_at !== null);

      faults.away(true);
      const partly = await status("one failing", ({ workers }) => workers.failing === 1);
      expect(partly).toMatchObject({ state: "reading", failingMs: null });

      await direct.stop();
      const failing = await becomes("failing");
      expect(failing).toMatchObject({ depth: null, backlog: null, failingMs: expect.any(Number) });
      expect(failing.lastError?.message).toContain("rabbitmq");

      const signals = await createSignalReader(ops.sql)();
      expect(signals.filter(({ signal }) => signal === "source-failing")).toEqual([
        {
          signal: "source-failing",
          subject: "billing",
          value: expect.any(Number),
          owners: [expect.any(String)],
        },
      ]);

      await cutOff.stop();
      await database.pool.query("DELETE FROM sagascope.worker WHERE project = $1", [ops.project]);
      expect((await becomes("no-worker")).lastSuccessAt).toEqual((await times()).read_at);
    });

    it("is 'failing' while the connection hangs silently, and 'reading' after it recovers", async (context) => {
      const { service, faults, proxy, url, ops, becomes } = await scene(context);
      const adapter = rabbitMqDeadLetters({ url, queue: service.dlq, timeoutMs: 2_000 });
      await ops.start({ adapter }, QUICK);
      await becomes("reading");
      faults.hang(true);
      await becomes("failing");
      faults.hang(false);
      proxy.cut();
      context.expect((await becomes("reading")).lastError).not.toBeNull();
    });

    it("reports an authentication failure without revealing the password", async (context) => {
      const { service, url, ops, becomes, times } = await scene(context);
      const wrong = Object.assign(new URL(url), { username: "guest", password: "rotated-secret" });
      await ops.start({ url: wrong.href, queue: service.dlq }, QUICK);
      const failing = await becomes("failing");
      context.expect(failing.lastError?.message).toContain("denied");
      context.expect(JSON.stringify(failing)).not.toContain("rotated-secret");
      context.expect(await times()).toMatchObject({ read_at: null, caught_up_at: null });
    });

    it("includes the queue depth of a paused source, but does not count it as a backlog", async (context) => {
      const { service, ops, status } = await scene(context);
      await service.publish(Buffer.from("{}"));
      await service.consume("fail");
      await ops.start({ adapter: service.adapter, paused: true }, QUICK);
      context
        .expect(await status("a depth", ({ depth }) => depth === 1))
        .toMatchObject({ state: "paused", backlog: null, lastSuccessAt: null });
    });

    it("is 'missing' until an optional queue is created, and then 'reading'", async (context) => {
      const { service, ops, becomes } = await scene(context);
      const source = { url: TEST_RABBITMQ_URL, queue: `${service.origin}.later`, optional: true };
      await ops.start(source, QUICK);
      context.expect(await becomes("missing")).toMatchObject({ failingMs: null, depth: null });
      service.channel.sendToQueue(await service.declare("later"), Buffer.from("{}"));
      await ops.letters(1);
      await becomes("reading");
    });

    it("is checked at startup, which fails with an error that lists every missing queue and suggests a fix", async (context) => {
      const { service, ops } = await scene(context);
      const [url, typo, pattern] = [TEST_RABBITMQ_URL, `${service.dlq}x`, `${service.origin}.*`];
      const deadLetterSources = [
        { name: "a", url, queue: typo },
        { name: "b", url, queue: service.dlq },
        { name: "c", url, queue: pattern },
      ];
      await context
        .expect(startTestEngine(database, defineProject({ name: ops.project, deadLetterSources })))
        .rejects.toThrow(
          `dead-letter source 'a': rabbitmq: queue '${typo}' does not exist; dead-letter source 'c': rabbitmq: queue '${pattern}' does not exist; patterns are not supported, so list the names in 'queues'; set 'optional: true' on a source to start without its queue`,
        );
    });

    it("is 'failing' while an intake's broker is down, and 'missing' after its queue is deleted", async (context) => {
      const { service, faults, url, ops, becomes } = await scene(context);
      const broker = rabbitMqBroker({ url });
      context.onTestFinished(() => broker.close({ drainMs: 0 }));
      const queue = await service.declare("in");
      const intakes = [{ broker, from: { queue }, topic: ops.project }];
      const project = defineProject({ name: ops.project, topics: [ops.project], intakes });
      const engine = await startTestEngine(database, project, QUICK);
      context.onTestFinished(() => engine.stop(0));
      context
        .expect(await becomes("reading"))
        .toMatchObject({ kind: "intake", lastError: null, backlog: 0 });
      faults.away(true);
      await becomes("failing");
      faults.away(false);
      await becomes("reading");
      await service.channel.deleteQueue(queue);
      await becomes("missing");
      await engine.stop();
      context.expect((await becomes("no-worker")).lastSuccessAt).not.toBeNull();
    });

    it("is 'unknown' while status reports cannot be stored, and imports continue", async (context) => {
      const { service, ops, becomes } = await scene(context);
      await database.pool.query(
        `ALTER TABLE sagascope.worker ADD CONSTRAINT no_reports CHECK (inputs IS NULL OR project <> '${ops.project}')`,
      );
      const warnings: string[] = [];
      const logger = { ...silentLogger, warn: (text: string) => void warnings.push(text) };
      await ops.start({ adapter: service.adapter }, { ...QUICK, logger });
      await eventually("a failed report", async () =>
        warnings.join().includes("could not be stored"),
      );
      await service.publish(Buffer.from("{}"));
      await service.consume("fail");
      await ops.letters(1);
      await becomes("unknown");
      await database.pool.query("ALTER TABLE sagascope.worker DROP CONSTRAINT no_reports");
      await becomes("reading");
    });
  },
);
