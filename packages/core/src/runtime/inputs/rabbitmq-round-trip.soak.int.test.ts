import "reflect-metadata";
import { Nack, RabbitMQModule, RabbitRPC } from "@golevelup/nestjs-rabbitmq";
import { Injectable, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import type { ConsumeMessage } from "amqplib";
import Rascal from "rascal";
import { afterAll, beforeAll, describe, it, type TestContext } from "vitest";
import { closing, opsProject } from "../../testing/fixtures/failing-services/ops-project.ts";
import {
  type RabbitTopology,
  rabbitTopology,
} from "../../testing/fixtures/failing-services/rabbitmq-topology.ts";
import {
  isServerMissing,
  TEST_RABBITMQ_URL as url,
} from "../../testing/fixtures/network/test-servers.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { eventually } from "../../testing/fixtures/postgres/test-engine.ts";

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

/** A service that receives `key` from the exchange `events`, in the queue `work`, and whose failures reach `dlq`. */
interface Scene {
  readonly rabbit: RabbitTopology;
  readonly context: TestContext;
  readonly events: string;
  readonly key: string;
  readonly work: string;
  readonly dlq: string;
  /** The service's handler. Returns false while the service is broken. */
  handle(routingKey: string): boolean;
}

interface Setup {
  start(scene: Scene): Promise<void>;
  /** How often the handler runs before a message is dead-lettered; default 1. */
  readonly attempts?: number;
  readonly cause?: string;
}

async function declareWork(scene: Scene, type: string, args: object = {}): Promise<void> {
  const { rabbit, events, key, dlq } = scene;
  const dlx = await rabbit.exchange("dlx", type);
  await rabbit.channel.bindQueue(dlq, dlx, key);
  // This binding is a trap: it receives the second failure only if the replay wrongly added the queue's name as a
  // routing key.
  if (type !== "fanout") await rabbit.channel.bindQueue(key, dlx, scene.work);
  await rabbit.queue("work", { "x-dead-letter-exchange": dlx, ...args }, [events, key]);
}

function rejecting(type: string, args?: object): Setup {
  return {
    async start(scene) {
      const { rabbit, work, handle } = scene;
      await declareWork(scene, type, args);
      await rabbit.consume(work, (message) =>
        handle(message.fields.routingKey)
          ? rabbit.channel.ack(message)
          : rabbit.channel.reject(message, false),
      );
    },
  };
}

/**
 * A consumer that rejects messages into a delay queue, which returns them for a retry. It parks a message once
 * `x-death` counts two rejections.
 */
const retryLoop: Setup = {
  attempts: 3,
  async start({ rabbit, events, key, work, dlq, handle }) {
    const [retry, back] = [
      await rabbit.exchange("retry", "direct"),
      await rabbit.exchange("back", "direct"),
    ];
    await rabbit.queue("work", { "x-dead-letter-exchange": retry }, [events, key]);
    await rabbit.channel.bindQueue(work, back, key);
    const delay = { "x-dead-letter-exchange": back, "x-message-ttl": 10 };
    await rabbit.queue("delay", delay, [retry, key]);
    const rejections = ({ properties }: ConsumeMessage): number =>
      properties.headers?.["x-death"]?.find(({ queue }) => queue === work)?.count ?? 0;
    await rabbit.consume(work, (message) => {
      const isHandled = handle(message.fields.routingKey);
      if (!isHandled && rejections(message) < 2) return rabbit.channel.reject(message, false);
      if (!isHandled) rabbit.channel.sendToQueue(dlq, message.content, message.properties);
      rabbit.channel.ack(message);
    });
  },
};

const rascal: Setup = {
  attempts: 3,
  cause: "mail server timed out",
  async start(scene) {
    const { context, work, handle } = scene;
    await declareWork(scene, "fanout");
    const vhost = {
      connection: { url },
      queues: { [work]: { assert: false } },
      subscriptions: { work: { queue: work } },
    };
    const broker = await Rascal.BrokerAsPromised.create(
      Rascal.withDefaultConfig({ vhosts: { "/": vhost } }),
    );
    broker.on("error", () => undefined);
    context.onTestFinished(() => broker.shutdown());
    const subscription = await broker.subscribe("work");
    subscription.on("error", () => undefined);
    subscription.on("message", (message, _content, done) => {
      if (handle(message.fields.routingKey)) return done();
      done(new Error("mail server timed out"), [
        { strategy: "republish", attempts: 2 },
        { strategy: "republish", immediateNack: true },
      ]);
    });
  },
};

/** A NestJS consumer, where the framework selects the handler by routing key. */
const nest: Setup = {
  async start(scene) {
    const { context, events, key, work, handle } = scene;
    await declareWork(scene, "topic");
    class Invoices {
      create(_body: unknown, { fields }: ConsumeMessage): Nack | undefined {
        return handle(fields.routingKey) ? undefined : new Nack(false);
      }
    }
    class App {}
    const options = { exchange: events, routingKey: key, queue: work };
    const method = Object.getOwnPropertyDescriptor(Invoices.prototype, "create") ?? {};
    Injectable()(Invoices);
    RabbitRPC({ ...options, createQueueIfNotExists: false })(Invoices.prototype, "create", method);
    const client = RabbitMQModule.forRoot({ uri: url, connectionInitOptions: { timeout: 50_000 } });
    Module({ imports: [client], providers: [Invoices] })(App);
    const app = await NestFactory.createApplicationContext(App, { logger: false });
    context.onTestFinished(() => app.close());
  },
};

/**
 * A consumer that republishes failures as Spring's `RepublishMessageRecoverer` does, using Spring Cloud Stream's
 * naming.
 */
const cloudStream: Setup = {
  cause: "account is closed",
  async start({ rabbit, events, key, work, dlq, handle }) {
    const dlx = await rabbit.exchange("DLX", "direct");
    await rabbit.channel.bindQueue(dlq, dlx, work);
    await rabbit.queue("work", {}, [events, key]);
    await rabbit.consume(work, (message) => {
      const headers = {
        ...message.properties.headers,
        "x-exception-message": "account is closed",
        "x-original-exchange": message.fields.exchange,
        "x-original-routingKey": message.fields.routingKey,
      };
      if (!handle(message.fields.routingKey))
        rabbit.channel.publish(dlx, work, message.content, { headers });
      rabbit.channel.ack(message);
    });
  },
};

const SETUPS: readonly (readonly [string, Setup])[] = [
  ["a direct dead-letter exchange", rejecting("direct")],
  ["a topic dead-letter exchange", rejecting("topic")],
  ["a fanout dead-letter exchange", rejecting("fanout")],
  ["a quorum queue", rejecting("topic", { "x-queue-type": "quorum" })],
  ["a TTL retry loop", retryLoop],
  ["Rascal", rascal],
  ["NestJS", nest],
  ["Spring Cloud Stream's headers", cloudStream],
];

describe.skipIf(await isServerMissing(url))(
  "dead-lettering and replaying a RabbitMQ message",
  () => {
    it.for(SETUPS)(
      "%s: a replay that fails updates the same dead letter, and a replay after the consumer is fixed is handled once",
      async ([, { start, attempts = 1, cause = "rejected by a consumer" }], context) => {
        const { expect } = context;
        const rabbit = await closing(context, rabbitTopology());
        const work = rabbit.name("work");
        // Spring Cloud Stream names a queue `<exchange>.<group>`.
        const events = work.replace(/\.work$/, "");
        await rabbit.channel.assertExchange(events, "topic", { autoDelete: true });
        const key = await rabbit.queue("order.placed");
        const subscriber = await rabbit.queue("subscriber", {}, [events, "#"]);
        const dlq = await rabbit.queue("work.dlq");
        const keys: string[] = [];
        let [isFixed, handled] = [false, 0];
        const handle = (routingKey: string): boolean => {
          keys.push(routingKey);
          if (isFixed) handled += 1;
          return isFixed;
        };
        await start({ rabbit, context, events, key, work, dlq, handle });
        rabbit.channel.publish(events, key, Buffer.from('{"orderId":42}'));

        const ops = opsProject(database, context);
        await ops.start({ url, queue: dlq });
        const [{ id, cause_title, envelope }] = await ops.letters(1);
        expect(cause_title).toContain(cause);
        expect(envelope.failedIn).toBe(work);
        expect(await ops.act(id)).toMatchObject({ outcome: "processed", warnings: [] });
        expect(await ops.letters(1, 2)).toMatchObject([{ id, resolved_at: null }]);
        expect(keys).toHaveLength(2 * attempts);

        isFixed = true;
        expect(await ops.act(id)).toMatchObject({ outcome: "processed", warnings: [] });
        await eventually("the handler", async () => handled > 0);
        const depths = await Promise.all([work, dlq, key, subscriber].map(rabbit.depth));
        expect(depths).toEqual([0, 0, 0, 1]);
        expect(await ops.rows()).toMatchObject([{ occurrences: 2, resolution: "replayed" }]);
        expect(handled).toBe(1);
        expect(keys).toEqual(Array.from({ length: 2 * attempts + 1 }, () => key));
      },
    );

    it("refuses to replay a message whose only recorded origin is a delay queue, unless replayFallback names the consumer's queue", async (context) => {
      const { expect } = context;
      const rabbit = await closing(context, rabbitTopology());
      const [work, parked] = [await rabbit.queue("work"), await rabbit.queue("parked")];
      const returning = { "x-dead-letter-exchange": "", "x-dead-letter-routing-key": work };
      const delay = await rabbit.queue("delay", returning);
      rabbit.channel.sendToQueue(delay, Buffer.from("{}"), { expiration: 1 });
      const { content, properties } = await rabbit.next(work);
      rabbit.channel.sendToQueue(parked, content, properties);
      const ops = opsProject(database, context);
      const engine = await ops.start({ url, queue: parked });
      const [{ id, envelope }] = await ops.letters(1);
      expect(envelope.failedIn).toBeNull();
      expect((await ops.act(id)).refusals).toEqual([
        expect.stringContaining("names no destination"),
      ]);
      await engine.stop();
      await ops.start({ url, queue: parked, replayFallback: work });
      expect((await ops.act(id)).refusals).toEqual([expect.stringContaining("key is unknown")]);
      expect((await ops.act(id, false, "replay", undefined, true)).outcome).toBe("processed");
      expect([await rabbit.depth(work), await rabbit.depth(delay)]).toEqual([1, 0]);
    });

    it("replays a message that expired while its service was down, once the service is back", async (context) => {
      const { expect } = context;
      const rabbit = await closing(context, rabbitTopology());
      const dlq = await rabbit.queue("dlq");
      const expiring = { "x-dead-letter-exchange": "", "x-dead-letter-routing-key": dlq };
      const work = await rabbit.queue("work", expiring);
      rabbit.channel.sendToQueue(work, Buffer.from("{}"), { expiration: 1 });
      const ops = opsProject(database, context);
      await ops.start({ url, queue: dlq });
      const [{ id }] = await ops.letters(1);
      expect((await ops.act(id)).outcome).toBe("refused");
      await rabbit.consume(work, (message) => rabbit.channel.reject(message, false));
      expect((await ops.act(id)).outcome).toBe("processed");
      expect(await ops.letters(1, 2)).toMatchObject([{ id, resolved_at: null }]);
    });
  },
);
