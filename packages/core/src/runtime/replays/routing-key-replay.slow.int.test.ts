import { describe, expect, it, type TestContext } from "vitest";
import { decodeJson, type JsonMapping } from "../../brokers/json-mapping.ts";
import { rabbitMqBroker } from "../../brokers/rabbitmq/rabbitmq-broker.ts";
import { defineProject } from "../../projects/define-project.ts";
import { closing, opsProject } from "../../testing/fixtures/failing-services/ops-project.ts";
import { rabbitTopology } from "../../testing/fixtures/failing-services/rabbitmq-topology.ts";
import {
  isServerMissing,
  TEST_RABBITMQ_URL as url,
} from "../../testing/fixtures/network/test-servers.ts";
import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";

const BODY = Buffer.from('{"orderId":42,"kind":"placed"}');

/** A service that has received one message id with these keys, and has copied the message to its dead-letter queue itself. */
async function failedAfter(
  context: TestContext,
  keys: readonly string[],
  typeFrom: JsonMapping["typeFrom"],
) {
  const rabbit = await closing(context, rabbitTopology());
  const [database, broker] = [await createTestDatabase(), rabbitMqBroker({ url })];
  context.onTestFinished(() => broker.close().then(() => database.drop()));
  const ops = opsProject(database, context);
  const exchange = await rabbit.exchange("shop", "topic");
  const [work, dlq] = [await rabbit.queue("work"), await rabbit.queue("dlq")];
  const own = rabbit.own(`sagascope.${ops.project}.bus.${exchange}:keys`);
  const decode = decodeJson({ subjectFrom: "/orderId", typeFrom });
  const engine = await startTestEngine(
    database,
    defineProject({
      name: ops.project,
      intakes: [{ broker, from: { exchange, routingKeys: ["order.*"] }, topic: "bus", decode }],
      observers: [{ name: "shop", topic: "bus" }],
      deadLetterSources: [{ name: "billing", url, queue: dlq, replayFallback: work }],
    }),
  );
  context.onTestFinished(() => engine.stop());
  await eventually(
    "the intake",
    async () =>
      (await rabbit.exists("queue", own)) &&
      (await rabbit.channel.checkQueue(own)).consumerCount > 0,
  );
  for (const key of keys) rabbit.channel.publish(exchange, key, BODY, { messageId: "m-1" });
  rabbit.channel.sendToQueue(dlq, BODY, { messageId: "m-1" });
  await eventually(
    "the events",
    async () => (await database.pool.query("SELECT FROM sagascope.event")).rowCount === keys.length,
  );
  const [letter] = await ops.letters(1);
  return { rabbit, work, ops, report: await ops.act(letter.id) };
}

describe.skipIf(await isServerMissing(url))(
  "the replay of a message that records no routing key",
  () => {
    const byKey = { property: "routingKey" };

    it("has the key of the stored event", async (context) => {
      const { rabbit, work } = await failedAfter(context, ["order.placed"], byKey);
      expect((await rabbit.next(work)).fields.routingKey).toBe("order.placed");
    });

    it.for([
      ["no event is stored", [], byKey],
      ["the event's type is not its key", ["order.placed"], "/kind"],
      ["its id has had two keys", ["order.placed", "order.refund"], byKey],
    ] as const)("is refused, and stays open, if %s", async ([, keys, typeFrom], context) => {
      const { rabbit, work, ops, report } = await failedAfter(context, keys, typeFrom);
      expect(report.refusals).toEqual([expect.stringContaining("routing key is unknown")]);
      expect(await rabbit.depth(work)).toBe(0);
      expect(await ops.rows()).toMatchObject([{ resolved_at: null }]);
    });
  },
);
