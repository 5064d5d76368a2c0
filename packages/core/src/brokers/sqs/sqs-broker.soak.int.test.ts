import { describe } from "vitest";
import { brokerContract } from "../../testing/contracts/brokers/broker.contract.ts";
import { sqsContractServer } from "../../testing/fixtures/brokers/sqs-contract-server.ts";
import { startSqs } from "../../testing/fixtures/failing-services/sqs-service.ts";

describe("Amazon SQS [BRK-15]", () => {
  brokerContract({ concurrent: true, open: async () => sqsContractServer(await startSqs()) });
});
