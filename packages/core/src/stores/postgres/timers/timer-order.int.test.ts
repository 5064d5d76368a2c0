import { expect, it, onTestFinished } from "vitest";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import { openEnginePools } from "../engine-pools.ts";
import { waitsForDelivery, waitsForTimer } from "./timer-order.ts";

it("the SQL that orders timers against events uses the per-subject indexes, even when planned for empty tables", async () => {
  const database = await createTestDatabase();
  const pools = openEnginePools(database.url, () => undefined);
  onTestFinished(async () => {
    await pools.close();
    await database.drop();
  });
  await database.pool.query("VACUUM ANALYZE sagascope.delivery, sagascope.timer");
  const indexesOf = async (condition: string, table: string) => {
    const { rows } = await pools.work.query(
      `EXPLAIN SELECT ${condition} FROM json_populate_recordset(NULL::sagascope.${table}, '[]') given`,
    );
    return rows.flatMap((row) => /Scan.*? using (\w+)/.exec(row["QUERY PLAN"])?.[1] ?? []).sort();
  };

  expect(await indexesOf(waitsForTimer("given"), "delivery")).toEqual([
    "delivery_scheduled_idx",
    "timer_pkey",
  ]);
  expect(await indexesOf(waitsForDelivery("given"), "timer")).toEqual([
    "delivery_scheduled_idx",
    "delivery_subject_idx",
  ]);
});
