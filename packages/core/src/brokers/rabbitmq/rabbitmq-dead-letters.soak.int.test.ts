import type { Channel } from "amqplib";
import { afterAll, beforeAll, describe, it, type TestContext, vi } from "vitest";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import {
  isRabbitMissing,
  type OwnRabbit,
  startOwnRabbit,
} from "../../testing/fixtures/brokers/own-rabbitmq.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { closing } from "../../testing/fixtures/failing-services/ops-project.ts";
import { rabbitTopology } from "../../testing/fixtures/failing-services/rabbitmq-topology.ts";
import { isServerMissing, TEST_RABBITMQ_URL } from "../../testing/fixtures/network/test-servers.ts";
import type { CopySetting, DeadLetterQueue, FailedMessage } from "../dead-letter-queue.ts";
import { textHeaders } from "../raw-headers.ts";
import { rabbitMqDeadLetters } from "./rabbitmq-dead-letters.ts";
import { replayExchange } from "./rabbitmq-names.ts";

const BODY = Buffer.from("{}");
const CELERY = { lang: "py", task: "shop.charge", id: "t-1", retries: 2 };

/**
 * Set up a service queue that is bound to the exchange `events` with `key`, and dead-letters into `dlq` with the same
 * key.
 */
async function service(context: TestContext, dlxType = "topic", url = TEST_RABBITMQ_URL) {
  const rabbit = await closing(context, rabbitTopology(url));
  const key = rabbit.name("placed");
  const events = await rabbit.exchange("events", "topic");
  const dlx = await rabbit.exchange("dlx", dlxType);
  const work = await rabbit.queue("work", { "x-dead-letter-exchange": dlx }, [events, key]);
  const dlq = await rabbit.queue("dlq", {}, [dlx, key]);
  const consumer = rabbit.name("sagascope");
  const copyQueue = rabbit.own(`${consumer}.copy`);
  const source = (settings: { copy?: CopySetting; url?: string } = {}): DeadLetterQueue => {
    const queue = rabbitMqDeadLetters({ url: settings.url ?? url, queue: dlq })(consumer, settings);
    context.onTestFinished(() => queue.close());
    return queue;
  };
  const fail = async (options: object = {}): Promise<void> => {
    rabbit.channel.publish(events, key, BODY, options);
    rabbit.channel.reject(await rabbit.next(work), false);
  };
  const take = async (queue: DeadLetterQueue): Promise<FailedMessage> => {
    const reader = await queue.open();
    const failed = await eventually(
      "a failure",
      async () => (await reader.read(context.signal))[0],
    );
    await reader.ack();
    await reader.close();
    return failed;
  };
  return { rabbit, key, events, dlx, work, dlq, copyQueue, source, fail, take };
}

/** A message as release 0.2.0 stored it: without the exchange and routing key by which it arrived. */
function stored(headers: object): RawMessage {
  const rawHeaders = Object.entries(headers);
  return { body: BODY, rawHeaders, headers: textHeaders(rawHeaders), properties: {} };
}

describe
  .skipIf(await isServerMissing(TEST_RABBITMQ_URL))
  .concurrent("a RabbitMQ dead-letter source", () => {
    it("puts a message back into the dead-letter queue with its original routing key, without copying it to other bound queues", async (context) => {
      const { rabbit, key, dlx, dlq, source, fail, take } = await service(context);
      const archive = await rabbit.queue("archive", {}, [dlx, "#"]);
      const namesake = await rabbit.queue("placed");
      const queue = source();
      await fail();
      const { message } = await take(queue);
      for (const one of [message, { ...message, properties: {} }]) {
        await (await queue.planPutBack?.(one, "marker"))?.send();
        const { fields, properties } = await rabbit.next(dlq);
        context.expect(fields.routingKey).toBe(key);
        context.expect(properties.headers?.["x-death"]).toHaveLength(1);
      }
      context.expect([await rabbit.depth(archive), await rabbit.depth(namesake)]).toEqual([1, 0]);
    });

    it("keeps the exact value and type of every number in a header", async (context) => {
      const { rabbit, dlq, source, take } = await service(context);
      const headers = {
        orderId: { "!": "int64", value: 1234567890123456789n },
        nested: { version: { "!": "int32", value: 5 }, rates: [{ "!": "double", value: 2 }] },
      };
      const queue = source();
      rabbit.channel.sendToQueue(dlq, BODY, { headers });
      await (await queue.planPutBack?.((await take(queue)).message, "marker"))?.send();
      const { rawHeaders } = (await take(queue)).message;
      context
        .expect(Object.fromEntries(rawHeaders))
        .toEqual({ ...headers, "sagascope-replay": "marker" });
    });

    it("puts back the largest headers that amqplib can send, and refuses one more byte in the plan", async (context) => {
      const { rabbit, dlq, source } = await service(context);
      const queue = source();
      const others = { n: { "!": "int16", value: 1 }, list: [true, null, { a: Buffer.alloc(3) }] };
      const plan = async (bytes: number) =>
        queue.planPutBack?.(stored({ ...others, trace: "x".repeat(bytes) }), "marker");
      await context.expect(plan(65_461)).rejects.toThrow("the headers have 65537 bytes");
      await (await plan(65_460))?.send();
      context.expect((await rabbit.next(dlq)).properties.headers?.trace).toHaveLength(65_460);
    });

    it("does not send EasyNetQ's report to the consumer whose failure it describes", async (context) => {
      const { rabbit, work, dlq, source, take } = await service(context);
      const report = JSON.stringify({ Queue: work, Exception: "System.Exception: no stock" });
      rabbit.channel.sendToQueue(dlq, Buffer.from(report), {
        type: "EasyNetQ.SystemMessages.Error, EasyNetQ",
      });
      const queue = source();
      const { message, origin } = await take(queue);
      context.expect(origin).toBe(work);
      await context.expect(queue.planReplay(message, work, "marker")).rejects.toThrow("Hosepipe");
    });

    it("preserves an empty routing key and the CC header on replay, so that a second failure still reaches the dead-letter queue", async (context) => {
      const { rabbit, key, events, work, source, take } = await service(context);
      const queue = source();
      rabbit.channel.publish(events, "", BODY, { CC: key });
      rabbit.channel.reject(await rabbit.next(work), false);
      await (await queue.planReplay((await take(queue)).message, work, "marker")).send();
      const replayed = await rabbit.next(work);
      context.expect(replayed.fields.routingKey).toBe("");
      rabbit.channel.reject(replayed, false);
      context.expect((await take(queue)).origin).toBe(work);
    });

    it("keeps the replay exchange until the destination queue is deleted, so that a consumer can republish through it to retry", async (context) => {
      const { rabbit, key, work, source, fail, take } = await service(context);
      const queue = source();
      await fail();
      await (await queue.planReplay((await take(queue)).message, work, "marker")).send();
      const { fields } = await rabbit.next(work);
      rabbit.channel.publish(fields.exchange, fields.routingKey, BODY);
      context.expect((await rabbit.next(work)).fields.routingKey).toBe(key);
      await rabbit.channel.deleteQueue(work);
      await eventually(
        "the exchange to be deleted",
        async () => !(await rabbit.exists("exchange", fields.exchange)),
      );
    });

    it("keeps the routing key if an operator removes the header that records it", async (context) => {
      const { rabbit, key, work, source, fail, take } = await service(context);
      const queue = source();
      await fail();
      const { message: original } = await take(queue);
      const bare = { ...original, headers: {}, rawHeaders: [] };
      await (await queue.planReplay(bare, work, "marker", { original })).send();
      context.expect((await rabbit.next(work)).fields.routingKey).toBe(key);
    });

    it("fails a replay whose queue is deleted after planning, and leaves no replay exchange behind", async (context) => {
      const { rabbit, work, source, fail, take } = await service(context);
      const queue = source();
      await fail();
      const plan = await queue.planReplay((await take(queue)).message, work, "marker");
      await rabbit.channel.deleteQueue(work);
      await context.expect(plan.send()).rejects.toThrow(`queue '${work}' does not exist`);
      context.expect(await rabbit.exists("exchange", replayExchange(work))).toBe(false);
    });

    it("refuses to replay to a delay queue that Sagascope 0.2.0 recorded as the message's origin", async (context) => {
      const { rabbit, source } = await service(context);
      const delay = await rabbit.queue("delay");
      const records = [
        { "x-death": [{ queue: delay, reason: "expired" }] },
        { "x-first-death-queue": delay, "x-first-death-reason": "expired" },
      ];
      for (const headers of records)
        await context
          .expect(source().planReplay(stored(headers), delay, "marker"))
          .rejects.toThrow("may be a delay queue");
    });

    it("replays a Spring message through its original exchange, with a warning, if its headers name no origin queue", async (context) => {
      const { expect } = context;
      const { rabbit, key, events, work, source } = await service(context);
      const queue = source();
      const spring = { "x-exception-message": "closed", "x-original-exchange": events };
      const message = stored({ ...spring, "x-original-routingKey": key });
      expect(await queue.findOrigin?.(message)).toBe(`exchange:${events}`);
      const plan = await queue.planReplay(message, `exchange:${events}`, "marker");
      expect(plan.warnings).toEqual([expect.stringContaining(`every queue bound to exchange`)]);
      await plan.send();
      expect((await rabbit.next(work)).properties.headers).toEqual({
        "sagascope-replay": "marker",
      });
      const unrouted = stored({ ...spring, "x-original-routingKey": "other" });
      const refused = await queue.planReplay(unrouted, `exchange:${events}`, "marker");
      await expect(refused.send()).rejects.toThrow("no queue is bound");
    });

    it("resets a Celery task's retry count on replay, and refuses to replay an expired task", async (context) => {
      const { expect } = context;
      const { rabbit, key, work, source, fail, take } = await service(context);
      const queue = source();
      await fail({ headers: CELERY });
      const failed = await take(queue);
      expect(failed).toMatchObject({ type: "shop.charge", messageId: "t-1", attempts: 3 });
      expect(failed.id).toEqual(expect.any(String));
      await (await queue.planReplay(failed.message, work, "marker")).send();
      const { fields, properties } = await rabbit.next(work);
      expect(properties.headers).toMatchObject({ ...CELERY, retries: 0 });
      rabbit.channel.publish(fields.exchange, fields.routingKey, BODY);
      expect((await rabbit.next(work)).fields.routingKey).toBe(key);
      const expired = stored({ ...CELERY, expires: "2020-01-01T00:00:00+00:00" });
      await expect(queue.planReplay(expired, work, "marker")).rejects.toThrow("would discard");
      await rabbit.channel.deleteQueue(work);
      await eventually(
        "the exchange to be deleted",
        async () => !(await rabbit.exists("exchange", fields.exchange)),
      );
    });

    it("reports the number of the dead-letter queue's consumers", async (context) => {
      const { rabbit, dlq, source } = await service(context);
      await rabbit.consume(dlq, () => undefined);
      context.expect(await source().inspect()).toEqual({ messages: 0, consumers: 1 });
    });

    it.for(["topic", "fanout", "headers", "direct"])(
      "in copy mode imports only new failures from a %s exchange, and leaves the originals in the dead-letter queue",
      async (type, context) => {
        const { expect } = context;
        const { rabbit, key, dlx, work, dlq, copyQueue, source, fail, take } = await service(
          context,
          type,
        );
        if (type !== "fanout")
          await expect(source({ copy: { exchange: dlx } }).inspect()).rejects.toThrow(
            new RegExp(`^copy.routingKeys .* ${type} exchange`),
          );
        const routingKeys = ["direct", "topic"].includes(type) ? [key] : undefined;
        const queue = source({
          copy: { exchange: dlx, routingKeys, catchAll: type === "headers" },
        });
        await fail({ messageId: "old" });
        await eventually("the old failure", async () => (await rabbit.depth(dlq)) === 1);
        expect(await queue.inspect()).toEqual({ messages: 0, originals: 1, consumers: 0 });
        expect(await queue.checkPermissions?.([work])).toEqual([]);
        expect(await rabbit.exists("queue", copyQueue)).toBe(false);
        await (await queue.open()).close();
        await fail({ messageId: "new" });
        const { message, messageId } = await take(queue);
        expect(messageId).toBe("new");
        expect([queue.leavesMessages, queue.planPutBack]).toEqual([true, undefined]);
        const { warnings } = await queue.planReplay(message, work, "marker");
        expect(warnings).toEqual([expect.stringContaining(`the original stays in queue '${dlq}'`)]);
        await eventually("both originals", async () => (await rabbit.depth(dlq)) === 2);
        expect((await rabbit.next(dlq)).fields.redelivered).toBe(false);
      },
    );
  });

describe.skipIf(await isRabbitMissing())("the account of a RabbitMQ dead-letter source", () => {
  /** The configure, write and read permission patterns of each account. */
  const ACCOUNTS = {
    reader: ["^$", "^$", "dlq$"],
    writer: ["^$", "^amq.default$", "^$"],
    former: ["^$", "^amq.default$", "dlq$"],
    minimal: ["^$", "^amq.default$|work$", "dlq$"],
    documented: ["^sagascope[.]", "^sagascope[.]|^amq.default$|work$|dlq$", "^sagascope[.]|dlq$"],
  };
  let server: OwnRabbit;
  const urlOf = (user: string): string => `amqp://${user}:guest@127.0.0.1:${server.port}`;
  beforeAll(async () => {
    server = await startOwnRabbit();
    const calls = Object.entries(ACCOUNTS).flatMap(([user, patterns]) => [
      `rabbit_auth_backend_internal:add_user(<<"${user}">>, <<"guest">>, <<"test">>)`,
      `rabbit_auth_backend_internal:set_permissions(<<"${user}">>, <<"/">>, <<"${patterns.join('">>, <<"')}">>, <<"test">>)`,
    ]);
    await server.control("eval", `${calls.join(", ")}.`);
  });
  afterAll(() => server?.stop());

  it("has its permissions checked without any message being delivered", async (context) => {
    const { expect } = context;
    const { rabbit, dlx, work, dlq, source, fail } = await service(
      context,
      "topic",
      urlOf("guest"),
    );
    await fail();
    const check = (user: string, copy?: CopySetting) =>
      source({ url: urlOf(user), copy }).checkPermissions?.([work]);
    const containing = (...texts: string[]) => texts.map((text) => expect.stringContaining(text));
    expect(await check("documented")).toEqual([]);
    expect(await check("reader")).toEqual(
      containing("cannot be checked", "may not put messages back", `may not replay to '${work}'`),
    );
    expect(await check("former")).toEqual(containing("routing key", "routing key"));
    expect(await check("writer")).toContainEqual(expect.stringContaining("may not import"));
    expect(await check("documented", { exchange: dlx })).toEqual(
      containing("may not import copies"),
    );
    await expect(
      source({ url: urlOf("former"), copy: { exchange: dlx } }).inspect(),
    ).rejects.toThrow("copy.routingKeys is required");
    expect(await rabbit.depth(work)).toBe(0);
    expect((await rabbit.next(dlq)).fields.redelivered).toBe(false);
  });

  /**
   * Apply the rule of RabbitMQ 4.2.7 on a server of any version: a passive declaration needs some permission on the
   * queue. Without one, an active declaration is sent instead, which the server denies by closing the channel.
   */
  function restrictLookUps(
    context: TestContext,
    channel: Channel,
    patterns: readonly string[],
  ): void {
    const channels: Channel = Object.getPrototypeOf(Object.getPrototypeOf(channel));
    const { checkQueue } = channels;
    const spy = vi.spyOn(channels, "checkQueue").mockImplementation(function (this: Channel, name) {
      const isAllowed = patterns.some((pattern) => new RegExp(pattern).test(name));
      return isAllowed ? checkQueue.call(this, name) : this.assertQueue(name);
    });
    context.onTestFinished(() => spy.mockRestore());
  }

  it.for(["documented", "minimal"] as const)(
    "imports, replays and puts back with the %s permissions when looking up a queue needs one",
    async (user, context) => {
      const { rabbit, key, work, dlq, source, fail, take } = await service(
        context,
        "topic",
        urlOf("guest"),
      );
      restrictLookUps(context, rabbit.channel, ACCOUNTS[user]);
      const queue = source({ url: urlOf(user) });
      await fail();
      const { message } = await take(queue);
      const { send, warnings, risk } = await queue.planReplay(message, work, "marker");
      await send();
      context
        .expect([(await rabbit.next(work)).fields.routingKey, ...warnings, ...(risk ? [risk] : [])])
        .toEqual(
          user === "documented" ? [key] : [work, context.expect.stringContaining("is replaced")],
        );
      await (await queue.planPutBack?.(message, "marker"))?.send();
      context.expect((await rabbit.next(dlq)).content).toEqual(BODY);
    },
  );

  it("is told which permission it needs if it may not look up a replay's queue", async (context) => {
    const { expect } = context;
    const { rabbit, work, source, fail, take } = await service(context, "topic", urlOf("guest"));
    restrictLookUps(context, rabbit.channel, ACCOUNTS.former);
    const queue = source({ url: urlOf("former") });
    await fail();
    const { message } = await take(queue);
    const needs = `needs any permission on '${work}'`;
    expect(await queue.checkPermissions?.([work])).toContainEqual(
      expect.stringContaining(`may not replay to '${work}': it ${needs}`),
    );
    await expect(queue.planReplay(message, work, "marker")).rejects.toThrow(needs);
  });

  it("can replay with limited permissions, with a warning if they do not allow the routing key to be preserved", async (context) => {
    const { expect } = context;
    const { rabbit, key, work, source, fail, take } = await service(
      context,
      "topic",
      urlOf("guest"),
    );
    await fail();
    const { message } = await take(source({ url: urlOf("reader") }));
    const plan = (user: string) => source({ url: urlOf(user) }).planReplay(message, work, "marker");
    const replay = async (user: string) => {
      const { send, warnings, risk } = await plan(user);
      await send();
      const { fields, properties } = await rabbit.next(work);
      expect(properties.headers).toEqual({ "sagascope-replay": "marker" });
      return [fields.routingKey, ...warnings, ...(risk ? [risk] : [])];
    };
    await expect(plan("reader")).rejects.toThrow("needs write on 'amq.default'");
    expect(await replay("documented")).toEqual([key]);
    expect(await replay("former")).toEqual([key, expect.stringContaining("kept by BCC")]);
    const pending = await plan("former");
    await rabbit.channel.deleteQueue(work);
    await expect(pending.send()).rejects.toThrow("does not exist");
    await rabbit.queue("work");
    const namesake = await rabbit.queue("placed");
    expect(await replay("former")).toEqual([work, expect.stringContaining("is replaced")]);
    expect(await rabbit.depth(namesake)).toBe(0);
  });
});
