import { setTimeout as delay } from "node:timers/promises";
import { promisify } from "node:util";
import { type ChannelModel, type ConfirmChannel, connect, type Message } from "amqplib";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { checkReceivers } from "../../../apps/worker/src/services/doctor/check-receivers.ts";
import type { Broker } from "../../../packages/core/src/brokers/broker.ts";
import type { BrokerAddress } from "../../../packages/core/src/brokers/broker-address.ts";
import {
  type MonitoredBroker,
  OPEN_MONITOR,
} from "../../../packages/core/src/brokers/broker-monitor.ts";
import { openGroupOffsets } from "../../../packages/core/src/brokers/kafka/group-offsets.ts";
import { kafkaBroker } from "../../../packages/core/src/brokers/kafka/kafka-broker.ts";
import { rabbitMqBroker } from "../../../packages/core/src/brokers/rabbitmq/rabbitmq-broker.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { ReceiverDefinition } from "../../../packages/core/src/projects/project.ts";
import {
  stuckSinceOf,
  whereIsMessage,
} from "../../../packages/core/src/receivers/receiver-state.ts";
import {
  newAddressText,
  receiverClause,
} from "../../../packages/core/src/receivers/receiver-text.ts";
import { startReceiverWatch } from "../../../packages/core/src/runtime/upkeep/receiver-watch.ts";
import { listNewAddresses } from "../../../packages/core/src/stores/postgres/projects/broker-surveys.ts";
import { readReceiverStates } from "../../../packages/core/src/stores/postgres/projects/receiver-readings.ts";
import { postgresReceiverStore } from "../../../packages/core/src/stores/postgres/projects/receiver-store.ts";
import { registerProject } from "../../../packages/core/src/stores/postgres/projects/register-project.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import {
  isKafkaMissing,
  KAFKA_SKIP,
  loadTestKafka,
} from "../../../packages/core/src/testing/fixtures/brokers/kafka-installation.ts";
import {
  isRabbitMissing,
  type OwnRabbit,
  startOwnRabbit,
} from "../../../packages/core/src/testing/fixtures/brokers/own-rabbitmq.ts";
import {
  sharedKafka,
  type TestKafka,
} from "../../../packages/core/src/testing/fixtures/brokers/test-kafka.ts";
import { eventually } from "../../../packages/core/src/testing/fixtures/eventually.ts";
import { freePort } from "../../../packages/core/src/testing/fixtures/network/free-port.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { skipReason } from "../../../packages/core/src/testing/fixtures/skip-reason.ts";

const WAIT = { timeout: 60_000, interval: 100 };
const LONG = { timeout: 300_000 };

let database: TestDatabase;
let projects = 0;
const cleanups: (() => Promise<unknown>)[] = [];
beforeAll(async () => {
  database = await createTestDatabase();
});
afterEach(async () => {
  for (const cleanup of cleanups.splice(0)) await cleanup();
}, 60_000);
afterAll(() => database.drop());

/** Two workers that watch a new project's receivers. */
async function watch(
  broker: Broker,
  froms: readonly BrokerAddress[],
  receivers: readonly Pick<ReceiverDefinition, "name" | "queue" | "group">[],
) {
  projects += 1;
  const project = defineProject({
    name: `shop${projects}`,
    intakes: froms.map((from) => ({ broker, from, topic: `bus${projects}` })),
    observers: [{ name: "shop", topic: `bus${projects}` }],
    receivers: receivers.map((one) => ({ ...one, topic: `bus${projects}`, types: ["paid"] })),
  });
  const sql = fromPgPool(database.pool);
  await registerProject(sql, project);
  const options = {
    project,
    store: postgresReceiverStore(sql),
    logger: silentLogger,
    intervalMs: 250,
  };
  cleanups.push(startReceiverWatch(options).stop, startReceiverWatch(options).stop);
  const isOwn = (one: { readonly project: string }) => one.project === project.name;
  const stateOf = async (name: string) =>
    (await readReceiverStates(sql)).filter(isOwn).find((one) => one.name === name) ??
    expect.unreachable();
  const doctor = async () =>
    (await checkReceivers(project, database.url)).map(
      ({ state, what, found }) => `${state} ${what}: ${found}`,
    );
  return {
    project,
    doctor,
    stateOf,
    says: (name: string, clause: string) =>
      expect.poll(async () => receiverClause(await stateOf(name)), WAIT).toBe(clause),
    finds: (name: string, storedAtMs: number, place: string) =>
      expect.poll(async () => whereIsMessage(await stateOf(name), storedAtMs), WAIT).toBe(place),
    surveyed: () => expect.poll(async () => (await doctor()).at(-1), WAIT).toMatch(/^ok .*: none$/),
    notices: (...texts: readonly string[]) =>
      expect
        .poll(
          async () => (await listNewAddresses(sql)).filter(isOwn).map(newAddressText).sort(),
          WAIT,
        )
        .toEqual(texts),
  };
}

const hasNoRabbit = await isRabbitMissing();

describe.skipIf(hasNoRabbit)(
  `receivers on RabbitMQ${skipReason(hasNoRabbit, "RabbitMQ")}`,
  LONG,
  () => {
    let rabbit: OwnRabbit;
    let management: string;
    let connection: ChannelModel;
    let channel: ConfirmChannel;
    const from = [{ exchange: "shop", routingKeys: ["paid.*"] }];
    const brokerOf = (login = "guest:guest", api: string | false = management) =>
      rabbitMqBroker({ url: `amqp://${login}@127.0.0.1:${rabbit.port}`, management: api });
    const put = (route: string, body: object) =>
      fetch(`${management}/api/${route}`, {
        method: "PUT",
        headers: {
          authorization: `Basic ${btoa("guest:guest")}`,
          "content-type": "application/json",
        },
        body: JSON.stringify(body),
      }).then(
        ({ ok }) => ok,
        () => false,
      );
    const declare = async (queue: string, own: object = {}, key = "paid.*") => {
      await channel.assertQueue(queue, { arguments: own });
      await channel.bindQueue(queue, "shop", key);
    };
    const send = async (queue: string, count: number) => {
      for (let no = 0; no < count; no += 1) channel.sendToQueue(queue, Buffer.from("{}"));
      await channel.waitForConfirms();
      return Date.now();
    };
    /** A consumer that acknowledges nothing by itself. */
    const consume = async (queue: string) => {
      const own = await connection.createChannel();
      await own.consume(queue, () => undefined);
      return own;
    };

    beforeAll(async () => {
      const port = await freePort();
      management = `http://127.0.0.1:${port}`;
      const settings = [
        "management.tcp.ip = 127.0.0.1",
        `management.tcp.port = ${port}`,
        "collect_statistics_interval = 500",
      ];
      rabbit = await startOwnRabbit(undefined, settings, ["rabbitmq_management"]);
      await eventually(
        "the management API",
        () => put("users/limited", { password: "secret", tags: "" }),
        240_000,
      );
      const own = "^sagascope\\.";
      await put("permissions/%2F/limited", { configure: own, write: own, read: `${own}|^shop$` });
      connection = await connect(`amqp://127.0.0.1:${rabbit.port}`);
      channel = await connection.createConfirmChannel();
      await channel.assertExchange("shop", "topic");
    }, 300_000);
    afterAll(async () => {
      await connection.close();
      await rabbit.stop();
    }, 60_000);

    it.each(["classic", "quorum"])(
      "follows a %s queue, whose name 0.10's init has changed, until it is deleted",
      async (type) => {
        const [queue, name] = [`stock:${type}`, `stock-${type}`];
        await declare(queue, { "x-queue-type": type });
        const { says, finds, doctor } = await watch(brokerOf(), from, [{ name }]);
        const hung = await consume(queue);
        await says(name, "has 1 consumer and no backlog");
        await send(queue, 3);
        await says(name, "has 1 consumer and a backlog of 3 messages");
        const atMs = Date.now();
        await hung.close();
        await says(name, "has no consumer");
        await finds(name, atMs, "waiting");
        expect(await channel.checkQueue(queue)).toMatchObject({
          messageCount: 3,
          consumerCount: 0,
        });
        await channel.deleteQueue(queue);
        await says(name, "is not a queue at the broker");
        expect(await doctor()).toContain(
          `warning receiver '${name}': names ${name}, which is not a queue at the broker`,
        );
      },
    );

    it("counts a service that polls as a consumer, and a crashing one as no progress", async () => {
      await Promise.all([declare("polled"), declare("crashing")]);
      await send("crashing", 3);
      const { says, stateOf } = await watch(brokerOf(), from, [
        { name: "polled" },
        { name: "crashing" },
      ]);
      await says("polled", "has no consumer");
      await channel.get("polled");
      await says("polled", "is polled, and has no backlog");

      await expect
        .poll(async () => (await stateOf("crashing")).reading?.stuckMs, WAIT)
        .toBeGreaterThan(2_000);
      const sinceMs = stuckSinceOf(await stateOf("crashing")) ?? expect.unreachable();
      const crashing = await consume("crashing");
      await expect
        .poll(async () => (await stateOf("crashing")).reading?.hasConsumers, WAIT)
        .toBe(true);
      expect(stuckSinceOf(await stateOf("crashing"))).toBe(sinceMs);
      await crashing.close();
      const working = await consume("crashing");
      await expect
        .poll(async () => (await channel.checkQueue("crashing")).messageCount, WAIT)
        .toBe(0);
      working.ack({ fields: { deliveryTag: 1 } } as Message);
      await expect.poll(async () => stuckSinceOf(await stateOf("crashing")), WAIT).toBeUndefined();
    });

    it("does not call a queue missing whose process has stopped", async () => {
      await declare("halted");
      const { says, stateOf } = await watch(brokerOf(), from, [{ name: "halted" }]);
      await says("halted", "has no consumer");
      // Stop the queue, as a shutdown of its node would.
      const queue = 'rabbit_misc:r(<<"/">>, queue, <<"halted">>)';
      await rabbit.control(
        "eval",
        `{ok, Q} = rabbit_amqqueue:lookup(${queue}), gen_server:stop(amqqueue:get_pid(Q), shutdown, infinity).`,
      );
      const monitor = (brokerOf() as MonitoredBroker)[OPEN_MONITOR]?.("") ?? expect.unreachable();
      cleanups.push(() => monitor.close());
      await expect(monitor.count("halted", from)).rejects.toThrow("queue 'halted' is not running");
      expect((await stateOf("halted")).unread?.reason).not.toBe("missing");
    });

    it("does not call an unacknowledged message consumed without the management API", async () => {
      await declare("held");
      const { finds, doctor } = await watch(brokerOf(undefined, false), from, [
        { name: "stock", queue: "held" },
      ]);
      const hung = await consume("held");
      const atMs = await send("held", 1);
      await finds("stock", atMs, "delivered");
      await hung.close();
      await finds("stock", atMs, "unknown");
      expect((await doctor()).filter((line) => !line.startsWith("ok"))).toEqual([]);
    });

    it("reads what a restricted account may, and says what it may not", async () => {
      await declare("foreign");
      const { says, doctor } = await watch(brokerOf("limited:secret"), from, [{ name: "foreign" }]);
      // From 4.2.6 on, a passive declaration needs a permission.
      const probe = await connect(`amqp://limited:secret@127.0.0.1:${rabbit.port}`);
      const asking = (await probe.createChannel()).on("error", () => undefined);
      const isAllowed = await asking.checkQueue("foreign").then(
        () => true,
        () => false,
      );
      await probe.close();
      await says(
        "foreign",
        isAllowed ? "has no consumer" : "cannot be read with the worker's account",
      );
      expect(await doctor()).toEqual([
        expect.stringMatching(
          isAllowed ? /^ok receivers/ : /^warning receiver 'foreign'.*account$/,
        ),
        expect.stringMatching(/^warning .*refuses the account, which needs the tag 'management'$/),
      ]);
    });

    it("lets an unused queue expire, and takes no stream's messages for a backlog", async () => {
      await declare("log", { "x-queue-type": "stream" });
      await declare("brief", { "x-expires": 5_000 });
      const { says } = await watch(brokerOf(), from, [{ name: "brief" }, { name: "log" }]);
      await says("log", "has no backlog that Sagascope can read");
      await says("brief", "is not a queue at the broker");
    });

    it("notices a new key and a new queue, but nothing that is temporary or was there before", async () => {
      await declare("known");
      await declare("left-out", {}, "audit");
      const { surveyed, notices, doctor } = await watch(brokerOf(), from, [{ name: "known" }]);
      await surveyed();
      await channel.bindQueue(
        (await channel.assertQueue("tail", { exclusive: true })).queue,
        "shop",
        "#",
      );
      await declare("courier", {}, "picked.v2");
      await declare("mailer");
      await notices(
        "queue 'mailer'",
        "routing key 'picked.v2' of exchange 'shop' (queue 'courier')",
      );
      expect((await doctor()).join()).toMatch(/warning .*'picked.v2'.* is read by no intake/);
      await Promise.all(["courier", "mailer"].map((queue) => channel.deleteQueue(queue)));
      await notices();
    });
  },
);

describe.skipIf(isKafkaMissing())(`receivers on Kafka${KAFKA_SKIP}`, LONG, () => {
  let kafka: TestKafka;
  beforeAll(async () => {
    kafka = await sharedKafka();
  }, 300_000);

  const call = (client: object, method: string, ...args: readonly unknown[]) =>
    promisify(Reflect.get(client, method)).apply(client, args);
  const brokerOf = (url = kafka.url) =>
    kafkaBroker({ url, client: loadTestKafka(), scope: ["backlogs.*"] });
  const send = async (topic: string, count: number) => {
    await kafka.produce(
      topic,
      Array.from({ length: count }, (_, no) => ({ value: "{}", partition: no % 2 })),
    );
    return Date.now();
  };
  /** A service that consumes and commits everything, until the returned function is called. */
  async function serve(group: string, topic: string, onRebalance: () => void = () => undefined) {
    const consumer = new (loadTestKafka().KafkaConsumer)(
      { ...kafka.settings, "group.id": group, "auto.commit.interval.ms": 100, rebalance_cb: true },
      { "auto.offset.reset": "earliest" },
    );
    consumer.on("rebalance" as "event.error", onRebalance);
    await call(consumer, "connect", { allTopics: false, timeout: WAIT.timeout });
    consumer.setDefaultConsumeTimeout(50);
    consumer.subscribe([topic]);
    let isRunning = true;
    const running = (async () => {
      while (isRunning) await call(consumer, "consume", 100).catch(() => delay(50));
      await call(consumer, "disconnect");
    })();
    const stop = () => {
      isRunning = false;
      return running;
    };
    cleanups.push(stop);
    return stop;
  }

  it("follows a group's lag and members without causing a rebalance, and notices a new topic", async () => {
    const [topic, other] = ["backlogs.paid", "backlogs.other"];
    for (const name of [topic, other, "backlogs.left-out"]) await kafka.createTopic(name, 2);
    await send(other, 30);
    await send(topic, 1);
    const { says, finds, surveyed, notices } = await watch(
      brokerOf(),
      [{ topic }, { topic: other }],
      [{ name: "backlogs-stock" }],
    );
    await says("backlogs-stock", "is not a consumer group with offsets on the observed topics");
    let rebalances = 0;
    const stop = await serve("backlogs stock", topic, () => {
      rebalances += 1;
    });
    await says("backlogs-stock", "has a consumer and no backlog");
    await finds("backlogs-stock", Date.now() + 2_000, "consumed");
    expect(rebalances).toBe(1);

    await stop();
    await says("backlogs-stock", "has no consumer");
    await send(topic, 50);
    const atMs = Date.now() + 1_000;
    await finds("backlogs-stock", atMs, "waiting");
    await serve("backlogs stock", topic);
    await finds("backlogs-stock", atMs, "consumed");

    await surveyed();
    for (const name of ["backlogs.paid-retry-1000", "backlogs.paid.DLT", "backlogs.paid.v2"])
      await kafka.createTopic(name);
    await notices("topic 'backlogs.paid.v2'");
  });

  it("takes no transaction's marker for a message, nor a group without members for a stopped one", async () => {
    const [topic, group] = ["backlogs.transactional", "backlogs.assigned"];
    await kafka.createTopic(topic);
    const producer = new (loadTestKafka().Producer)({
      ...kafka.settings,
      "transactional.id": topic,
    });
    await call(producer, "connect", { allTopics: false, timeout: WAIT.timeout });
    cleanups.push(() => call(producer, "disconnect"));
    await call(producer, "initTransactions", WAIT.timeout);
    const sendOne = async () => {
      await call(producer, "beginTransaction");
      producer.produce(topic, 0, Buffer.from("{}"), null, null, undefined, []);
      await call(producer, "commitTransaction", WAIT.timeout);
    };
    await sendOne();
    const offsets = openGroupOffsets(loadTestKafka(), kafka.settings, {
      group,
      timeoutMs: WAIT.timeout,
    });
    await offsets.write([{ topic, partition: 0, offset: 1 }]).finally(offsets.close);

    const { says } = await watch(brokerOf(), [{ topic }], [{ name: "stock", group }]);
    await says("stock", "has no backlog");
    await sendOne();
    await sendOne();
    await says("stock", "has a backlog of 2 messages");
  });

  it("says that the account may not describe a group, and reads it once it may", async () => {
    const [topic, group] = ["backlogs.guarded", "backlogs.guarded-stock"];
    await kafka.createTopic(topic, 2);
    await kafka.allow("topic", topic, "read");
    await send(topic, 2);
    await serve(group, topic);
    const { says, doctor } = await watch(
      brokerOf(kafka.userUrl),
      [{ topic }],
      [{ name: "stock", group }],
    );
    await says("stock", "cannot be read with the worker's account");
    expect(await doctor()).toContain(
      `warning receiver 'stock': names ${group}, which cannot be read with the worker's account`,
    );
    await kafka.allow("group", group, "describe");
    await says("stock", "has a consumer and no backlog");
  });
});
