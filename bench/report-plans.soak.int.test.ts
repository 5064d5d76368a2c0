import { stderr } from "node:process";
import { defineProject, defineSaga } from "@sagascope/core";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import { makePrisma } from "@sagascope/database";
import { expect, it, onTestFinished } from "vitest";
import { getMachine } from "../apps/web/src/server/reads/machines/get-machine.ts";
import { getReport } from "../apps/web/src/server/reads/machines/get-report.ts";
import { periodsOf } from "../apps/web/src/server/reads/machines/report-periods.ts";
import { tallyOutcomes } from "../packages/core/src/stores/postgres/outcomes/tally-outcomes.ts";
import { registerProject } from "../packages/core/src/stores/postgres/projects/register-project.ts";
import { sized } from "../packages/core/src/testing/fixtures/soak.ts";

const SMALL = sized(10_000, 100_000);
const ACTIVE = 100;
const succeed = async (): Promise<void> => {};
const booking = defineSaga("booking")
  .step("hold", { invoke: succeed, compensate: succeed })
  .step("charge", { invoke: succeed, compensate: succeed })
  .machine();

/** Sagas of the last six days, each with its last transition. One in twenty is refused, with one of three errors. */
const insertSagas = (count: number): string => `
  INSERT INTO sagascope.instance
    (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id, started_at, finished_at)
  SELECT 'booking', 'b-' || n, 'travel', v.id, 1, CASE WHEN phase = 'running' THEN 'active' ELSE 'done' END, phase,
    CASE phase WHEN 'running' THEN '{steps.charge}' WHEN 'completed' THEN '{completed}' ELSE '{failed}' END::text[],
    CASE phase WHEN 'compensated' THEN '{"context":{"error":{"step":"charge","reason":"error"}}}' ELSE '{}' END::json,
    'c', at, CASE WHEN phase <> 'running' THEN at + interval '2 s' END
  FROM sagascope.machine_version v, generate_series(1, ${count}) n, LATERAL (
    SELECT now() - interval '6 days 1 minute' + interval '6 days' * n / ${count} AS at,
      CASE WHEN n > ${count - ACTIVE} THEN 'running' WHEN n % 20 = 0 THEN 'compensated' ELSE 'completed' END AS phase) saga;
  INSERT INTO sagascope.history
    (machine_id, subject, revision, at, chart_id, cause_kind, cause_id, event, transitions, entered, states, phase, snapshot, worker_id)
  SELECT machine_id, subject, 1, started_at, chart_id, 'effect', 'e', 'done', '[]', states, states, phase, '{}', 'w' FROM sagascope.instance;
  UPDATE sagascope.saga_failure SET fingerprint = 'f' || abs(hashtext(subject) % 3), step = 'charge', reason = 'error', error = 'declined';
  TRUNCATE sagascope.left_effect_change`;

/** The blocks of tables and indexes that a machine's page reads among this many sagas. */
async function countBlocksRead(sagas: number): Promise<number> {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const pool = database.openPool(1); // one connection, so that its statistics can be flushed
  await registerProject(fromPgPool(pool), defineProject({ name: "travel", machines: [booking] }));
  await pool.query(insertSagas(sagas));
  await pool.query("ANALYZE");
  while (await tallyOutcomes(fromPgPool(pool)));
  await pool.query("VACUUM ANALYZE");
  await pool.query(`
    DO $$ DECLARE name regclass; BEGIN
      FOR name IN SELECT relid FROM pg_stat_user_tables WHERE n_live_tup > 1000 LOOP
        EXECUTE format('ALTER TABLE %s SET (autovacuum_enabled = off)', name);
      END LOOP;
    END $$`);
  const soFar = async (): Promise<number> => {
    await pool.query("SELECT pg_stat_force_next_flush()");
    const { rows } = await pool.query(`
      SELECT sum(heap_blks_read + heap_blks_hit + coalesce(idx_blks_read + idx_blks_hit, 0)) AS blocks FROM pg_statio_user_tables`);
    return Number(rows[0].blocks);
  };
  const prisma = makePrisma(pool);
  const before = await soFar();
  await getMachine(prisma, "booking", undefined);
  const report = await getReport(
    prisma,
    "booking",
    undefined,
    periodsOf({ range: "7d" }, new Date()),
  );
  expect([report.started.current, report.outcomes.refused.current]).toEqual([
    sagas,
    (sagas - ACTIVE) / 20,
  ]);
  return (await soFar()) - before;
}

it("a machine's page reads at most three times as much among ten times as many sagas", async () => {
  const [small, large] = [await countBlocksRead(SMALL), await countBlocksRead(10 * SMALL)];
  stderr.write(`${small} blocks among ${SMALL} sagas, ${large} among ${10 * SMALL}\n`);
  expect(large / small).toBeLessThanOrEqual(3);
}, 900_000);
