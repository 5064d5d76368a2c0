import { createHash } from "node:crypto";
import { afterAll, beforeAll, describe, it } from "vitest";
import type { DeadLetterAdapter } from "../../brokers/dead-letter-queue.ts";
import { BrokerRefusedError, BrokerUnavailableError } from "../../brokers/errors.ts";
import { rabbitMqDeadLetters } from "../../brokers/rabbitmq/rabbitmq-dead-letters.ts";
import { createSignalReader } from "../../stores/postgres/alerts/read-signals.ts";
import { unsealLetter } from "../../stores/postgres/dead-letters/unseal-letter.ts";
import { freezeSelection } from "../../stores/postgres/replay-jobs/freeze-selection.ts";
import { startReplayJob } from "../../stores/postgres/replay-jobs/start-job.ts";
import { uniqueName } from "../../testing/fixtures/failing-services/bodies.ts";
import { failingServices } from "../../testing/fixtures/failing-services/failing-services.ts";
import { closing, opsProject } from "../../testing/fixtures/failing-services/ops-project.ts";
import { startOutboxService } from "../../testing/fixtures/failing-services/outbox-service.ts";
import { startRabbitService } from "../../testing/fixtures/failing-services/rabbitmq-service.ts";
import { startSqsService } from "../../testing/fixtures/failing-services/sqs-service.ts";
import { isServerMissing, TEST_RABBITMQ_URL } from "../../testing/fixtures/network/test-servers.ts";
import { replayJobEnd } from "../../testing/fixtures/operations/replay-job-end.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { eventually, TEST_SEAL_KEYS } from "../../testing/fixtures/postgres/test-engine.ts";

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

const sha256 = (bytes: Buffer) => createHash("sha256").update(bytes).digest("hex");

// The services are tested one at a time, because each engine opens its own connection pools.
for (const [name, isMissing, start] of await failingServices(() => database)) {
  it.skipIf(isMissing)(
    `${name}: failed messages become masked, replayable dead letters, and a second failure updates the same dead letter`,
    async (context) => {
      const { expect } = context;
      const service = await closing(context, start());
      const ops = opsProject(database, context);
      const [body] = service.bodies;
      // On NATS, the second of these messages fails with a different cause.
      for (const one of [body, Buffer.from("{}"), Buffer.from('{"orderId":7}')]) {
        await service.publish(one);
        await service.consume("fail");
      }
      await ops.start({
        adapter: service.adapter,
        subjectFrom: "/orderId",
        subjectPrefix: "order-",
      });
      const letters = await ops.letters(3);
      const [letter, other] = ["order-42", "order-7"].map((subject) =>
        letters.find((row) => row.subject === subject),
      );
      expect(letter).toMatchObject({ source: "external", fingerprint: other.fingerprint });
      expect(letter.envelope.body).toMatchObject({ orderId: 42, password: "***" });
      expect(JSON.stringify(letters)).not.toContain("hunter22");

      const dry = await ops.act(letter.id, true);
      expect(dry).toMatchObject({
        outcome: "processed",
        delivery: { destination: expect.stringContaining(service.origin), sha256: sha256(body) },
      });
      expect(JSON.stringify(dry)).not.toContain("hunter22");
      expect(dry.warnings.some((text) => text.includes("gets it again"))).toBe(
        name === "NATS" || name === "Kafka",
      );

      expect((await ops.act(letter.id)).outcome).toBe("processed");
      expect(await service.consume("fail")).toEqual({ body, tenant: "acme" });
      expect(await ops.letters(3, 4)).toContainEqual(
        expect.objectContaining({ id: letter.id, occurrences: 2, resolved_at: null }),
      );
      expect((await ops.act(letter.id)).outcome).toBe("processed");
      expect(await service.consume("succeed")).toEqual({ body, tenant: "acme" });
      expect((await ops.act(letter.id)).refusals).toContainEqual(
        expect.stringContaining("is resolved"),
      );
    },
  );
}

it("a send whose confirmation is lost has an unknown outcome, and dry runs warn until a send is confirmed", async (context) => {
  const { expect } = context;
  const service = await closing(context, startOutboxService(database, "uuid", true));
  const tooLarge = new BrokerRefusedError("test", "too large");
  const errors = [tooLarge, new BrokerUnavailableError("test", "no answer in time"), tooLarge];
  const adapter: DeadLetterAdapter = (consumer) => {
    const queue = service.adapter(consumer);
    return {
      ...queue,
      async planReplay(...request) {
        const planned = await queue.planReplay(...request);
        const send = () => (errors.length > 0 ? Promise.reject(errors.shift()) : planned.send());
        return { ...planned, send };
      },
    };
  };
  await service.publish(service.bodies[0]);
  await service.consume("fail");
  const ops = opsProject(database, context);
  await ops.start({ adapter });
  const [{ id }] = await ops.letters(1);
  for (const [outcome, warns] of [
    ["refused", false],
    ["unknown", true],
    ["refused", true],
    ["processed", false],
  ]) {
    expect((await ops.act(id)).outcome).toBe(outcome);
    const { warnings } = await ops.act(id, true);
    expect(warnings.join().includes("may have arrived")).toBe(warns);
  }
});

const isRabbitMissing = await isServerMissing(TEST_RABBITMQ_URL);

it.for([
  ["SQS", startSqsService],
  ["an outbox", () => startOutboxService(database, "uuid", true)],
  ...(isRabbitMissing ? [] : [["RabbitMQ", startRabbitService] as const]),
] as const)(
  "%s: a paused source can put a message back on its dead-letter queue, and the next import reopens the dead letter",
  async ([, start], context) => {
    const { expect } = context;
    const service = await closing(context, start());
    const { adapter } = service;
    const ops = opsProject(database, context);
    await service.publish(service.bodies[0]);
    await service.consume("fail");
    const importing = await ops.start({ adapter });
    const [{ id }] = await ops.letters(1);
    expect((await ops.act(id, false, "put-back")).refusals[0]).toContain("paused: true");
    await importing.stop();

    const paused = await ops.start({ adapter, paused: true });
    expect((await ops.act(id, false, "put-back")).outcome).toBe("processed");
    expect(await ops.rows()).toMatchObject([{ resolution: "put back" }]);
    const audit = await database.pool.query(
      "SELECT outcome FROM sagascope.audit WHERE action = 'put-back' AND target = $1 ORDER BY seq",
      [`dead letter ${id}`],
    );
    expect(audit.rows.map(({ outcome }) => outcome).join()).toBe(
      "requested,refused,requested,processed",
    );
    await paused.stop();

    await ops.start({ adapter });
    expect(await ops.letters(1, 2)).toMatchObject([{ id, resolved_at: null }]);
  },
);

describe.skipIf(isRabbitMissing)("a dead-letter source on RabbitMQ", () => {
  it("refuses to start without a seal key or without the queue, and consumes nothing", async (context) => {
    const { channel, dlq } = await closing(context, startRabbitService());
    const ops = opsProject(database, context);
    const url = TEST_RABBITMQ_URL;
    channel.sendToQueue(dlq, Buffer.from("x"));
    await channel.waitForConfirms();
    await context
      .expect(ops.start({ url, queue: dlq }, { keys: undefined }))
      .rejects.toThrow("SAGASCOPE_SEAL_KEYS must be set");
    await context
      .expect(ops.start({ url, queue: `${dlq}-none` }))
      .rejects.toThrow(
        `dead-letter source 'billing': rabbitmq: queue '${dlq}-none' does not exist`,
      );
    context.expect((await channel.checkQueue(dlq)).messageCount).toBe(1);
  });

  it("refuses to replay into the source's own dead-letter queue", async (context) => {
    const { expect } = context;
    const { channel, dlq, adapter } = await closing(context, startRabbitService());
    const ops = opsProject(database, context);
    const loop = `'${dlq}' is the dead-letter queue of source 'billing'`;
    await expect(ops.start({ adapter, replayTo: dlq })).rejects.toThrow(`replayTo ${loop}`);
    channel.sendToQueue(dlq, Buffer.from("x"), { headers: { "NServiceBus.FailedQ": dlq } });
    await ops.start({ adapter });
    const [letter] = await ops.letters(1);
    expect((await ops.act(letter.id)).refusals).toEqual([expect.stringContaining(loop)]);
  });

  it("raises a new-letter alert signal after an import, and a no-worker signal after its worker stops", async (context) => {
    const { expect } = context;
    const service = await closing(context, startRabbitService());
    const ops = opsProject(database, context);
    const name = uniqueName();
    const signals = async () =>
      (await createSignalReader(ops.sql)()).filter(({ subject }) =>
        [name, ops.project].includes(subject),
      );
    await service.publish(service.bodies[0]);
    await service.consume("fail");
    const engine = await ops.start({ name, adapter: service.adapter });
    await ops.letters(1);
    expect(await signals()).toEqual([
      { signal: "new-letter", subject: name, value: 1, owners: [ops.project] },
    ]);
    await engine.stop();
    expect(await signals()).toContainEqual({
      signal: "no-worker",
      subject: ops.project,
      value: 1,
      owners: [],
    });
  });

  it("replays messages without a subject concurrently in a bulk replay", async (context) => {
    const service = await closing(context, startRabbitService());
    const ops = opsProject(database, context);
    const headers = { "NServiceBus.FailedQ": service.origin };
    for (const body of ["a", "b", "c"])
      service.channel.sendToQueue(service.dlq, Buffer.from(body), { headers });
    let planned = 0;
    const adapter: DeadLetterAdapter = (consumer) => {
      const queue = service.adapter(consumer);
      return {
        ...queue,
        async planReplay(...args) {
          planned += 1;
          await eventually("all three in flight", async () => planned === 3);
          return queue.planReplay(...args);
        },
      };
    };
    await ops.start({ adapter });
    await ops.letters(3);
    const { project, sql } = ops;
    const { id, hash } = await freezeSelection(sql, { project, filter: {}, actor: "test" });
    const real = { dryRun: false, actor: "test", reason: "fixed" };
    const job = await startReplayJob(sql, { selectionId: id, hash, ...real });
    context.expect(await replayJobEnd(sql, job)).toMatchObject({ state: "done", succeeded: 3 });
    context.expect((await service.channel.checkQueue(service.origin)).messageCount).toBe(3);
  });

  it("replays a message with its original header types and properties, and only to the queue where it failed", async (context) => {
    const { expect } = context;
    const service = await closing(context, startRabbitService());
    const { channel, origin, dlq } = service;
    const bystander = await service.declare("bystander");
    const typed = {
      ticks: { "!": "int64", value: 638_712_864_000_000_001n },
      small: { "!": "int32", value: 1 },
      ratio: { "!": "double", value: 2 },
      zeros: ["float", "double"].map((type) => ({ "!": type, value: -0 })),
      at: { "!": "timestamp", value: 1_700_000_000n },
      bytes: Buffer.from([0, 255]),
      nested: { list: [true, null, "a\0b"] },
    };
    const properties = { contentType: "application/xml", correlationId: "c-1", priority: 3 };
    const body = Buffer.from("<a>secret</a>");
    channel.sendToQueue(origin, body, { ...properties, headers: typed, CC: bystander });
    await service.consume("fail");
    const ops = opsProject(database, context);
    const engine = await ops.start({ url: TEST_RABBITMQ_URL, queue: dlq });
    const [letter] = await ops.letters(1);
    expect(letter).toMatchObject({ correlation_id: "c-1", envelope: { body: "***" } });
    expect(
      await unsealLetter(ops.sql, TEST_SEAL_KEYS, { id: letter.id, actor: "test", reason: "look" }),
    ).toEqual([{ path: "/body", value: "<a>secret</a>" }]);
    const { delivery } = await ops.act(letter.id);
    expect(delivery).toMatchObject({
      consumers: 0,
      removedHeaders: expect.arrayContaining(["x-death"]),
    });
    await engine.stop();

    // Read the message with the adapter's reader, because amqplib would round the 64-bit header values.
    const queue = rabbitMqDeadLetters({ url: TEST_RABBITMQ_URL, queue: origin })("test");
    context.onTestFinished(() => queue.close());
    const reader = await queue.open();
    const { message } = await eventually(
      "the replay",
      async () => (await reader.read(context.signal))[0],
    );
    expect(message).toMatchObject({ body, properties });
    expect(Object.fromEntries(message.rawHeaders)).toEqual({
      ...typed,
      "sagascope-replay": expect.any(String),
    });
    expect((await channel.checkQueue(bystander)).messageCount).toBe(1);
  });

  it("refuses to replay to a forbidden, missing or unknown destination, and a bulk replay continues past those dead letters", async (context) => {
    const { expect } = context;
    const service = await closing(context, startRabbitService());
    const { channel, origin, dlq, adapter } = service;
    const forbidden = await service.declare("forbidden");
    for (const queue of [forbidden, `${origin}-gone`, undefined, origin, origin])
      channel.sendToQueue(dlq, Buffer.from("same"), { headers: { "NServiceBus.FailedQ": queue } });
    const ops = opsProject(database, context);
    await ops.start({ adapter, allowedDestinations: [origin, `${origin}-*`] });
    const letters = await ops.letters(5);
    const reports = await Promise.all(letters.map(({ id }) => ops.act(id, true)));
    expect(reports.map(({ refusals }) => refusals.join())).toEqual([
      expect.stringContaining("not in the allowedDestinations"),
      expect.stringContaining("does not exist"),
      expect.stringContaining("set 'replayFallback'"),
      "",
      "",
    ]);
    const { project, sql } = ops;
    const { id, hash } = await freezeSelection(sql, { project, filter: {}, actor: "test" });
    const pace = { dryRun: false, canary: 0, pauseShare: 1 };
    await startReplayJob(sql, { selectionId: id, hash, actor: "test", reason: "fixed", ...pace });
    await service.consume("succeed");
    await service.consume("succeed");
    expect((await channel.checkQueue(forbidden)).messageCount).toBe(0);
  });

  it("ignores a redelivery from the broker, but keeps the dead letter open if the replayed message fails again before the replay is recorded", async (context) => {
    const { expect } = context;
    const service = await closing(context, startRabbitService());
    const ops = opsProject(database, context);
    let acks = 0;
    const adapter: DeadLetterAdapter = (consumer) => {
      const queue = service.adapter(consumer);
      return {
        ...queue,
        async open() {
          const reader = await queue.open();
          return {
            ...reader,
            ack: () => (++acks === 1 ? Promise.reject(new Error("lost")) : reader.ack()),
          };
        },
        async planReplay(...args) {
          const plan = await queue.planReplay(...args);
          const send = async () => {
            await plan.send();
            await service.consume("fail");
            await ops.letters(1, 2);
          };
          return { ...plan, send };
        },
      };
    };
    await service.publish(service.bodies[0]);
    await service.consume("fail");
    await ops.start({ adapter });
    await eventually("the redelivery", async () => acks === 2);
    const [letter] = await ops.letters(1);
    expect((await ops.act(letter.id)).outcome).toBe("processed");
    expect(await ops.rows()).toMatchObject([{ occurrences: 2, resolved_at: null }]);
  });
});
