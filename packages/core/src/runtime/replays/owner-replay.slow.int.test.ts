import { describe, expect, it, onTestFinished } from "vitest";
import { decodeJson } from "../../brokers/json-mapping.ts";
import { kafkaBroker } from "../../brokers/kafka/kafka-broker.ts";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { encodeEnvelope } from "../../envelope/encode-envelope.ts";
import { forwardedCopy } from "../../envelope/forwarded-copy.ts";
import { newId } from "../../kernel/ids.ts";
import { ownSubject, shareOf } from "../../kernel/share.ts";
import { defineProject } from "../../projects/define-project.ts";
import { requestCommand } from "../../stores/postgres/operations/request-command.ts";
import { freezeSelection } from "../../stores/postgres/replay-jobs/freeze-selection.ts";
import { startReplayJob } from "../../stores/postgres/replay-jobs/start-job.ts";
import { claimShare } from "../../stores/postgres/shares/claim-share.ts";
import { fromPgPool } from "../../stores/postgres/sql.ts";
import {
  isKafkaMissing,
  KAFKA_SKIP,
  loadTestKafka,
} from "../../testing/fixtures/brokers/kafka-installation.ts";
import { sharedKafka } from "../../testing/fixtures/brokers/test-kafka.ts";
import { replayJobEnd } from "../../testing/fixtures/operations/replay-job-end.ts";
import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
  TEST_SEAL_KEYS,
} from "../../testing/fixtures/postgres/test-engine.ts";

const WAIT = { timeout: 60_000 };
const OPERATOR = { actor: "mara", reason: "the producer is fixed" };
const OF_FIRST = ownSubject({ index: 1, count: 2 }, "a");
const OF_SECOND = ownSubject({ index: 2, count: 2 }, "b");

/** A machine whose state shows how often it got `GO`. */
const counter = (id: string) => ({
  chart: {
    id,
    initial: "new",
    states: { new: { on: { GO: "once" } }, once: { on: { GO: "twice" } }, twice: {} },
  },
  logic: {},
});

async function startShare(url: string, topic: string, index: number, hasOwnTopic: boolean) {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const sql = fromPgPool(database.pool);
  const share = { index, count: 2 };
  const broker = kafkaBroker({ url, client: loadTestKafka(), partitions: 2, timeoutMs: 30_000 });
  onTestFinished(() => broker.close());
  const decode = decodeJson({ type: "placed", subjectFrom: "/orderId", subjectPrefix: "order-" });
  const project = defineProject({
    name: "shop",
    topics: ["in", "local", "events"],
    machines: [counter("order"), counter("customer")],
    routes: [
      { topic: "in", type: "placed", machine: "order", event: "GO" },
      { topic: "local", type: "placed", machine: "order", event: "GO" },
      { topic: "in", type: "paid", machine: "order", event: "GO" },
      { topic: "in", type: "paid", machine: "customer", event: "GO", keyFrom: "/data/customer" },
    ],
    intakes: [
      { broker, from: { topic }, topic: "in", decode },
      ...(hasOwnTopic ? [{ broker, from: `${topic}.forwarded`, topic: "in" }] : []),
    ],
  });
  await claimShare(sql, share);
  // Without keys, a replay reads the stored event.
  const keys = hasOwnTopic ? undefined : TEST_SEAL_KEYS;
  const engine = await startTestEngine(database, project, { share, keys });
  onTestFinished(() => engine.stop(0));
  const column = async (text: string, ...values: unknown[]) =>
    (await database.pool.query({ text, values, rowMode: "array" })).rows.flat();
  return {
    sql,
    pool: database.pool,
    column,
    instances: () =>
      column("SELECT concat_ws(' ', machine_id, subject, states[1]) FROM sagascope.instance"),
    openLetters: () =>
      column("SELECT id FROM sagascope.dead_letter WHERE resolved_at IS NULL ORDER BY id"),
    async settled(events: number): Promise<void> {
      await expect
        .poll(() => column("SELECT id FROM sagascope.event WHERE topic <> 'events'"), WAIT)
        .toHaveLength(events);
      await expect.poll(() => column("SELECT id FROM sagascope.delivery"), WAIT).toEqual([]);
    },
    async replay(letterId: string, { dryRun = false, force = false } = {}) {
      const id = await requestCommand(sql, {
        project: "shop",
        kind: "replay",
        target: { letterId },
        dryRun,
        force,
        ...OPERATOR,
      });
      const text =
        "SELECT result FROM sagascope.operator_command WHERE id = $1 AND result IS NOT NULL";
      return eventually("the report", async () => (await column(text, id))[0], WAIT.timeout);
    },
  };
}

async function scene({ hasOwnTopic = false } = {}) {
  const kafka = await sharedKafka();
  const topic = `owner-${newId()}`;
  await kafka.createTopic(topic, 4, { "max.message.bytes": "2000" });
  const first = await startShare(kafka.url, topic, 1, hasOwnTopic);
  const second = await startShare(kafka.url, topic, 2, hasOwnTopic);
  return { kafka, topic, first, second };
}

describe.skipIf(isKafkaMissing())(
  `the replay of another share's event${KAFKA_SKIP}`,
  { timeout: 240_000 },
  () => {
    it("reaches its owner once, singly and in bulk, even if it is sent twice", async () => {
      const { kafka, topic, first, second } = await scene();
      const ids = Array.from({ length: 40 }, (_, n) => String(n)).filter(
        (id) => shareOf(id, 2) === 1 && shareOf(`order-${id}`, 2) === 2,
      );
      await kafka.produce(
        topic,
        ids.map((key) => ({ key, value: `{"orderId":${key},"cents":12345678901234567890}` })),
      );
      await first.settled(ids.length);
      const [letter] = await first.openLetters();
      const dry = await first.replay(letter, { dryRun: true });
      expect(dry).toMatchObject({
        outcome: "processed",
        warnings: [expect.stringContaining("every other group")],
      });
      expect(dry.checks[0].detail).toContain(`goes to share 2/2 through Kafka's topic '${topic}'`);
      expect(await kafka.read(topic)).toHaveLength(ids.length);
      expect((await first.replay(letter)).outcome).toBe("processed");
      expect((await first.replay(letter)).outcome).toBe("refused");
      expect((await first.replay(letter, { force: true })).outcome).toBe("processed");

      const { id: selectionId, hash } = await freezeSelection(first.sql, {
        project: "shop",
        filter: {},
        actor: "mara",
      });
      const job = await startReplayJob(first.sql, {
        selectionId,
        hash,
        dryRun: false,
        ...OPERATOR,
      });
      expect((await replayJobEnd(first.sql, job)).state).toBe("done");
      await second.settled(ids.length + 1);
      expect((await second.instances()).sort()).toEqual(
        ids.map((id) => `order order-${id} once`).sort(),
      );
      expect(String(await second.column("SELECT envelope::text FROM sagascope.event"))).toContain(
        '"cents":12345678901234567890',
      );
      expect([
        await first.instances(),
        await first.openLetters(),
        await second.openLetters(),
      ]).toEqual([[], [], []]);
    });

    it("prefers a managed topic, uses the route's key, and reaches only the machine that missed it", async () => {
      const { kafka, topic, first, second } = await scene({ hasOwnTopic: true });
      const paid = createEnvelope({
        type: "paid",
        source: "/s",
        subject: OF_FIRST,
        data: { customer: OF_SECOND },
      });
      await kafka.produce(topic, [{ key: OF_FIRST, value: `${encodeEnvelope(paid)}\n` }]);
      await first.settled(1);
      expect((await first.replay((await first.openLetters())[0])).refusals).toEqual([]);
      await second.settled(1);
      expect(await first.instances()).toEqual([`order ${OF_FIRST} once`]);
      expect(await second.instances()).toEqual([`customer ${OF_SECOND} once`]);
      expect([await first.openLetters(), await second.openLetters()]).toEqual([[], []]);
      expect(await kafka.read(topic)).toHaveLength(1);
    });

    it("is refused, and keeps its reason, if it could loop or would not arrive", async () => {
      const { kafka, topic, first } = await scene();
      const refusalOf = async (at: number): Promise<string> => {
        await expect.poll(first.openLetters, WAIT).toHaveLength(at + 1);
        return String((await first.replay((await first.openLetters())[at])).refusals);
      };
      const placed = createEnvelope({ type: "placed", source: "/s", subject: OF_SECOND });
      const value = forwardedCopy(encodeEnvelope(placed), placed.id, {
        topic: "in",
        machine: "order",
      });
      await kafka.produce(topic, [{ key: OF_FIRST, value }]);
      expect(await refusalOf(0)).toContain("forwarded to this share already");
      await publish(first.pool, "local", "placed", OF_SECOND);
      expect(await refusalOf(1)).toContain("topic 'local' has no Kafka intake");
      await publish(first.pool, "in", "placed", OF_SECOND, { note: "x ".repeat(2_000) });
      expect(await refusalOf(2)).toContain("was not sent to share 2/2");
      await kafka.admin("createPartitions", topic, 5, WAIT.timeout);
      await expect.poll(() => refusalOf(2), WAIT).toContain("2 shares cannot divide");
      expect(await first.column("SELECT DISTINCT reason FROM sagascope.dead_letter")).toEqual([
        "foreign_subject",
      ]);
    });
  },
);
