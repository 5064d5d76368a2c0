import { describe, expect, it } from "vitest";
import { envelopeOf, numberOf } from "../../testing/contracts/brokers/contract-bench.ts";
import { startScriptedSqs } from "../../testing/fixtures/brokers/scripted-sqs.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { type SqsOptions, sqsBroker } from "./sqs-broker.ts";

const QueueName = "sagascope-t.fifo";

async function startSqs() {
  const server = await startScriptedSqs();
  const open = (options: SqsOptions = {}) =>
    closedAfterTest(sqsBroker({ client: server.client, ...options }));
  return { ...server, open };
}

describe("Amazon SQS", () => {
  it.each([
    [undefined, "1209600"],
    ["345600", "1209600"],
    ["600", "600"],
  ])(
    "raises only a missing or default queue retention to 14 days (before: %s s, after: %s s)",
    async (before, after) => {
      const { sqs, open } = await startSqs();
      if (before !== undefined)
        await sqs.createQueue({
          QueueName,
          Attributes: { FifoQueue: "true", MessageRetentionPeriod: before },
        });
      await open({ leaseMs: 60_000 }).publish("t", envelopeOf("a", 1));
      const { QueueUrl } = await sqs.getQueueUrl({ QueueName });
      const { Attributes } = await sqs.getQueueAttributes({ QueueUrl, AttributeNames: ["All"] });
      expect(Attributes?.MessageRetentionPeriod).toBe(after);
    },
  );

  it.each([
    ["KmsAccessDenied", "no", "infrastructure"],
    ["KmsDisabled", "no", "infrastructure"],
    ["QueueNameExists", "no", "infrastructure"],
    ["SomethingNew", "no", "infrastructure"],
    ["InvalidMessageContents", "no", "message"],
    ["InvalidParameterValue", "Message must be shorter than 1024 bytes.", "message"],
    ["InvalidParameterValue", "Number of message attributes [11] exceeds the maximum.", "message"],
    ["InvalidAttributeValue", "no", "message"],
    ["InvalidParameterValue", "MessageGroupId is not valid for this queue type.", "infrastructure"],
  ])("classifies %s (%s) as a fault of the %s", async (name, message, fault) => {
    const { answers, open } = await startSqs();
    answers.set("SendMessage", [400, { __type: `com.amazonaws.sqs#${name}`, message }]);
    await expect(open().publish("t", envelopeOf("a", 1))).rejects.toMatchObject({
      fault,
      message: expect.stringContaining(name),
    });
  });

  it("long-polls an idle queue with the whole lease as the visibility timeout", async () => {
    const { open, requests } = await startSqs();
    open({ leaseMs: 600_000 }).subscribe("t");
    await eventually("a second poll", async () => requests("ReceiveMessage")[1]);
    expect(requests("ReceiveMessage")).toMatchObject([
      { WaitTimeSeconds: 1, VisibilityTimeout: 600 },
      { WaitTimeSeconds: 3, VisibilityTimeout: 600 },
    ]);
  });

  it("recreates a deleted queue", async () => {
    const { sqs, open } = await startSqs();
    const broker = open();
    await broker.createTopics(["t"]);
    await sqs.deleteQueue({ QueueUrl: (await sqs.getQueueUrl({ QueueName })).QueueUrl });
    await expect(broker.publish("t", envelopeOf("a", 1))).rejects.toMatchObject({
      fault: "infrastructure",
    });
    await broker.publish("t", envelopeOf("a", 1));
  });

  it("reports a failed entry in a batch of lease renewals, and redelivers that subject's messages in order", async () => {
    const { answers, open } = await startSqs();
    const reported: unknown[] = [];
    const broker = open({ leaseMs: 1_000, onRefused: (error) => reported.push(error) });
    for (const n of [1, 2]) await broker.publish("t", envelopeOf("a", n));
    const subscription = broker.subscribe("t");
    const [first] = await subscription.take(1);
    const Failed = [{ Id: "0", Code: "ReceiptHandleIsInvalid", SenderFault: true }];
    answers.set("ChangeMessageVisibilityBatch", [200, { Successful: [], Failed }]);
    expect(String(await eventually("a report", async () => reported[0]))).toContain(
      "ReceiptHandleIsInvalid",
    );
    answers.clear();
    await expect(first?.ack()).rejects.toMatchObject({ fault: "infrastructure" });
    expect((await subscription.take(2)).map(numberOf)).toEqual([1]);
  });
});
