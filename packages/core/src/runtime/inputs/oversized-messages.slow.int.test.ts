import { expect, it, vi } from "vitest";
import { decodeJson } from "../../brokers/json-mapping.ts";
import { rabbitMqBroker } from "../../brokers/rabbitmq/rabbitmq-broker.ts";
import { findStoredMessage } from "../../intake/message-keys.ts";
import { defineProject } from "../../projects/define-project.ts";
import { closing } from "../../testing/fixtures/failing-services/ops-project.ts";
import { rabbitTopology } from "../../testing/fixtures/failing-services/rabbitmq-topology.ts";
import {
  isServerMissing,
  TEST_RABBITMQ_URL as url,
} from "../../testing/fixtures/network/test-servers.ts";
import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  startTestEngine,
  TEST_SEAL_KEYS,
} from "../../testing/fixtures/postgres/test-engine.ts";

it.skipIf(await isServerMissing(url))(
  "an intake and a dead-letter source store an oversized message whole, without parsing it",
  async (context) => {
    const rabbit = await closing(context, rabbitTopology());
    const [queue, dlq] = [await rabbit.queue("in"), await rabbit.queue("dlq")];
    const body = Buffer.from(JSON.stringify({ orderId: 1, pdf: "A".repeat(5_000_000) }));
    for (const to of [queue, dlq])
      rabbit.channel.sendToQueue(to, body, { headers: { order: "7" } });
    const parse = vi.spyOn(JSON, "parse");
    const [database, broker] = [await createTestDatabase(), rabbitMqBroker({ url })];
    const subjectFrom = { header: "order" };
    const engine = await startTestEngine(
      database,
      defineProject({
        name: "shop",
        topics: ["in"],
        intakes: [
          { broker, from: { queue }, topic: "in", decode: decodeJson({ type: "t", subjectFrom }) },
        ],
        deadLetterSources: [{ name: "billing", url, queue: dlq, subjectFrom }],
      }),
    );
    context.onTestFinished(async () => {
      parse.mockRestore();
      await engine.stop();
      await Promise.all([broker.close(), database.drop()]);
    });

    const letters = await eventually("two dead letters", async () => {
      const { rows } = await database.pool.query(
        "SELECT id, subject, sealed FROM sagascope.dead_letter",
      );
      return rows.length === 2 && rows;
    });
    expect(parse.mock.calls.filter(([text]) => text.length > 1_000_000).length).toBe(0);
    for (const letter of letters) {
      expect(letter.subject).toBe("7");
      expect(letter.sealed.byteLength).toBeLessThan(body.byteLength + 1_000);
      expect(
        body.equals(findStoredMessage(TEST_SEAL_KEYS, letter)?.message.body ?? Buffer.of()),
      ).toBe(true);
    }
  },
);
