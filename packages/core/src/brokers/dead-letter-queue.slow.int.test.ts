import { afterAll, beforeAll, describe } from "vitest";
import { deadLetterQueueContract } from "../testing/contracts/brokers/dead-letter-queue.contract.ts";
import { failingServices } from "../testing/fixtures/failing-services/failing-services.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../testing/fixtures/postgres/test-database.ts";

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

for (const [name, isMissing, start] of await failingServices(() => database)) {
  if (name === "Kafka") continue; // its server starts slowly: see kafka-contracts.slow.int.test.ts
  describe
    .skipIf(isMissing)
    .concurrent(isMissing ? `${name} (no server)` : name, () =>
      deadLetterQueueContract(name, start),
    );
}
