import { SQS, type SQSClientConfig } from "@aws-sdk/client-sqs";
import type { FailingService } from "../../brokers/dead-letter-queue.contract.ts";
import { sqsDeadLetters } from "../../brokers/sqs/sqs-dead-letters.ts";
import { eventually } from "../eventually.ts";
import { TEXT_BODIES } from "./bodies.ts";

/** The SQS stand-in, with an ordinary client. */
export async function startSqs(): Promise<{
  readonly client: SQSClientConfig;
  readonly sqs: SQS;
  close(): Promise<void>;
}> {
  const { buildApp } = await import("fauxqs");
  const app = buildApp({ logger: false });
  // The stand-in lacks the system attribute that SQS sets when it dead-letters a message.
  app.addHook(
    "onSend",
    async (request: { readonly body?: unknown }, _reply: unknown, payload: unknown) => {
      const queue = /([^/"]+)-dlq"/.exec(JSON.stringify(request.body) ?? "")?.[1];
      const answer = queue === undefined ? {} : JSON.parse(String(payload));
      for (const { Attributes } of answer.Messages ?? [])
        Attributes.DeadLetterQueueSourceArn = `arn:aws:sqs:us-east-1:000000000000:${queue}`;
      return answer.Messages === undefined ? payload : JSON.stringify(answer);
    },
  );
  const client = {
    endpoint: await app.listen({ host: "127.0.0.1", port: 0 }),
    ...{ region: "us-east-1", useQueueUrlAsEndpoint: false },
    credentials: { accessKeyId: "test", secretAccessKey: "test" },
  };
  const sqs = new SQS(client);
  return {
    ...{ client, sqs },
    async close() {
      sqs.destroy();
      app.server.closeAllConnections();
      await app.close();
    },
  };
}

/** A consumer of a queue whose redrive policy allows one receive. */
export async function startSqsService(): Promise<FailingService> {
  const { client, sqs, close } = await startSqs();
  const dlq = await sqs.createQueue({ QueueName: "billing-dlq" });
  const { Attributes } = await sqs.getQueueAttributes({
    QueueUrl: dlq.QueueUrl,
    AttributeNames: ["QueueArn"],
  });
  const policy = { deadLetterTargetArn: Attributes?.QueueArn, maxReceiveCount: 1 };
  const { QueueUrl } = await sqs.createQueue({
    QueueName: "billing",
    Attributes: { RedrivePolicy: JSON.stringify(policy) },
  });
  const receive = async () =>
    (await sqs.receiveMessage({ QueueUrl, MessageAttributeNames: ["All"] })).Messages?.[0];
  return {
    ...{ origin: "billing", bodies: TEXT_BODIES, close },
    adapter: sqsDeadLetters({ client, queue: "billing-dlq" }),
    missing: sqsDeadLetters({ client, queue: "none" }),
    async publish(body) {
      const MessageAttributes = {
        tenant: { DataType: "String", StringValue: "acme" },
        signature: { DataType: "Binary", BinaryValue: Buffer.from([0, 255]) },
      };
      await sqs.sendMessage({ QueueUrl, MessageBody: body.toString(), MessageAttributes });
    },
    async consume(outcome) {
      const {
        ReceiptHandle,
        Body = "",
        MessageAttributes,
      } = await eventually("a message", receive);
      if (outcome === "succeed") await sqs.deleteMessage({ QueueUrl, ReceiptHandle });
      else {
        await sqs.changeMessageVisibility({ QueueUrl, ReceiptHandle, VisibilityTimeout: 0 });
        await receive(); // the receive that exceeds the limit moves it
      }
      const isWhole = MessageAttributes?.signature?.BinaryValue?.[1] === 255;
      return { body: Buffer.from(Body), tenant: isWhole && MessageAttributes.tenant?.StringValue };
    },
  };
}
