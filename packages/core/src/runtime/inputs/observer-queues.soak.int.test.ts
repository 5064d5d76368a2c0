import { execFileSync } from "node:child_process";
import { afterAll, beforeAll, describe, expect, it, type TestContext } from "vitest";
import { decodeJson } from "../../brokers/json-mapping.ts";
import { rabbitMqBroker } from "../../brokers/rabbitmq/rabbitmq-broker.ts";
import { QUEUE } from "../../brokers/rabbitmq/rabbitmq-topic.ts";
import { jsonLogger } from "../../kernel/logger.ts";
import { defineProject } from "../../projects/define-project.ts";
import type { ProjectDefinition } from "../../projects/project.ts";
import {
  isRabbitMissing,
  type OwnRabbit,
  startOwnRabbit,
} from "../../testing/fixtures/brokers/own-rabbitmq.ts";
import { closing } from "../../testing/fixtures/failing-services/ops-project.ts";
import { rabbitTopology } from "../../testing/fixtures/failing-services/rabbitmq-topology.ts";
import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";

const LIMIT = 5;
const RELAYED = { relays: [{ name: "out", topic: "bus", publish: async () => undefined }] };

describe.skipIf(await isRabbitMissing())("under a reject-publish policy", () => {
  let server: OwnRabbit;
  beforeAll(async () => {
    server = await startOwnRabbit();
    const policy = {
      overflow: "reject-publish",
      "max-length": LIMIT,
      "dead-letter-exchange": "amq.fanout",
    };
    await server.control("add_vhost", "shop");
    await server.control("set_permissions", "-p", "shop", "guest", ".*", ".*", ".*");
    await server.control(
      "set_policy",
      "-p",
      "shop",
      "--apply-to",
      "queues",
      "all",
      ".*",
      JSON.stringify(policy),
    );
  }, 600_000);
  afterAll(() => server?.stop());

  async function createScene(context: TestContext, kind: "intake" | "source" = "intake") {
    const url = `amqp://guest:guest@127.0.0.1:${server.port}/shop`;
    const rabbit = await closing(context, rabbitTopology(url));
    const [database, broker] = [await createTestDatabase(), rabbitMqBroker({ url })];
    context.onTestFinished(() => broker.close().then(() => database.drop()));
    const exchange = await rabbit.exchange("x", "topic");
    const dlq = await rabbit.queue("dlq", {}, ["amq.fanout", ""]);
    const name = rabbit.name("shop");
    const queue = rabbit.own(
      `sagascope.${name}.${kind === "intake" ? `bus.${exchange}:keys` : "billing.copy"}`,
    );
    const from = { exchange, routingKeys: ["order.*"] };
    const inputs =
      kind === "intake"
        ? {
            intakes: [
              { broker, from, topic: "bus", decode: decodeJson({ type: "t", subjectFrom: "/n" }) },
            ],
            observers: [{ name: "shop", topic: "bus" }],
          }
        : {
            deadLetterSources: [
              { name: "billing", url, queue: dlq, copy: from, subjectFrom: "/n" },
            ],
          };
    const warnings: Record<string, string>[] = [];
    const logger = jsonLogger((line) => warnings.push(JSON.parse(line)), { level: "warn" });
    const table = kind === "intake" ? "event" : "dead_letter";
    return {
      rabbit,
      database,
      queue,
      dlq,
      /** Run a worker until it has read the queue. @returns what it has warned of, and whether it reports a loss */
      async run(more: Partial<ProjectDefinition> = {}) {
        const engine = await startTestEngine(
          database,
          defineProject({ name, ...inputs, ...more }),
          { logger },
        );
        try {
          const isRead = async () =>
            engine.inputs?.().some(({ state, depth }) => state === "reading" && depth === 0);
          await eventually("an empty queue", isRead, 60_000);
          return { warnings: warnings.splice(0), mayHaveLost: engine.inputs?.()[0]?.mayHaveLost };
        } finally {
          await engine.stop();
        }
      },
      /** Publish messages 1 to 20. @returns how many the broker has refused */
      async publish() {
        // A new channel, because RabbitMQ 3.10 keeps refusing one after the policy has changed.
        const { channel } = await closing(context, rabbitTopology(url));
        let refused = 0;
        for (let n = 1; n <= 20; n += 1) {
          const body = Buffer.from(JSON.stringify({ n }));
          if (
            await new Promise((done) => channel.publish(exchange, "order.placed", body, {}, done))
          )
            refused += 1;
        }
        return refused;
      },
      stored: async () =>
        (
          await database.pool.query(`SELECT subject::int FROM sagascope.${table} ORDER BY 1`)
        ).rows.map(({ subject }) => subject),
    };
  }

  it.for(["intake", "source"] as const)(
    "the full queue of a stopped %s fails no publisher, and its next worker reports the loss",
    async (kind, context) => {
      const { rabbit, dlq, run, publish, stored } = await createScene(context, kind);
      expect(await run()).toEqual({ warnings: [], mayHaveLost: undefined });
      expect(await publish()).toBe(0);
      expect(await rabbit.depth(dlq)).toBe(0);
      expect(await run()).toMatchObject({
        warnings: [{ where: expect.stringContaining("was full") }],
        mayHaveLost: true,
      });
      expect(await stored()).toEqual([16, 17, 18, 19, 20]);
      expect(await run()).toEqual({ warnings: [], mayHaveLost: undefined });
    },
  );

  it.for(["intake", "source"] as const)(
    "the %s reports that its queue has expired",
    async (kind, context) => {
      const { rabbit, database, queue, run } = await createScene(context, kind);
      await run();
      await rabbit.channel.deleteQueue(queue);
      await database.pool.query(
        `UPDATE sagascope.setting SET value = jsonb_set(value::jsonb, '{sinceMs}', '0')::json WHERE key LIKE 'intake.%'`,
      );
      expect(await run()).toMatchObject({
        warnings: [{ where: expect.stringContaining("had expired") }],
        mayHaveLost: true,
      });
    },
  );

  it("a consumer is refused a bounded queue, and then gets an unbounded one", async (context) => {
    const { rabbit, queue, run } = await createScene(context);
    await run();
    await expect(run(RELAYED)).rejects.toThrow(/no longer only observed.*delete_queue/);
    await rabbit.channel.deleteQueue(queue);
    expect((await run(RELAYED)).warnings).toEqual([]);
    await expect(rabbit.channel.assertQueue(queue, QUEUE)).resolves.toBeDefined();
  });

  it("an existing unbounded queue is kept, and stops failing publishers under the advised policy", async (context) => {
    const { rabbit, queue, run, publish } = await createScene(context);
    await rabbit.channel.assertQueue(queue, QUEUE);
    const [{ advice = "" } = {}] = (await run()).warnings;
    expect(await publish()).toBeGreaterThan(0);
    const words = execFileSync("sh", ["-c", `printf '%s\\n' ${advice.split("rabbitmqctl ")[1]}`]);
    await server.control(...String(words).trim().split("\n"));
    await eventually("the policy", async () => (await publish()) === 0);
  });
});
