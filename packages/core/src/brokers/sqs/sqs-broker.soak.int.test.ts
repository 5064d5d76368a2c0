import { describe } from "vitest";
import { sqsContractServer } from "../../testing/fixtures/brokers/sqs-contract-server.ts";
import { startSqs } from "../../testing/fixtures/failing-services/sqs-service.ts";
import { brokerContract } from "../broker.contract.ts";

describe("Amazon SQS [BRK-15]", () => {
  brokerContract({ concurrent: true, open: async () => sqsContractServer(await startSqs()) });
});
