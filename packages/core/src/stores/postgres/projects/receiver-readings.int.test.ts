import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { fromPg } from "../sql.ts";
import { claimReceiver, readReceiverStates, recordReceiverSample } from "./receiver-readings.ts";

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

describe("several workers that read one receiver", () => {
  const key = { project: "shop", topic: "bus", address: "stock:in" };
  const sampleOf = (backlog: number) => ({
    broker: "rabbitmq",
    counts: { backlog, isComplete: true, hasConsumers: true },
  });

  it("take turns, and a slow one cannot overwrite a later reading", async () => {
    const sql = fromPg(database.pool);
    const receivers = [{ name: "stock", topic: "bus", types: ["paid"], queue: "stock:in" }];
    await database.pool.query(
      "INSERT INTO sagascope.project_revision (project, hash, no, is_current, receivers) VALUES ('shop', '', 1, true, $1)",
      [JSON.stringify(receivers)],
    );
    expect(await readReceiverStates(sql)).toMatchObject([
      { name: "stock", unread: { reason: "not_read" } },
    ]);

    const claims = await Promise.all([1, 2, 3].map(() => claimReceiver(sql, key, 60_000)));
    const [slow, ...others] = claims.filter((claim) => claim !== undefined);
    expect(others).toEqual([]);
    await database.pool.query("SELECT pg_sleep(0.002)");
    const later = await claimReceiver(sql, key, 0);
    if (slow === undefined || later === undefined) throw new Error("no claim");
    await recordReceiverSample(sql, slow, sampleOf(1));
    expect(await readReceiverStates(sql)).toMatchObject([{ reading: { backlog: 1 } }]);
    await recordReceiverSample(sql, later, sampleOf(7));
    await recordReceiverSample(sql, slow, sampleOf(1));

    expect(await readReceiverStates(sql)).toMatchObject([
      { address: "stock:in", reading: { backlog: 7 } },
    ]);
  });
});
