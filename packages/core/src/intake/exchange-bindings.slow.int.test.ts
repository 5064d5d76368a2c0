import { connect } from "amqplib";
import { describe, expect, it, type TestContext } from "vitest";
import type { BrokerAddress } from "../brokers/broker-address.ts";
import { decodeJson } from "../brokers/json-mapping.ts";
import { rabbitMqBroker } from "../brokers/rabbitmq/rabbitmq-broker.ts";
import { watchedInputs } from "../testing/fixtures/brokers/watched-inputs.ts";
import { eventually } from "../testing/fixtures/eventually.ts";
import { uniqueName } from "../testing/fixtures/failing-services/bodies.ts";
import {
  isServerMissing,
  TEST_RABBITMQ_URL as url,
} from "../testing/fixtures/network/test-servers.ts";

const decode = decodeJson({ subjectFrom: "/order", typeFrom: { property: "routingKey" } });

async function startExchange(context: TestContext, type = "topic") {
  const connection = await connect(url);
  const channel = await connection.createConfirmChannel();
  const exchange = uniqueName();
  const queues = new Set<string>();
  await channel.assertExchange(exchange, type);
  context.onTestFinished(async () => {
    for (const queue of queues) await channel.deleteQueue(queue);
    await channel.deleteExchange(exchange);
    await connection.close();
  });
  const inputs = watchedInputs(context);
  return {
    ...inputs,
    channel,
    exchange,
    queues,
    async start(keys: Pick<BrokerAddress, "routingKey" | "routingKeys">) {
      const [broker, from] = [rabbitMqBroker({ url }), { exchange, ...keys }];
      queues.add(broker.input?.(from, "sagascope.shop.in").layout?.addresses[0] ?? "");
      const intake = inputs.startIntake({ broker, from, decode });
      await intake.reports({ state: "reading", depth: 0 });
      return intake;
    },
    async send(key: string, n: number) {
      channel.publish(exchange, key, Buffer.from(JSON.stringify({ order: 1, n })));
      await channel.waitForConfirms();
    },
    storedUpTo: (n: number) =>
      eventually(`message ${n}`, async () => inputs.stored.includes(n) && inputs.stored),
  };
}

describe.skipIf(await isServerMissing(url))("an intake on a RabbitMQ exchange", () => {
  it("stores a message once, in order, however many of its keys match", async (context) => {
    const { start, send, storedUpTo } = await startExchange(context);
    await start({ routingKeys: ["order.*", "*.placed", "stock.picked"] });
    const keys = ["order.placed", "stock.picked", "mail.sent", "order.paid"];
    for (const [n, key] of keys.entries()) await send(key, n);
    expect(await storedUpTo(3)).toEqual([0, 1, 3]);
  });

  it("keeps its backlog when its keys change", async (context) => {
    const { start, send, storedUpTo, queues } = await startExchange(context, "direct");
    await (await start({ routingKeys: ["a", "b"] })).stop();
    await send("a", 1);
    await send("b", 2);
    await start({ routingKeys: ["c", "b"] });
    await send("c", 3);
    expect(await storedUpTo(3)).toEqual([1, 2, 3]);
    expect(queues.size).toBe(1);
  });
});
