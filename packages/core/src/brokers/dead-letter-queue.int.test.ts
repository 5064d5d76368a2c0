import { afterAll, beforeAll, describe } from "vitest";
import { failingServices } from "../testing/failing-services/failing-services.ts";
import { createTestDatabase, type TestDatabase } from "../testing/test-database.ts";
import { deadLetterQueueContract } from "./dead-letter-queue.contract.ts";

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

for (const [name, isMissing, start] of await failingServices(() => database)) {
  describe
    .skipIf(isMissing)
    .concurrent(isMissing ? `${name} (no server)` : name, () =>
      deadLetterQueueContract(name, start),
    );
}
