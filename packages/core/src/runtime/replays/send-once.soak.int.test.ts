import { jetstream, jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { afterAll, beforeAll, describe, expect, it, type TestContext } from "vitest";
import type { DeadLetterAdapter } from "../../brokers/dead-letter-queue.ts";
import { kafkaDeadLetters } from "../../brokers/kafka/kafka-dead-letters.ts";
import { natsDeadLetters } from "../../brokers/nats/nats-dead-letters.ts";
import { defineProject } from "../../projects/define-project.ts";
import { findLetterView } from "../../stores/postgres/dead-letters/list-letters.ts";
import { withSendStatus } from "../../stores/postgres/dead-letters/read-send-status.ts";
import { awaitCommand } from "../../stores/postgres/operations/find-command.ts";
import { requestCommand } from "../../stores/postgres/operations/request-command.ts";
import { findReplayJob } from "../../stores/postgres/replay-jobs/list-jobs.ts";
import { isKafkaMissing } from "../../testing/fixtures/brokers/kafka-installation.ts";
import { uniqueName } from "../../testing/fixtures/failing-services/bodies.ts";
import { startKafka } from "../../testing/fixtures/failing-services/kafka-service.ts";
import { closing, opsProject } from "../../testing/fixtures/failing-services/ops-project.ts";
import {
  auditOf,
  failOnce,
  removeMessageKeys,
  replayAll,
} from "../../testing/fixtures/failing-services/related-letters.ts";
import {
  isServerMissing,
  TEST_NATS_URL as url,
} from "../../testing/fixtures/network/test-servers.ts";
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

const CONSUMERS = ["billing", "mail", "stock"];

/** A stream with three consumers. Their advisories go to one stream, or with `isSplit` to one each. */
async function startFanOut({ onTestFinished }: TestContext, isSplit = false) {
  const connection = await connect({ servers: url });
  const [client, manager] = [jetstream(connection), await jetstreamManager(connection)];
  const stream = uniqueName();
  const streams = [
    [stream, `${stream}.orders`],
    ...(isSplit ? CONSUMERS : ["*"]).map((name) => [
      `${stream}-${name.replace("*", "failed")}`,
      `$JS.EVENT.ADVISORY.CONSUMER.MSG_TERMINATED.${stream}.${name}`,
    ]),
  ];
  for (const [name = "", subject = ""] of streams)
    await manager.streams.add({ name, subjects: [subject], storage: "memory" });
  onTestFinished(async () => {
    for (const [name = ""] of streams) await manager.streams.delete(name);
    await connection.close();
  });
  for (const durable_name of CONSUMERS)
    await manager.consumers.add(stream, { durable_name, ack_policy: "explicit" });
  return {
    stream,
    source: { url, queue: `${stream}-failed` },
    publish: () => client.publish(`${stream}.orders`, '{"orderId":42}'),
    published: async () => (await manager.streams.info(stream)).state.messages,
    async consume(outcome: "succeed" | "fail", names = CONSUMERS) {
      for (const name of names) {
        const consumer = await client.consumers.get(stream, name);
        const message = await eventually(
          "a message",
          async () => (await consumer.next({ expires: 1_000 })) ?? undefined,
        );
        if (outcome === "fail") message.term();
        else await message.ackAck();
      }
    },
  };
}

const resolutions = (rows: readonly { resolution: string }[]) =>
  rows.map((row) => row.resolution).sort();

describe.skipIf(await isServerMissing(url))(
  "a message that failed in several NATS consumers",
  () => {
    it.for([
      ["without a subject", undefined],
      ["with one subject", "/orderId"],
      ["with a subject for each consumer", { property: "consumer" }],
    ] as const)(
      "is resent only once by a bulk replay on two workers (%s)",
      async ([, subjectFrom], context) => {
        const service = await startFanOut(context);
        const ops = opsProject(database, context);
        for (let times = 0; times < 2; times += 1) {
          await service.publish();
          await service.consume("fail");
          await ops.start({ ...service.source, subjectFrom });
        }
        await ops.letters(6);
        expect(await replayAll(ops)).toMatchObject({ state: "done", failed: 0 });
        expect(await service.published()).toBe(4);
        expect(resolutions(await ops.rows()).join()).toBe(
          "covered,covered,covered,covered,replayed,replayed",
        );
      },
    );

    it("gets a dead letter per consumer, and one replay resolves all of them", async (context) => {
      const service = await startFanOut(context);
      const ops = opsProject(database, context);
      await service.publish();
      await service.consume("fail");
      await ops.start(service.source);
      const letters = await ops.letters(3);
      expect(new Set(letters.map((row) => row.fingerprint)).size).toBe(3);
      const [sent, ...others] = letters.map((row) => row.id);
      const dry = await ops.act(sent, true);
      expect(dry.covers?.toSorted()).toEqual(others);
      expect(dry.warnings.at(-1)).toContain(others[0]);
      expect(dry.delivery?.consumers).toBe(0); // none is fetching
      const { summary } = await replayAll(ops, { dryRun: true });
      expect(summary).toMatchObject({ letters: 3, covered: 2 });
      expect(summary?.warnings).toContainEqual({
        count: 3,
        text: expect.stringContaining("one send resolves all"),
      });

      await ops.act(sent);
      expect((await ops.act(others[0])).outcome).toBe("refused");
      expect(await auditOf(ops, others[1])).toMatchObject([
        { outcome: "covered", reason: expect.stringContaining(sent), detail: { coveredBy: sent } },
      ]);
      expect(await service.published()).toBe(2);

      const states = async () =>
        (await withSendStatus(ops.sql, letters)).map(({ replay }) => replay?.state);
      expect(await states()).not.toContain("failed-again");
      await service.consume("succeed", ["billing"]);
      await service.consume("fail", ["mail", "stock"]);
      const open = (await ops.letters(4, 5)).filter((row) => row.resolved_at === null);
      expect(await states()).toEqual(Array(3).fill("failed-again"));
      expect(open[0]).toMatchObject({ id: sent, occurrences: 2 });
      expect(
        open.map((row) => `${row.envelope.properties.consumer}: ${row.errors[0].message}`).sort(),
      ).toEqual(["mail: terminated by consumer mail", "stock: terminated by consumer stock"]);
      expect((await ops.act(sent)).refusals).toEqual([
        expect.stringContaining("also reaches 'billing', which"),
      ]);
      await replayAll(ops, { force: true });
      expect(await service.published()).toBe(3);
      expect(resolutions(await ops.rows()).join()).toBe("covered,covered,covered,replayed");
    });

    it("is counted as 'failed again' by its replay job if any consumer fails on the replayed message", async (context) => {
      const service = await startFanOut(context);
      const ops = opsProject(database, context);
      await service.publish();
      await service.consume("fail");
      await ops.start(service.source);
      await ops.letters(3);
      const { id } = await replayAll(ops);

      await service.consume("fail", ["mail"]);
      const letters = await ops.letters(3, 4);

      for (const letter of letters)
        expect((await findLetterView(ops.sql, letter.id))?.replay?.state).toBe("failed-again");
      await eventually(
        "the job to count it",
        async () => (await findReplayJob(ops.sql, id))?.failedAgain === 1,
      );
    });

    it("is not replayed a second time when a slower consumer's failure is imported after the first replay", async (context) => {
      const service = await startFanOut(context);
      const ops = opsProject(database, context);
      await service.publish();
      await service.consume("fail", ["billing"]);
      await ops.start(service.source);
      const [sent] = await ops.letters(1);
      await ops.act(sent.id, false, "replay", undefined, true);
      await service.consume("fail", ["mail"]);
      const [, late] = await ops.letters(2);
      expect(await ops.act(late.id)).toMatchObject({
        outcome: "duplicate",
        warnings: [expect.stringContaining(sent.id)],
      });
      expect(resolutions(await ops.rows())).toEqual(["covered", "replayed"]);
      expect(await service.published()).toBe(2);
    });

    it("is not sent as the original from a slower consumer's dead letter once its edit was sent", async (context) => {
      const service = await startFanOut(context);
      const ops = opsProject(database, context);
      await service.publish();
      await service.consume("fail", ["billing"]);
      await ops.start(service.source);
      const [sent] = await ops.letters(1);
      await ops.act(
        sent.id,
        false,
        "replay",
        [{ op: "add", path: "/body/cents", value: 42 }],
        true,
      );
      await service.consume("fail", ["mail"]);
      const [, late] = await ops.letters(2);
      const request = { project: ops.project, kind: "replay", original: true } as const;
      const consent = { dryRun: false, actor: "test", reason: "fixed" };
      const target = { letterId: late.id };
      const id = await requestCommand(ops.sql, { ...request, ...consent, target });
      expect((await awaitCommand(ops.sql, id, { timeoutMs: 20_000 }))?.result).toMatchObject({
        refusals: expect.arrayContaining([expect.stringContaining(`${sent.id} and already sent`)]),
      });
      expect(await service.published()).toBe(2);
    });

    it("is resent only once even if each consumer has its own dead-letter source", async (context) => {
      const service = await startFanOut(context, true);
      const ops = opsProject(database, context);
      await service.publish();
      await service.consume("fail");
      const deadLetterSources = CONSUMERS.map((name) => ({
        name,
        url,
        queue: `${service.stream}-${name}`,
      }));
      const engine = await startTestEngine(
        database,
        defineProject({ name: ops.project, deadLetterSources }),
      );
      context.onTestFinished(() => engine.stop(0));
      await ops.letters(3);
      await replayAll(ops);
      expect(await service.published()).toBe(2);
    });

    it("keeps all its dead letters open if a replay fails to send it, and can be replayed again", async (context) => {
      const service = await startFanOut(context);
      const ops = opsProject(database, context);
      let sends = 0;
      const adapter: DeadLetterAdapter = (consumer) => {
        const queue = natsDeadLetters({ url, stream: service.source.queue })(consumer);
        return {
          ...queue,
          async planReplay(...args) {
            const plan = await queue.planReplay(...args);
            return {
              ...plan,
              send: () => (++sends === 1 ? Promise.reject(new Error("lost")) : plan.send()),
            };
          },
        };
      };
      await service.publish();
      await service.consume("fail");
      await ops.start({ adapter });
      const [first, second] = await ops.letters(3);
      expect((await ops.act(first.id)).outcome).toBe("unknown");
      expect((await ops.act(second.id, true)).warnings.join()).toContain("may have arrived");
      expect(resolutions(await ops.rows())).toEqual([null, null, null]);
      expect((await ops.act(second.id)).covers).toHaveLength(2);
      expect(await service.published()).toBe(2);
    });

    it("is resent only once if Sagascope 0.2.0 imported it, even when a database write fails during the replay", async (context) => {
      const service = await startFanOut(context);
      const ops = opsProject(database, context);
      await service.publish();
      await service.consume("fail");
      const importing = await ops.start(service.source);
      await ops.letters(3);
      await importing.stop();
      await removeMessageKeys(ops);
      const isKeyed = `OLD.message_key IS NULL AND NEW.message_key IS NOT NULL AND NEW.project = '${ops.project}'`;
      const faults = [
        await failOnce(database.pool, "dead_letter", "fail_keys", isKeyed),
        await failOnce(database.pool, "operator_command", "fail_reservation", isKeyed),
      ];
      await ops.start({ ...service.source, paused: true });
      const job = replayAll(ops);
      for (const hasFailed of faults)
        await eventually("the fault", async () => {
          // Expires the lease of a command that has failed.
          await database.pool.query(
            "UPDATE sagascope.operator_command SET claimed_until = now() WHERE project = $1 AND status = 'running'",
            [ops.project],
          );
          return hasFailed();
        });
      await job;
      expect(await service.published()).toBe(2);
      expect(resolutions(await ops.rows())).toEqual(["covered", "covered", "replayed"]);
    });
  },
);

it.skipIf(isKafkaMissing())(
  "a Kafka record that failed in two consumer groups is replayed once, and an identical record at another offset is replayed separately",
  async (context) => {
    const { topic, dlt, options, produce, next } = await closing(context, startKafka());
    const ops = opsProject(database, context);
    for (const offset of [7, 8])
      for (const group of ["billing", "mail"]) {
        const headers: Record<string, Buffer | string>[] = [
          { "kafka_dlt-original-topic": topic },
          { "kafka_dlt-original-partition": Buffer.alloc(4) },
          { "kafka_dlt-original-offset": Buffer.from([0, 0, 0, 0, 0, 0, 0, offset]) },
          { "kafka_dlt-original-consumer-group": group },
        ];
        await produce(dlt, { key: null, value: Buffer.from("same"), headers });
      }
    await ops.start({ adapter: kafkaDeadLetters({ ...options, topic: dlt }) });
    await ops.letters(4);
    await replayAll(ops);
    await produce(topic, { partition: 0, key: null, value: Buffer.from("end"), headers: [] });
    const received = [await next(), await next(), await next()];
    expect(received.map(({ value }) => String(value))).toEqual(["same", "same", "end"]);
  },
);
