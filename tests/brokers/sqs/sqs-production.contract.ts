import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, it, type TestContext } from "vitest";
import { type SqsOptions, sqsBroker } from "../../../packages/core/src/brokers/sqs/sqs-broker.ts";
import { sqsDeadLetters } from "../../../packages/core/src/brokers/sqs/sqs-dead-letters.ts";
import { offerToRelay } from "../../../packages/core/src/dispatcher/relays/relay-runner.ts";
import { encodeEnvelope } from "../../../packages/core/src/envelope/encode-envelope.ts";
import { wasNotDelivered } from "../../../packages/core/src/operations/letters/unconfirmed-send.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { type IntakeDefinition, toBroker } from "../../../packages/core/src/projects/intake.ts";
import type { ProjectDefinition } from "../../../packages/core/src/projects/project.ts";
import { fromPgPool, publishEvents } from "../../../packages/core/src/stores/postgres/index.ts";
import { envelopeOf } from "../../../packages/core/src/testing/contracts/brokers/contract-bench.ts";
import {
  awsError,
  type SqsAnswer,
  type SqsCall,
  startSqsProxy,
} from "../../../packages/core/src/testing/fixtures/brokers/sqs-proxy.ts";
import { watchedInputs } from "../../../packages/core/src/testing/fixtures/brokers/watched-inputs.ts";
import { eventually } from "../../../packages/core/src/testing/fixtures/eventually.ts";
import { uniqueName } from "../../../packages/core/src/testing/fixtures/failing-services/bodies.ts";
import { opsProject } from "../../../packages/core/src/testing/fixtures/failing-services/ops-project.ts";
import { connectSqs } from "../../../packages/core/src/testing/fixtures/failing-services/sqs-service.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";

const ACCOUNT = "111122223333";
const THROTTLED = awsError(403, "RequestThrottled");
const EVENT = encodeEnvelope(envelopeOf("order-1", 1));
const attributesOf = (values: Readonly<Record<string, string>>) =>
  Object.fromEntries(
    Object.entries(values).map(([name, StringValue]) => [
      name,
      { DataType: "String", StringValue },
    ]),
  );

/** A test's queues, and clients that reach them through a proxy. */
async function benchOf(
  endpoint: string,
  { onTestFinished }: TestContext,
  decide?: Parameters<typeof startSqsProxy>[1],
) {
  const { sqs, close } = connectSqs(endpoint);
  const proxy = await startSqsProxy(endpoint, decide);
  onTestFinished(() => proxy.close().then(close));
  const settings = { client: proxy.client, timeoutMs: 60_000 };
  return {
    ...proxy,
    settings,
    broker(options?: SqsOptions) {
      const broker = sqsBroker({ ...settings, ...options });
      onTestFinished(() => broker.close({ drainMs: 0 }));
      return broker;
    },
    /** @param deadLetters - receives each message at its second receive */
    async create(name: string, deadLetters?: string) {
      const deadLetterTargetArn = `arn:aws:sqs:us-east-1:000000000000:${deadLetters}`;
      const isFifo = name.endsWith(".fifo");
      const Attributes = {
        ...(isFifo && { FifoQueue: "true" }),
        ...(deadLetters && {
          RedrivePolicy: JSON.stringify({ deadLetterTargetArn, maxReceiveCount: "1" }),
        }),
      };
      const { QueueUrl } = await sqs.createQueue({ QueueName: name, Attributes });
      const receive = async (VisibilityTimeout = 60) =>
        (
          await sqs.receiveMessage({
            QueueUrl,
            VisibilityTimeout,
            MaxNumberOfMessages: 10,
            MessageAttributeNames: ["All"],
          })
        ).Messages ?? [];
      return {
        name,
        receive,
        send: (MessageBody: string, attributes = {}) =>
          sqs.sendMessage({
            QueueUrl,
            MessageBody,
            MessageAttributes: attributesOf(attributes),
            ...(isFifo && { MessageGroupId: "order-1", MessageDeduplicationId: uniqueName() }),
          }),
        async depth() {
          const { Attributes: counts } = await sqs.getQueueAttributes({
            QueueUrl,
            AttributeNames: ["All"],
          });
          return (
            Number(counts?.ApproximateNumberOfMessages) +
            Number(counts?.ApproximateNumberOfMessagesNotVisible)
          );
        },
      };
    },
  };
}

/**
 * Deny what the policy on a page of the manual does not allow.
 *
 * @param queues - the test's queue for each queue that the policy names
 */
function policyOf(page: string, queues: Readonly<Record<string, string>>) {
  const text = readFileSync(new URL(`../../../docs/reference/${page}`, import.meta.url), "utf8");
  const { Statement } = JSON.parse(/```json\n(\{\s*"Version".*?)```/s.exec(text)?.[1] ?? "") as {
    readonly Statement: readonly {
      readonly Action: readonly string[];
      readonly Resource: string;
    }[];
  };
  const denied: string[] = [];
  const decide = ({ action, input }: SqsCall): SqsAnswer | undefined => {
    const queue = String(input.QueueName ?? input.QueueUrl)
      .split("/")
      .at(-1);
    const isAllowed = Statement.some(
      ({ Action, Resource }) =>
        Action.includes(`sqs:${action.replace(/Batch$/, "")}`) &&
        queues[Resource.split(":").at(-1) ?? ""] === queue,
    );
    if (isAllowed) return undefined;
    denied.push(`${action} ${queue}`);
    return awsError(403, "AccessDenied");
  };
  return { decide, denied };
}

/** What SQS adds to the contracts: its limits, throttling, redrive policies and IAM policies. */
export function sqsProductionCases(endpoint: () => string): void {
  describe.concurrent("in production", () => {
    let database: TestDatabase;
    beforeAll(async () => {
      database = await createTestDatabase();
    });
    afterAll(() => database?.drop());

    const run = async ({ onTestFinished }: TestContext, parts: Partial<ProjectDefinition>) => {
      const name = uniqueName();
      const project = defineProject({ name, topics: [{ name, onUnknown: "ignore" }], ...parts });
      const engine = await startTestEngine(database, project, { leaseMs: 30_000 });
      onTestFinished(() => engine.stop(0));
      return engine;
    };
    const runIntake = async (context: TestContext, intake: Omit<IntakeDefinition, "topic">) => {
      const topic = uniqueName();
      const topics = [{ name: topic, onUnknown: "ignore" as const }];
      const engine = await run(context, { topics, intakes: [{ ...intake, topic }] });
      const rows = async (table: string) =>
        (await database.pool.query(`SELECT * FROM sagascope.${table} WHERE topic = $1`, [topic]))
          .rows;
      return { engine, rows };
    };

    it.for([
      ["an empty header", { headers: { coupon: "" } }, "'coupon' is empty"],
      [
        "an eleventh attribute",
        { headers: Object.fromEntries([..."abcdefghij"].map((name) => [name, "1"])) },
        "11 attributes",
      ],
      ["a reserved name", { headers: { "AWS.x": "1" } }, "not a valid attribute name"],
      ["a control character", { body: "a\u0001" }, "a character that SQS does not allow"],
      ["a body above the queue's limit", { body: "x".repeat(1_100_000) }, "Invalid"],
    ] as const)(
      "attributes the rejection of %s to the message",
      async ([, encoded, why], context) => {
        const bench = await benchOf(endpoint(), context);
        const { name: queue } = await bench.create(uniqueName());
        const output = bench.broker({ maxBytes: 2_000_000 }).output?.({ queue });
        await context
          .expect(output?.publish(EVENT, () => ({ body: {}, ...encoded })))
          .rejects.toMatchObject({
            code: "BROKER_REFUSED",
            message: context.expect.stringContaining(why),
          });
      },
    );

    it.for(["topic", "queue"])(
      "keeps a relay's repeated send out of a FIFO %s, but not a replay",
      async (kind, context) => {
        let sends = 0;
        const bench = await benchOf(endpoint(), context, async ({ action, forward }) => {
          if (action !== "SendMessage" || ++sends > 2) return undefined;
          await forward();
          return awsError(500, "InternalFailure"); // for both of the SDK's attempts
        });
        const topic = uniqueName();
        const queue = await bench.create(`sagascope-${topic}.fifo`);
        const publish = toBroker(bench.broker(), kind === "topic" ? topic : { queue: queue.name });
        const relay = { name: "out", topic, publish, timeoutMs: 60_000 };
        await run(context, { topics: [topic], relays: [relay] });
        await publishEvents(fromPgPool(database.pool), {
          topic,
          envelopes: [envelopeOf("a", 1)],
          direction: "received",
        });
        const pending = "SELECT FROM sagascope.delivery WHERE topic = $1";
        await eventually(
          "the delivery",
          async () => sends > 2 && (await database.pool.query(pending, [topic])).rowCount === 0,
        );
        context.expect(await queue.depth()).toBe(1);
        const envelope = String(bench.requests("SendMessage")[0]?.MessageBody);
        for (const _ of [1, 2])
          await offerToRelay(relay, { topic, envelope, subject: "a", attempts: 0 });
        context.expect(await queue.depth()).toBe(3);
      },
    );

    it("sends the subject as the group of a standard queue only with fairQueues", async (context) => {
      const bench = await benchOf(endpoint(), context);
      const { name: queue } = await bench.create(uniqueName());
      for (const fairQueues of [false, true])
        await bench.broker({ fairQueues }).output?.({ queue }).publish(EVENT);
      const groups = bench.requests("SendMessage").map(({ MessageGroupId }) => MessageGroupId);
      context.expect(groups).toEqual([undefined, "order-1"]);
    });

    it("deletes in batches, and repeats a throttled request and a failed entry", async (context) => {
      const Failed = [{ Id: "0", Code: "InternalError", SenderFault: false }];
      const answers: SqsAnswer[] = [THROTTLED, THROTTLED, THROTTLED];
      const bench = await benchOf(endpoint(), context, async ({ action, forward }) => {
        if (action !== "DeleteMessageBatch") return undefined;
        if (answers.length > 0) return answers.shift();
        if (Failed.length === 0) return undefined;
        await forward();
        return [200, { Successful: [], Failed: Failed.splice(0) }];
      });
      const queue = await bench.create(`${uniqueName()}.fifo`);
      for (let n = 0; n < 10; n += 1) await queue.send(encodeEnvelope(envelopeOf("order-1", n)));
      const broker = bench.broker({ leaseMs: 600_000 });
      const { rows } = await runIntake(context, { broker, from: { queue: queue.name } });
      await eventually(
        "the repeats",
        async () => bench.requests("DeleteMessageBatch").length === 5,
      );
      const sizes = bench
        .requests("DeleteMessageBatch")
        .map(({ Entries }) => (Entries as unknown[]).length);
      context
        .expect([sizes, await queue.depth(), (await rows("event")).length])
        .toEqual([[10, 10, 10, 10, 1], 0, 10]);
    });

    it("stores a message that its last poll receives while the worker stops", async (context) => {
      let onPoll: (() => Promise<unknown>) | undefined;
      const bench = await benchOf(endpoint(), context, async ({ action }) => {
        if (action === "ReceiveMessage") await onPoll?.();
        return undefined;
      });
      const failed = await bench.create(uniqueName());
      const queue = await bench.create(uniqueName(), failed.name);
      const { engine, rows } = await runIntake(context, {
        broker: bench.broker(),
        from: { queue: queue.name },
      });
      await new Promise((resolve) => {
        onPoll = () => {
          resolve(engine.stop(60_000));
          return queue.send(EVENT);
        };
      });
      context
        .expect([(await rows("event")).length, await queue.depth(), await failed.depth()])
        .toEqual([1, 0, 0]);
    });

    it("makes one dead letter of an undecodable message that is redelivered", async (context) => {
      let deletes = 0;
      const bench = await benchOf(endpoint(), context, ({ action }) =>
        action === "DeleteMessageBatch" && ++deletes === 1
          ? awsError(403, "AccessDenied")
          : undefined,
      );
      const queue = await bench.create(uniqueName());
      for (const _ of [1, 2]) await queue.send("<order/>");
      const { rows } = await runIntake(context, {
        broker: bench.broker({ leaseMs: 3_000 }),
        from: { queue: queue.name },
      });
      await eventually("the redelivery", async () => deletes > 1 && (await queue.depth()) === 0);
      context
        .expect(await rows("dead_letter"))
        .toMatchObject([{ occurrences: 1 }, { occurrences: 1 }]);
    });

    it.for(["topic", "queue"])(
      "reads and publishes a %s with the manual's policy",
      async (kind, context) => {
        const [from, to] = [uniqueName(), uniqueName()];
        const [orders, shipments] = [`sagascope-${from}.fifo`, `sagascope-${to}.fifo`];
        const policy = policyOf("brokers.md", {
          "orders.fifo": orders,
          "shipments.fifo": shipments,
        });
        const bench = await benchOf(endpoint(), context, policy.decide);
        const [input, output] = [await bench.create(orders), await bench.create(shipments)];
        const broker = bench.broker({ createsTopics: false });
        const isTopic = kind === "topic";
        await input.send(EVENT);
        const intake = watchedInputs(context).startIntake({
          broker,
          from: isTopic ? from : { queue: orders },
        });
        await eventually("the message's deletion", async () => (await input.depth()) === 0);
        context.expect(await intake.statesDuring(1_000)).toEqual(["reading"]);
        await (isTopic
          ? broker.publish(to, EVENT)
          : broker.output?.({ queue: shipments }).publish(EVENT));
        const problems = isTopic
          ? broker.checkPermissions?.(from)
          : broker.input?.({ queue: orders }, "").checkPermissions?.();
        context.expect([await output.depth(), await problems, policy.denied]).toEqual([1, [], []]);

        // `doctor` pings a broker that has used no queue yet.
        await bench.broker().ping?.();
        context
          .expect(await broker.checkPermissions?.(to))
          .toContain(`cannot read: the account lacks sqs:ReceiveMessage on queue '${shipments}'`);
      },
    );

    it("fails a ping with wrong credentials", async (context) => {
      const bench = await benchOf(endpoint(), context, () => awsError(403, "InvalidClientTokenId"));
      await context
        .expect(bench.broker().ping?.())
        .rejects.toMatchObject({ code: "BROKER_DENIED" });
    });

    it("looks up another account's queue by its URL or ARN, and refuses another region's", async (context) => {
      const bench = await benchOf(endpoint(), context);
      const queue = await bench.create(`${uniqueName()}.fifo`);
      const arn = (region: string) => `arn:aws:sqs:${region}:${ACCOUNT}:${queue.name}`;
      const publish = (address: string) =>
        bench.broker().output?.({ queue: address }).publish(EVENT);
      await publish(arn("us-east-1"));
      await publish(`${endpoint()}/${ACCOUNT}/${queue.name}`);
      await context
        .expect(publish(arn("eu-west-1")))
        .rejects.toThrow("is in eu-west-1, but the client's region is us-east-1");
      const lookup = { QueueName: queue.name, QueueOwnerAWSAccountId: ACCOUNT };
      context
        .expect([bench.requests("GetQueueUrl"), await queue.depth()])
        .toEqual([[lookup, lookup], 2]);
    });

    it("imports, puts back and replays with the manual's policy, and keeps the cause of a message that is imported again", async (context) => {
      const [orders, failed] = [uniqueName(), uniqueName()];
      const policy = policyOf("sources/sqs.md", { orders, "orders-dlq": failed });
      const bench = await benchOf(endpoint(), context, async (call) => {
        const [status, body] = policy.decide(call) ?? (await call.forward());
        // Like SQS, record the origin only on a message that the redrive policy moved.
        for (const { Attributes, MessageAttributes } of (
          body as { Messages?: Record<string, Record<string, unknown>>[] }
        ).Messages ?? [])
          if (Attributes !== undefined && MessageAttributes?.["sagascope-replay"] === undefined)
            Attributes.DeadLetterQueueSourceArn = `arn:aws:sqs:us-east-1:${ACCOUNT}:${orders}`;
        return [status, body];
      });
      await (await bench.create(failed)).send(JSON.stringify({ note: "x".repeat(2_000) }));
      const origin = await bench.create(orders, failed);
      const ops = opsProject(database, context);
      const adapter = sqsDeadLetters({
        ...bench.settings,
        queue: `arn:aws:sqs:us-east-1:${ACCOUNT}:${failed}`,
      });
      const importing = await ops.start({ adapter });
      const [{ id, fingerprint }] = await ops.letters(1);
      await importing.stop();
      const paused = await ops.start({ adapter, paused: true });
      context.expect((await ops.act(id, false, "put-back")).outcome).toBe("processed");
      await paused.stop();
      await ops.start({ adapter });
      context
        .expect(await ops.letters(1, 2))
        .toMatchObject([{ fingerprint, errors: [{ name: "MaxReceiveCount", source: orders }] }]);
      context.expect((await ops.act(id)).outcome).toBe("processed");
      context.expect([await origin.depth(), policy.denied]).toEqual([1, []]);
      context
        .expect(bench.requests("GetQueueUrl"))
        .toContainEqual({ QueueName: orders, QueueOwnerAWSAccountId: ACCOUNT });
    });

    it("replays a MassTransit fault to its endpoint, without the fault's attributes", async (context) => {
      const bench = await benchOf(endpoint(), context);
      const origin = await bench.create(uniqueName());
      const errors = await bench.create(`${origin.name}_error`);
      await errors.send('{"messageType":["urn:message:Shop:PlaceOrder"]}', {
        tenant: "acme",
        "MT-Reason": "fault",
        "MT-Fault-Message": "stock is negative",
      });
      const ops = opsProject(database, context);
      await ops.start({ adapter: sqsDeadLetters({ ...bench.settings, queue: errors.name }) });
      const [letter] = await ops.letters(1);
      context.expect(letter).toMatchObject({
        event_type: "Shop:PlaceOrder",
        errors: [{ message: "stock is negative" }],
      });
      await ops.act(letter.id);
      const [replayed] = await origin.receive();
      context
        .expect(Object.keys(replayed?.MessageAttributes ?? {}).sort())
        .toEqual(["sagascope-replay", "tenant"]);
    });

    const planner = async (context: TestContext, decide: Parameters<typeof startSqsProxy>[1]) => {
      const bench = await benchOf(endpoint(), context, decide);
      const { name } = await bench.create(uniqueName());
      const source = sqsDeadLetters({ ...bench.settings, queue: "dlq" })("ops");
      context.onTestFinished(() => source.close());
      return (body: string) =>
        source.planReplay(
          { body: Buffer.from(body), headers: {}, rawHeaders: [], properties: {} },
          name,
          "marker",
        );
    };

    it("counts a replay's marker towards the destination's size limit when it is planned", async (context) => {
      const plan = await planner(context, ({ action }) =>
        action === "GetQueueAttributes"
          ? [200, { Attributes: { MaximumMessageSize: "2048" } }]
          : undefined,
      );
      const markerBytes = "sagascope-replayStringmarker".length;
      const fitting = await plan("x".repeat(2_048 - markerBytes));
      context.expect([fitting.message.rawHeaders.length, fitting.warnings]).toEqual([1, []]);
      const tight = await plan("x".repeat(2_049 - markerBytes));
      context
        .expect([tight.message.rawHeaders, tight.warnings])
        .toEqual([[], [context.expect.stringContaining("size limit")]]);
      await context.expect(plan("x".repeat(2_049))).rejects.toThrow("has 2049 bytes");
      await context.expect(plan("a\u0001")).rejects.toThrow("does not allow");
    });

    it.for([
      ["was not sent if both attempts were throttled", THROTTLED, true],
      [
        "may have been sent if a server error preceded the throttling",
        awsError(500, "InternalFailure"),
        false,
      ],
    ] as const)("knows that a replay %s", async ([, first, isUnsent], context) => {
      const answers = [first];
      const plan = await planner(context, ({ action }) =>
        action === "SendMessage" ? (answers.shift() ?? THROTTLED) : undefined,
      );
      const error = await (await plan("{}")).send().catch((thrown: unknown) => thrown);
      context
        .expect(error)
        .toMatchObject({ code: "BROKER_UNAVAILABLE", cause: { $metadata: { attempts: 2 } } });
      context.expect(wasNotDelivered(error)).toBe(isUnsent);
    });
  });
}
