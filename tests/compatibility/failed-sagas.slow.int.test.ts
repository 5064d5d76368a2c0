import { expect, it } from "vitest";
import { fromPgPool } from "../../packages/core/src/stores/postgres/index.ts";
import { groupFailures } from "../../packages/core/src/stores/postgres/saga-failures/group-failures.ts";
import { migrate } from "../../prisma/src/migrate.ts";
import { restoreDatabase, runCommand } from "./released-database.ts";

it("the CLI lists and diagnoses a saga failure that an older Sagascope version recorded", async () => {
  const database = await restoreDatabase("format-2");
  try {
    // The release's database has no fully compensated saga, so finish the compensating one here.
    await database.pool.query(`
      UPDATE sagascope.instance SET status = 'done', phase = 'compensated', states = '{failed}', finished_at = updated_at
      WHERE subject = 'compensating'`);
    await migrate(database.url);
    const failures = () => runCommand(database, ["instances", "failures"]);
    expect(await failures()).toMatchObject({ groups: [], ungrouped: 1 });

    await groupFailures(fromPgPool(database.pool));

    expect(await failures()).toMatchObject({
      groups: [{ machineId: "order", step: "ship", title: "ship failed", count: 1 }],
      ungrouped: 0,
    });
    expect(await runCommand(database, ["diagnose", "compensating"])).toMatchObject({
      diagnosis: { summary: expect.stringContaining("order failed at step ship (ship failed)") },
    });
  } finally {
    await database.drop();
  }
});
