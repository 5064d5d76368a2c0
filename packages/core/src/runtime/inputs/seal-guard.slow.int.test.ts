import { inspect } from "node:util";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { rabbitMqBroker } from "../../brokers/rabbitmq/rabbitmq-broker.ts";
import { silentLogger } from "../../kernel/logger.ts";
import { generateSealKey, parseSealKeys } from "../../kernel/seal/seal-key-ring.ts";
import { defineProject } from "../../projects/define-project.ts";
import { acceptKeyLoss } from "../../stores/postgres/dead-letters/survey-originals.ts";
import { closing, opsProject } from "../../testing/fixtures/failing-services/ops-project.ts";
import { startRabbitService } from "../../testing/fixtures/failing-services/rabbitmq-service.ts";
import { isServerMissing, TEST_RABBITMQ_URL } from "../../testing/fixtures/network/test-servers.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";

const [FIRST, SECOND] = [`k1:${generateSealKey()}`, `k1:${generateSealKey()}`];
const using = (text: string) => ({ keys: parseSealKeys(text) });
let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

describe.skipIf(await isServerMissing(TEST_RABBITMQ_URL))(
  "a worker with the wrong encryption key (needs RabbitMQ)",
  () => {
    it("imports no dead letters until the original key is also loaded or an operator accepts its loss", async (test) => {
      const service = await closing(test, startRabbitService());
      const ops = opsProject(database, test);
      const source = { adapter: service.adapter };
      const fail = async (body: string) => {
        await service.publish(Buffer.from(body));
        await service.consume("fail");
      };
      const first = await ops.start(source, using(FIRST));
      await fail("first");
      const [letter] = await ops.letters(1);
      await first.stop();
      await fail("second");

      await expect(ops.start(source, using(SECOND))).rejects.toThrow(
        /also named 'k1'.*list both.*accept-loss/,
      );
      expect(await ops.rows()).toHaveLength(1);

      const both = await ops.start(source, using(`${SECOND},${FIRST}`));
      await ops.letters(2);
      await ops.act(letter.id);
      expect(String((await service.consume("succeed")).body)).toBe("first");
      await both.stop();

      await expect(ops.start(source, using(SECOND))).rejects.toThrow("does not match");
      expect(
        await acceptKeyLoss(ops.sql, parseSealKeys(SECOND), { actor: "test", reason: "lost" }),
      ).toBe(1);
      await (await ops.start(source, using(SECOND))).stop();
      await expect(ops.start(source, using(`k1:${generateSealKey()}`))).rejects.toThrow(
        "does not match",
      );
    });

    it("fails to start if another worker with a different key starts at the same time on an empty database", async (test) => {
      const { adapter } = await closing(test, startRabbitService());
      const ops = opsProject(database, test);

      const starts = await Promise.allSettled(
        [FIRST, SECOND].map((keys) => ops.start({ adapter }, using(keys))),
      );

      expect(starts.filter(({ status }) => status === "rejected")).toMatchObject([
        {
          reason: {
            message: expect.stringContaining("a running worker seals with a different key"),
          },
        },
      ]);
    });

    it("starts with a warning if it has no dead-letter source, and leaves undecodable messages on the broker", async (test) => {
      const service = await closing(test, startRabbitService());
      const ops = opsProject(database, test);
      const first = await ops.start({ adapter: service.adapter }, using(FIRST));
      await service.publish(Buffer.from("first"));
      await service.consume("fail");
      await ops.letters(1);
      await first.stop();
      const queue = await service.declare("intake");
      const broker = rabbitMqBroker({ url: TEST_RABBITMQ_URL });
      const logger = { ...silentLogger, warn: vi.fn(), error: vi.fn() };
      const project = defineProject({
        name: ops.project,
        topics: ["orders"],
        intakes: [{ broker, from: { queue }, topic: "orders" }],
      });

      const engine = await startTestEngine(database, project, { ...using(SECOND), logger });
      service.channel.sendToQueue(queue, Buffer.from("not an envelope"));
      const logged = () => [...logger.warn.mock.calls, ...logger.error.mock.calls];
      await eventually("the refusal", async () =>
        inspect(logged(), { depth: 4 }).includes("so no message is imported"),
      );
      await engine.stop();
      await broker.close();

      expect(logger.warn).toHaveBeenCalledWith(
        "the seal keys do not match those in use",
        expect.anything(),
      );
      expect(await ops.rows()).toHaveLength(1);
      expect(String((await service.next(queue)).content)).toBe("not an envelope");
    });
  },
);
