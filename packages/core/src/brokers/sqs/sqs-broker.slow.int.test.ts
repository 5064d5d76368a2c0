import { describe } from "vitest";
import { startSqs } from "../../testing/fixtures/failing-services/sqs-service.ts";
import { sqsContractServer } from "../../testing/fixtures/sqs-contract-server.ts";
import { brokerContract } from "../broker.contract.ts";

describe("Amazon SQS [BRK-15]", () => {
  brokerContract({ concurrent: true, open: async () => sqsContractServer(await startSqs()) });
});
