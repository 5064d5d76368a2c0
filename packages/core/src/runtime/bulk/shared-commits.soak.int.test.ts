import { afterAll, beforeAll, expect, it } from "vitest";
import { findBrokenRow } from "../../operations/audit/audit-chain.ts";
import { listAudit } from "../../stores/postgres/audit/list-audit.ts";
import { freezeSelection } from "../../stores/postgres/replay-jobs/freeze-selection.ts";
import { startReplayJob } from "../../stores/postgres/replay-jobs/start-job.ts";
import { fromPgPool, type SqlPool } from "../../stores/postgres/sql.ts";
import { replayJobEnd } from "../../testing/fixtures/operations/replay-job-end.ts";
import {
  type CountingPool,
  makeCountingPool,
} from "../../testing/fixtures/postgres/counting-pool.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../testing/fixtures/postgres/test-engine.ts";
import { type Till, tillProject } from "../../testing/fixtures/sagas/till-project.ts";
import type { Engine } from "../engine.ts";

const SUBJECTS = 50;

const till: Till = { isBroken: false };
let database: TestDatabase;
let sql: SqlPool;
let engine: Engine;
let counting: CountingPool;

beforeAll(async () => {
  database = await createTestDatabase();
  sql = fromPgPool(database.pool);
  engine = await startTestEngine(database, tillProject(till), {
    leaseMs: 60_000,
    wrapPool(pool) {
      counting = makeCountingPool(pool);
      return counting.pool;
    },
  });
});
afterAll(async () => {
  await engine.stop();
  await database.drop();
});

const column = async (text: string, ...values: unknown[]): Promise<unknown[]> =>
  (await database.pool.query({ text, values, rowMode: "array" })).rows.map(([value]) => value);

const openSubjects = (prefix: string) =>
  column(
    "SELECT subject FROM sagascope.dead_letter WHERE starts_with(subject, $1) AND resolved_at IS NULL ORDER BY 1",
    prefix,
  );

/**
 * Create two dead letters for each subject. The first dead letter of the subject `counterfeit` fails again when it is
 * replayed.
 */
async function deadLetter(prefix: string, counterfeit?: string): Promise<void> {
  till.isBroken = true;
  const subjects = Array.from({ length: SUBJECTS }, (_subject, at) => `${prefix}${at}`);
  for (const n of [1, 2]) {
    await Promise.all(
      subjects.map((subject) =>
        publish(database.pool, "commands", "pay", subject, {
          n,
          counterfeit: n === 1 && subject === counterfeit,
        }),
      ),
    );
  }
  await eventually(
    "dead letters",
    async () => (await openSubjects(prefix)).length === 2 * SUBJECTS,
  );
  till.isBroken = false;
}

async function replay(subject: string, dryRun = false) {
  const actor = "mara";
  const selection = await freezeSelection(sql, { project: "shop", filter: { subject }, actor });
  counting.take();
  const id = await startReplayJob(sql, {
    selectionId: selection.id,
    hash: selection.hash,
    actor,
    reason: "fixed",
    dryRun,
    canary: 0,
    parallel: SUBJECTS,
  });
  const job = await replayJobEnd(sql, id);
  const statements = counting.take().flat();
  return { job, sent: (name: string) => statements.filter((one) => one === name).length };
}

async function expectAudited(jobId: string, outcomes: Record<string, number>): Promise<void> {
  const chain = await listAudit(sql, { limit: 10_000 });
  expect(findBrokenRow(chain)).toBeUndefined();
  const own = chain.filter(({ detail }) => JSON.parse(detail).jobId === jobId);
  expect(new Set(own.map(({ target }) => target)).size).toBe(own.length);
  const found: Record<string, number> = {};
  for (const { outcome } of own) found[outcome] = (found[outcome] ?? 0) + 1;
  expect(found).toEqual(outcomes);
}

it("concurrent replays share their reads and their commit, and each has its own audit entry", async () => {
  await deadLetter("shared-");
  const { job, sent } = await replay("shared-");
  expect(job).toMatchObject({ state: "done", succeeded: 100 });
  const shared = ["find dead letters", "load instances", "finish commands", "resolve dead letters"];
  expect(shared.map(sent)).toEqual([2, 2, 2, 2]);
  expect(sent("append audit")).toBe(3); // the third append records the end of the job
  await expectAudited(job.id, { processed: 100 });
  const checks = "SELECT DISTINCT result ->> 'checks' FROM sagascope.operator_command";
  expect(await column(`${checks} WHERE parameters ->> 'jobId' = $1`, job.id)).toEqual(["[]"]);
});

it("a bulk dry run loads instances in batches", async () => {
  await deadLetter("dry-");
  const { job, sent } = await replay("dry-", true);
  expect(job).toMatchObject({ state: "done", succeeded: 100 });
  expect(sent("load instances")).toBeLessThan(SUBJECTS);
  expect(await openSubjects("dry-")).toHaveLength(100);
});

it("a failed replay in a bulk replay blocks only the later dead letters of its own subject", async () => {
  await deadLetter("failing-", "failing-25");
  const { job, sent } = await replay("failing-");
  expect(job).toMatchObject({ state: "done", succeeded: 98, failed: 1, held: 1 });
  expect(sent("finish commands")).toBe(2);
  expect(await openSubjects("failing-")).toEqual(["failing-25", "failing-25"]);
  await expectAudited(job.id, { processed: 98, dead_lettered: 1 });
});

it("when one replay's conflict rolls back a shared commit, the other replays in that commit are each applied once", async () => {
  await deadLetter("conflict-");
  await database.pool.query(`
    CREATE FUNCTION conflict() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE unique_violation; END $$;
    CREATE TRIGGER conflict BEFORE INSERT ON sagascope.history
      FOR EACH ROW WHEN (new.subject = 'conflict-25') EXECUTE FUNCTION conflict()`);
  const { job } = await replay("conflict-");
  expect(job).toMatchObject({ state: "done", succeeded: 98, failed: 1, held: 1 });
  expect(await openSubjects("conflict-")).toEqual(["conflict-25", "conflict-25"]);
  expect(
    await column(
      "SELECT snapshot -> 'context' -> 'coins' FROM sagascope.instance WHERE subject LIKE 'conflict-%'",
    ),
  ).toEqual(Array.from({ length: SUBJECTS - 1 }, () => [1, 2]));
  await expectAudited(job.id, { processed: 98, failed: 1 });
});
