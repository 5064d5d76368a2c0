import { countStatuses } from "@sagascope/core/internal";
import { fromPgPool } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import {
  openTestDatabase,
  type WebTestDatabase,
} from "../../apps/web/src/server/testing/open-test-database.ts";
import { runModels, seedCompleted, seedIncident } from "../seeding/seed-incident.ts";
import { openFirstScreen, type Viewers } from "./measure-refreshes.ts";

const COPIES = 3_000;
/** The copies and their two models. */
const PAUSED = COPIES + 2;
const CHILDREN = COPIES / 5 + 1;

let database: WebTestDatabase;
beforeAll(async () => {
  database = await openTestDatabase();
  await runModels(database.url);
  await seedCompleted(database.pool, 5_000);
  // The statistics stay those from before the incident.
  for (const table of ["instance", "effect", "dead_letter"])
    await database.pool.query(`ALTER TABLE sagascope.${table} SET (autovacuum_enabled = off)`);
  await database.pool.query("VACUUM ANALYZE");
  await seedIncident(database.pool, COPIES);
}, 300_000);
afterAll(() => database.drop());

function open(viewers: Viewers = { tabs: 1 }) {
  const screen = openFirstScreen(database.url, viewers);
  onTestFinished(screen.close);
  return screen;
}

const sum = (values: readonly number[]) => values.reduce((total, one) => total + one, 0);

describe("the first screen during a large incident", () => {
  it("finds stuck and overdue sagas without a lookup for each, even with outdated statistics", async () => {
    const statements = await open().listStatements();
    const own = statements.filter(({ text }) => /"gaveUp"|"byMs"/.test(text));
    expect(own).toHaveLength(2);
    for (const { buffers } of own) expect(buffers).toBeLessThan(2 * PAUSED);
  });

  it("costs about as much in ten tabs as in one, and repeats no scan", async () => {
    await database.pool.query("VACUUM ANALYZE");
    const one = await open().measure(3);
    const ten = await open({ tabs: 10 }).measure(3);
    expect(Math.max(...one)).toBeLessThan(25_000);
    expect(sum(ten)).toBeLessThan(1.1 * sum(one));
    const screen = open();
    await screen.read();
    const repeated = (await screen.listStatements()).map(({ text }) => text).join();
    expect(repeated).not.toMatch(/"gaveUp"|"byMs"|"inFlight"|"callsUnderWay"|"medianMs"/);
  });

  it("counts a paused child as stuck, and its family once", async () => {
    const { list, overview, shell } = await open().read();
    expect([overview.stuck.count, overview.inFlight.count, shell.instancesActive]).toEqual([
      PAUSED,
      PAUSED,
      PAUSED,
    ]);
    expect(list.stuckGroups.map(({ unreported }) => unreported)).toEqual([0, 0]);
    expect(list.overdueByMachine).toEqual([]);
    const limited = await open({ tabs: 1, machines: ["customs"] }).read();
    expect(limited.list.stuckGroups).toMatchObject([{ machineId: "customs", count: CHILDREN }]);
  });

  it("shows within ten seconds that a saga with a dead call and a late timer is overdue, not stuck", async () => {
    const screen = open();
    await screen.read();
    await database.pool.query(`
      INSERT INTO sagascope.timer (machine_id, subject, ref, project, shard, revision, event, label, state, cause_event_id, cause_depth, due_at)
      VALUES ('order', 'model-paused', 'after', 'bench', 0, 1, 'after', 'after', 'steps', 'e', 0, now() - interval '1 hour')`);
    const { overview } = await screen.read(10_000);
    expect(overview).toMatchObject({ stuck: { count: PAUSED - 1 }, overdue: { count: 1 } });
    const stuck = (await countStatuses(fromPgPool(database.pool))).filter(
      ({ status }) => status === "stuck",
    );
    expect(sum(stuck.map(({ count }) => count))).toBe(PAUSED - 1);
  });

  it("shows current totals as soon as a repair has made the incident small", async () => {
    const screen = open();
    expect((await screen.read()).overview.totalsAgeMaxMs).toBe(10_000);
    await database.pool.query(`
      UPDATE sagascope.instance SET status = 'done', phase = 'completed' WHERE status = 'active' AND subject NOT LIKE '%model-child%';
      UPDATE sagascope.dead_letter SET resolved_at = now(), resolution = 'replayed'`);
    const { list, overview, shell } = await screen.read();
    expect([overview.totalsAgeMaxMs, overview.stuck.count, shell.instancesActive]).toEqual([
      0, 1, 1,
    ]);
    expect(list.stuckGroups).toMatchObject([{ count: 1, unreported: 1 }]);
  });
});
