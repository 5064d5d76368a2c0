import { connect } from "amqplib";
import { describe, expect, it, onTestFinished } from "vitest";
import { assign } from "xstate";
import { decodeJson } from "../brokers/json-mapping.ts";
import { rabbitMqBroker } from "../brokers/rabbitmq/rabbitmq-broker.ts";
import type { LogicArgs } from "../charts/logic.ts";
import { defineProject } from "../projects/define-project.ts";
import { fromPgPool, requestCommand } from "../stores/postgres/index.ts";
import { uniqueName } from "../testing/fixtures/failing-services/bodies.ts";
import { startFaultProxy } from "../testing/fixtures/network/fault-proxy.ts";
import { isServerMissing, TEST_RABBITMQ_URL } from "../testing/fixtures/network/test-servers.ts";
import { createTestDatabase } from "../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  startTestEngine,
  TEST_SEAL_KEYS,
} from "../testing/fixtures/postgres/test-engine.ts";

const isMissing = await isServerMissing(TEST_RABBITMQ_URL);

const wallet = {
  chart: { id: "wallet", context: { credits: [] }, on: { credited: { actions: "add" } } },
  logic: {
    actions: {
      add: assign({
        credits: ({ context, event }: LogicArgs) => [...context.credits, event.payload.token],
      }),
    },
  },
};

describe.skipIf(isMissing)("a RabbitMQ message without an id", () => {
  it.each([
    { how: "with a seal key", keys: TEST_SEAL_KEYS },
    { how: "without a seal key", keys: undefined },
  ])(
    "credits once if its acknowledgement is lost, and again by a replay, $how",
    async ({ keys }) => {
      const database = await createTestDatabase();
      onTestFinished(() => database.drop());
      const connection = await connect(TEST_RABBITMQ_URL);
      const channel = await connection.createConfirmChannel();
      const { queue } = await channel.assertQueue(uniqueName());
      const url = new URL(TEST_RABBITMQ_URL);
      const proxy = await startFaultProxy({ host: url.hostname, port: Number(url.port || 5672) });
      url.host = `127.0.0.1:${proxy.port}`;
      onTestFinished(async () => {
        await proxy.close();
        await channel.deleteQueue(queue);
        await connection.close();
      });
      const mapping = decodeJson({ type: "credited", subjectFrom: "/wallet" });
      let loseAcks = false;
      const start = async () => {
        const project = defineProject({
          name: "shop",
          machines: [wallet],
          routes: [{ topic: "bus", type: "credited", machine: "wallet" }],
          intakes: [
            {
              broker: rabbitMqBroker({ url: url.href }),
              from: { queue },
              topic: "bus",
              decode(message) {
                proxy.hang(loseAcks);
                return mapping(message);
              },
            },
          ],
        });
        const engine = await startTestEngine(database, project, { keys });
        onTestFinished(() => engine.stop(0));
        return engine;
      };
      const send = (token: string) =>
        channel.sendToQueue(queue, Buffer.from(JSON.stringify({ wallet: "wallet-7", token })));
      const rows = async (text: string) => (await database.pool.query(text)).rows;
      const credits = async (count: number) =>
        eventually(`${count} credits`, async () => {
          const [row] = await rows("SELECT snapshot FROM sagascope.instance");
          return row?.snapshot.context.credits.length >= count && row.snapshot.context.credits;
        });

      const first = await start();
      send("a");
      send("a");
      await credits(2);
      loseAcks = true;
      send("b");
      await credits(3);
      proxy.refuse(true);
      proxy.cut();
      await first.stop(0);
      loseAcks = false;
      proxy.hang(false);
      proxy.refuse(false);
      await start();
      send("c");

      expect(await credits(4)).toEqual(["a", "a", "b", "c"]);
      const letters = await rows("SELECT id, reason, subject FROM sagascope.dead_letter");
      expect(letters).toMatchObject([{ reason: "possible_duplicate", subject: "wallet-7" }]);
      await requestCommand(fromPgPool(database.pool), {
        project: "shop",
        kind: "replay",
        target: { letterId: letters[0].id },
        actor: "test",
        reason: "it was sent twice",
        dryRun: false,
      });
      expect(await credits(5)).toEqual(["a", "a", "b", "c", "b"]);
    },
  );
});
