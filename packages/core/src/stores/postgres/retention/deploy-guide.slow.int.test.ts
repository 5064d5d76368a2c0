import { readFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { NonRetryableError } from "../../../kernel/retry-errors.ts";
import { defineProject } from "../../../projects/define-project.ts";
import { defineSaga } from "../../../sagas/define-saga.ts";
import { tablesMentioning } from "../../../testing/fixtures/postgres/tables-mentioning.ts";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../../testing/fixtures/postgres/test-engine.ts";
import { requestCommand } from "../operations/request-command.ts";
import { freezeSelection } from "../replay-jobs/freeze-selection.ts";
import { startReplayJob } from "../replay-jobs/start-job.ts";
import { fromPgPool } from "../sql.ts";
import { postgresRetentionStore } from "./postgres-retention-store.ts";

const GUIDE = readFileSync(
  new URL("../../../../../../docs/how-to/deploy.md", import.meta.url),
  "utf8",
);
const DAY_MS = 86_400_000;
/** Moves every time in the schema back. The audit log cannot be changed. */
const AGE = `DO $$ DECLARE t record; BEGIN
  FOR t IN SELECT unnest(ARRAY['event', 'history']) AS name LOOP
    EXECUTE format('CREATE TABLE sagascope.%I PARTITION OF sagascope.%I FOR VALUES FROM (%L) TO (%L)',
      t.name || '_old', t.name, now() - interval '101 days', now() - interval '99 days');
  END LOOP;
  FOR t IN SELECT c.relname, string_agg(format('%1$I = %1$I - interval ''100 days''', a.attname), ', ') AS times
    FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid AND a.atttypid = 'timestamptz'::regtype
    WHERE c.relnamespace = 'sagascope'::regnamespace AND c.relkind IN ('r', 'p') AND NOT c.relispartition AND c.relname <> 'audit' GROUP BY 1
  LOOP EXECUTE format('UPDATE sagascope.%I SET %s', t.relname, t.times); END LOOP;
END $$`;

it("the deploy guide's retention leaves a finished order's data only in the audit log, and keeps open dead letters", async () => {
  const [, days, names = ""] = /'SAGASCOPE_KEEP_%s=(\d+)d\\n' ([A-Z ]+) >>/.exec(GUIDE) ?? [];
  const policy = Object.fromEntries(
    names.split(" ").map((name) => [name.toLowerCase(), Number(days) * DAY_MS]),
  );
  const [, letterDays] = /letterRetention: \{ resolvedMs: (\d+) \* 86_400_000 \}/.exec(GUIDE) ?? [];
  let isUp = false;
  const order = defineSaga<{ customer: string }>("order")
    .step("ship", {
      async invoke({ context }) {
        if (!isUp) throw new NonRetryableError(`no label for ${context.input.customer}`);
      },
      pauseOn: () => true,
    })
    .waitFor("pickup", { event: "PICKED" })
    .machine();
  const project = defineProject({
    name: "shop",
    topics: ["in", "events"],
    machines: [{ ...order, searchable: ["customer"] }],
    routes: [
      { topic: "in", type: "placed", machine: "order", event: "sagascope.start", starts: true },
    ],
    letterRetention: { resolvedMs: Number(letterDays) * DAY_MS },
  });
  const database = await createTestDatabase();
  const { pool } = database;
  const sql = fromPgPool(pool);
  let engine = await startTestEngine(database, project);
  onTestFinished(() => engine.stop(0).then(() => database.drop()));
  const until = (rows: string, count: number) =>
    eventually(
      rows,
      async () => (await pool.query(`SELECT FROM sagascope.${rows}`)).rowCount === count,
    );

  await publish(pool, "in", "placed", "o-1", {
    customer: "Ilse Varnow",
    cardNumber: "4111 1111 1111 1111",
  });
  await publish(pool, "in", "placed", "o-2", { customer: "Omar Teviot" });
  await until("dead_letter WHERE sealed IS NOT NULL", 2);
  isUp = true;
  const by = { project: "shop", actor: "ada", dryRun: false, reason: "Ilse Varnow rang" };
  const { id, hash } = await freezeSelection(sql, { ...by, filter: { subject: "o-1" } });
  await startReplayJob(sql, { ...by, selectionId: id, hash });
  await until("replay_job WHERE state = 'done'", 1);
  const action = { kind: "send", event: "PICKED", payload: { by: "Ilse Varnow" } } as const;
  await requestCommand(sql, {
    ...by,
    kind: "instance",
    target: { machineId: "order", subject: "o-1" },
    action,
  });
  await until("instance WHERE phase = 'completed'", 1);
  await until("delivery", 0);
  await engine.stop(0);
  expect(await tablesMentioning(pool, "Varnow")).toEqual(
    expect.arrayContaining([
      "dead_letter",
      "event",
      "letter_selection",
      "operator_command",
      "replay_job",
    ]),
  );

  await pool.query(AGE);
  const retention = { store: postgresRetentionStore(sql), policy };
  engine = await startTestEngine(database, project, { retention, timings: { upkeepMs: 200 } });
  await expect
    .poll(() => tablesMentioning(pool, "Varnow"), { timeout: 60_000, interval: 500 })
    .toEqual(["audit_value"]);
  expect((await pool.query("SELECT subject FROM sagascope.dead_letter")).rows).toEqual([
    { subject: "o-2" },
  ]);
}, 120_000);
