import { afterAll, beforeAll, expect, it } from "vitest";
import { startScriptedSqs } from "../../testing/fixtures/brokers/scripted-sqs.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { opsProject } from "../../testing/fixtures/failing-services/ops-project.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import type { DeadLetterAdapter } from "../dead-letter-queue.ts";
import { sqsDeadLetters } from "./sqs-dead-letters.ts";

const NEVER = new AbortController().signal;
const text = (StringValue: string) => ({ DataType: "String", StringValue });
const LAMBDA = { RequestID: text("r-1"), ErrorCode: text("200"), ErrorMessage: text("corrupt") };

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database?.drop());

/** Set up the dead-letter queue `dlq`. Only the queue `emails` names it in a redrive policy. */
async function setup(Attributes = {}) {
  const server = await startScriptedSqs();
  const { sqs, client, answers } = server;
  const create = async (QueueName: string) => (await sqs.createQueue({ QueueName })).QueueUrl;
  const { QueueUrl: dlq } = await sqs.createQueue({ QueueName: "dlq", Attributes });
  const [emails, images] = [await create("emails"), await create("images")];
  answers.set("ListDeadLetterSourceQueues", [200, { queueUrls: [emails] }]);
  const adapter = sqsDeadLetters({ client, queue: "dlq", timeoutMs: 20_000 });
  const send = (MessageAttributes = {}) =>
    sqs.sendMessage({ QueueUrl: dlq, MessageBody: "{}", MessageAttributes });
  const receive = async (QueueUrl: string | undefined) =>
    (
      await sqs.receiveMessage({
        QueueUrl,
        MessageAttributeNames: ["All"],
        MessageSystemAttributeNames: ["All"],
      })
    ).Messages ?? [];
  return {
    ...server,
    adapter,
    queue: closedAfterTest(adapter("ops")),
    send,
    receive,
    dlq,
    emails,
    images,
  };
}

it.each([
  [{}, "emails"],
  [{ Policy: '{"Statement":[{"Principal":{"Service":"sns.amazonaws.com"}}]}' }, undefined],
])(
  "an SQS dead-letter queue with the attributes %j reports the origin %s for a message that has no failure attributes",
  async (attributes, origin) => {
    const { queue, send } = await setup(attributes);
    await send();
    const [failed] = await closedAfterTest(await queue.open()).read(NEVER);
    expect([failed?.error.name, failed?.origin]).toEqual(["DeadLettered", origin]);
    expect(failed && (await queue.doubtsOrigin?.(failed.message))).toBe(origin === undefined);
  },
);

it("a failed Lambda message is not replayed to the wrong SQS queue that Sagascope 0.2.0 recorded as its origin", async (context) => {
  const { adapter, send, receive, emails, images } = await setup();
  const guessing: DeadLetterAdapter = (consumer) => {
    const queue = adapter(consumer);
    const open = async () => {
      const reader = await queue.open();
      const read = async (signal: AbortSignal) =>
        (await reader.read(signal)).map((failed) => ({ ...failed, origin: "emails" }));
      return { ...reader, read };
    };
    return { ...queue, open };
  };
  const ops = opsProject(database, context);
  await send({ ...LAMBDA, tenant: text("acme") });
  const first = await ops.start({ adapter: guessing });
  const [{ id }] = await ops.letters(1);
  expect((await ops.act(id)).refusals).toEqual([expect.stringContaining("names no destination")]);
  await first.stop();

  await ops.start({ adapter, replayFallback: "images" });
  const edit = [{ op: "remove", path: "/headers/tenant" }] as const;
  expect(await ops.act(id, false, "replay", edit)).toMatchObject({ outcome: "processed" });
  expect(await receive(emails)).toEqual([]);
  const [replayed] = await receive(images);
  expect(Object.keys(replayed?.MessageAttributes ?? {})).toEqual(["sagascope-replay"]);
});

it("an SQS replay sends the edited body, and putting a message back in the dead-letter queue restores its error attributes", async () => {
  const { queue, send, receive, dlq, images } = await setup();
  await send(LAMBDA);
  const reader = closedAfterTest(await queue.open());
  const message = (await reader.read(NEVER))[0]?.message ?? expect.unreachable();
  await reader.ack();
  await (await queue.planReplay({ ...message, body: Buffer.from("edited") }, "images", "m")).send();
  expect(await receive(images)).toMatchObject([{ Body: "edited" }]);
  await (await queue.planPutBack?.(message, "m"))?.send();
  expect(await receive(dlq)).toMatchObject([{ Body: "{}", MessageAttributes: LAMBDA }]);
});

it("an SQS dead-letter reader renews the visibility timeout of unacked messages, and returns what its last poll receives after an abort", async () => {
  const { queue, send, requests } = await setup();
  const reader = closedAfterTest(await queue.open());
  await send();
  await reader.read(NEVER);
  await eventually("a renewal", async () => requests("ChangeMessageVisibilityBatch")[0]);
  await reader.ack();

  const stop = new AbortController();
  const reading = reader.read(stop.signal);
  expect(await eventually("a poll", async () => requests("ReceiveMessage")[1])).toMatchObject({
    WaitTimeSeconds: 3,
    VisibilityTimeout: 10,
  });
  stop.abort();
  await send();
  expect(await reading).toHaveLength(1);
  await reader.ack();
  expect(await reader.read(stop.signal)).toEqual([]);
  expect(requests("ReceiveMessage")).toHaveLength(2);
});

it("checkPermissions lists each denied SQS action without sending or receiving a message", async () => {
  const { queue, send, receive, answers, dlq, emails } = await setup();
  await send();
  expect(await queue.checkPermissions?.(["emails"])).toEqual([]);
  const denied = [403, { __type: "com.amazon.coral.service#AccessDeniedException" }] as const;
  answers.set("SendMessageBatch", denied).set("DeleteMessageBatch", denied);
  expect(await queue.checkPermissions?.(["emails", "none"])).toEqual([
    "cannot import: the account lacks sqs:DeleteMessage on queue 'dlq'",
    "cannot put back: the account lacks sqs:SendMessage on queue 'dlq'",
    "cannot replay: the account lacks sqs:SendMessage on queue 'emails'",
    "cannot replay: queue 'none' does not exist, or the account lacks sqs:GetQueueUrl on it",
  ]);
  expect(await receive(emails)).toEqual([]);
  expect(await receive(dlq)).toMatchObject([{ Attributes: { ApproximateReceiveCount: "1" } }]);
});

it("planning an SQS replay to a FIFO queue fails if the message has no message group", async () => {
  const { sqs, queue } = await setup();
  await sqs.createQueue({ QueueName: "orders.fifo", Attributes: { FifoQueue: "true" } });
  const message = { body: Buffer.from("{}"), headers: {}, rawHeaders: [], properties: {} };
  await expect(queue.planReplay(message, "orders.fifo", "m")).rejects.toThrow(
    "needs a message group",
  );
});
