import { afterAll, beforeAll, describe } from "vitest";
import { brokerContract } from "../../../packages/core/src/testing/contracts/brokers/broker.contract.ts";
import { deadLetterQueueContract } from "../../../packages/core/src/testing/contracts/brokers/dead-letter-queue.contract.ts";
import {
  isElasticMqMissing,
  startElasticMq,
} from "../../../packages/core/src/testing/fixtures/brokers/elasticmq.ts";
import { sqsContractServer } from "../../../packages/core/src/testing/fixtures/brokers/sqs-contract-server.ts";
import { uniqueName } from "../../../packages/core/src/testing/fixtures/failing-services/bodies.ts";
import {
  connectSqs,
  sqsServiceOn,
} from "../../../packages/core/src/testing/fixtures/failing-services/sqs-service.ts";
import { skipReason } from "../../../packages/core/src/testing/fixtures/skip-reason.ts";
import { sqsProductionCases } from "./sqs-production.contract.ts";

const isMissing = isElasticMqMissing();

describe.skipIf(isMissing)(
  `Amazon SQS on ElasticMQ${skipReason(isMissing, "ElasticMQ: npm run elasticmq")}`,
  () => {
    let server: Awaited<ReturnType<typeof startElasticMq>>;
    beforeAll(async () => {
      server = await startElasticMq();
      // Warm up the server: it loads its classes at its first requests, which takes seconds.
      const { sqs, close } = connectSqs(server.endpoint);
      const { QueueUrl } = await sqs.createQueue({ QueueName: "warm-up" });
      await sqs.sendMessage({ QueueUrl, MessageBody: "1" });
      await sqs.receiveMessage({ QueueUrl }).finally(close);
    });
    afterAll(() => server?.stop());

    brokerContract({
      concurrent: true,
      open: async () => sqsContractServer(connectSqs(server.endpoint)),
    });
    deadLetterQueueContract("SQS", () => sqsServiceOn(connectSqs(server.endpoint), uniqueName()));
    sqsProductionCases(() => server.endpoint);
  },
);
