import { expect, it, onTestFinished } from "vitest";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import { ConfiguredClient } from "./configured-client.ts";

it("a client refuses to connect if pg no longer provides a private member that it depends on", async () => {
  const database = await createTestDatabase({ migrated: false });
  onTestFinished(() => database.drop());
  const client = new ConfiguredClient({ connectionString: database.url });
  Object.defineProperty(client, "processID", { get: () => undefined, set: () => undefined });
  await expect(client.connect()).rejects.toThrow(
    "pg is a version without the client's 'processID'",
  );
});
