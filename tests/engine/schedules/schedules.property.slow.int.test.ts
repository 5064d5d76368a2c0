import fc from "fast-check";
import { expect, it, onTestFinished } from "vitest";
import { actOnSchedule } from "../../../packages/core/src/stores/postgres/schedules/act-on-schedule.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openPostgresBackend } from "../simulation/postgres-backend.ts";
import { PROJECT } from "../simulation/project.ts";
import { judgeSchedule, SCHEDULE } from "./judge.ts";

it.each(fc.sample(fc.noBias(fc.nat()), sized(3, 60)))(
  "on PostgreSQL, every occurrence runs or is listed as skipped, a replay starts those that were missed, and only `allow` starts a run beside another (history %i)",
  async (seed) => {
    const backend = await openPostgresBackend();
    onTestFinished(backend.close);
    const { pool } = backend;
    const request = { project: PROJECT, name: SCHEDULE, actor: "operator", reason: "test" };
    const violations = await judgeSchedule(seed, {
      ...backend,
      act: (action) => actOnSchedule(fromPgPool(pool), { ...request, action }),
      readListing: async () =>
        (await pool.query("SELECT runs, skipped FROM sagascope.schedule")).rows[0],
    });
    expect(violations.join("\n")).toBe("");
  },
);
