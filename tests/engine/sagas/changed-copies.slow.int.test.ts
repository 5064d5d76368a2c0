import { it, onTestFinished } from "vitest";
import { createClient } from "../../../packages/core/src/stores/create-client.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { changingOrder } from "./changed-copies.ts";

it.each([3, 70])(
  "a worker, like the test kit, gives each function its own copy of a stored list of %i",
  async (length) => {
    const { project, expectUnchanged } = changingOrder(length);
    const database = await createTestDatabase();
    const engine = await startTestEngine(database, project);
    const client = createClient({ databaseUrl: database.url });
    onTestFinished(async () => {
      await client.close();
      await engine.stop(0);
      await database.drop();
    });
    await expectUnchanged(client);
  },
);
