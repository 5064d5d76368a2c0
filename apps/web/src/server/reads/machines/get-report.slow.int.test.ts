import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import {
  type Client,
  createClient,
  defineProject,
  defineSaga,
  type Engine,
  NonRetryableError,
} from "@sagascope/core";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { indexLeftEffects } from "../../../../../../packages/core/src/stores/postgres/left-effects/index-left-effects.ts";
import { purgeBefore } from "../../../../../../packages/core/src/stores/postgres/retention/purge.ts";
import { groupFailures } from "../../../../../../packages/core/src/stores/postgres/saga-failures/group-failures.ts";
import { runHere } from "../../../../../worker/src/cli/testing/run-here.ts";
import { narrowDatabase } from "../../access/narrow-database.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { callerAs } from "../../trpc/testing/caller-as.ts";
import { getReport } from "./get-report.ts";
import { periodsOf } from "./report-periods.ts";
import { expectReport, type Known, readExport, tallyAll } from "./testing/expect-report.ts";

const REAL = { dryRun: false, reason: "checked with the bank" };
const SECRET = "hunter2hunter2";
const QUEUED_MS = 3_600_000;

/** The errors that calls throw, by `subject/call`. */
const faults = new Map<string, Error>([
  ["declined-1/charge", new NonRetryableError(`card 4711 declined, password=${SECRET}`)],
  ["declined-2/charge", new NonRetryableError(`card 815 declined, password=${SECRET}`)],
  ["sold-out/hotel", new NonRetryableError("sold out\0")],
  ["no-refund/ticket", new NonRetryableError("no seat")],
  ["no-refund/refund", new NonRetryableError("the bank refuses")],
  ["mailed/archive", new NonRetryableError("full")],
  ["bug/charge", new NonRetryableError("amount is not a function")],
]);
const call =
  (name: string) =>
  async ({ subject }: { readonly subject: string }): Promise<string> => {
    const fault = faults.get(`${subject}/${name}`);
    if (fault) throw fault;
    return name;
  };
const step = (name: string, undo = "release") => ({ invoke: call(name), compensate: call(undo) });
const booking = defineSaga("booking")
  .parallel("hold", { flight: step("flight"), hotel: step("hotel") })
  .step("charge", { ...step("charge", "refund"), pauseOn: (error) => /amount/.test(String(error)) })
  .step("ticket", step("ticket"))
  .machine();
const notice = defineSaga("notice")
  .step("mail", { invoke: call("mail") })
  .step("archive", step("archive"))
  .machine();

const STEPS = ["flight", "hotel", "charge", "ticket"];
const known = new Map<string, Omit<Known, "subject">>([
  ["queued", { outcome: "completed", reached: STEPS }],
  ["declined-1", { outcome: "refused", reached: STEPS.slice(0, 3), stoppedAt: "charge" }],
  ["declined-2", { outcome: "refused", reached: STEPS.slice(0, 3), stoppedAt: "charge" }],
  ["sold-out", { outcome: "refused", reached: STEPS.slice(0, 2), stoppedAt: "hotel" }],
  ["no-refund", { outcome: "needs_person", reached: STEPS, stoppedAt: "charge" }],
  ["bug", { outcome: "needs_person", reached: STEPS.slice(0, 3), stoppedAt: "charge" }],
]);

let database: WebTestDatabase;
let engine: Engine;
let client: Client;
const api = () => callerAs("responder", database);
const run = (text: string) => database.pool.query(text);

const hasStatus = (machineId: string, subject: string, status: string) =>
  eventually(
    `${subject} to be ${status}`,
    async () => (await client.get(machineId, subject))?.shownStatus === status,
  );

async function check(isThorough = false) {
  const all = [...known].map(([subject, one]) => ({ subject, ...one }));
  await expectReport(database, "booking", all, false);
  const sql = fromPgPool(database.pool);
  while ((await groupFailures(sql)) || (await indexLeftEffects(sql)));
  await tallyAll(database);
  return expectReport(database, "booking", all, isThorough);
}

beforeAll(async () => {
  database = await openTestDatabase();
  const project = defineProject({ name: "travel", machines: [booking, notice] });
  await (await startTestEngine(database, project)).stop();
  client = createClient({ databaseUrl: database.url });
  await client.start("booking", "queued", {});
  await run(
    `UPDATE sagascope.delivery SET created_at = created_at - ${QUEUED_MS} * interval '1 ms'`,
  );
  engine = await startTestEngine(database, project);
  for (const subject of [...known.keys()].slice(1)) await client.start("booking", subject, {});
  await client.start("notice", "mailed", {});
  await hasStatus("booking", "bug", "paused");
  await eventually(
    "the other sagas to end",
    async () =>
      (await database.prisma.instance.count({ where: { status: "done" } })) === known.size,
  );
}, 120_000);
afterAll(async () => {
  await client.close();
  await engine.stop();
  await database.drop();
});

it("groups the reasons at each step, with their errors masked", async () => {
  const { steps } = await check(true);
  const reasons = steps.find(({ name }) => name === "charge")?.reasons ?? [];
  expect(reasons.map(({ current, label }) => `${current} ${label}`).sort()).toEqual([
    expect.stringMatching(/^1 Compensation failed: .*the bank refuses/),
    expect.stringMatching(/^1 Dead letter: .*amount is not a function/),
    expect.stringMatching(/^2 .*card \D+ declined/),
  ]);
  const exported = await readExport(database, "booking");
  expect(exported).toContainEqual(
    expect.objectContaining({
      reason: "error",
      error: expect.stringContaining("card 4711 declined"),
    }),
  );
  expect(JSON.stringify([steps, exported])).not.toContain(SECRET);
  expect(
    JSON.stringify((await run("SELECT t::text FROM sagascope.outcome_tally t")).rows),
  ).not.toMatch(/declined|sold/);
});

it("answers how many failed, where, and how long they took with the manual's queries", async () => {
  const page = new URL("../../../../../../docs/how-to/report-on-a-week.md", import.meta.url);
  const [failures = "", durations = ""] = readFileSync(page, "utf8").match(/^SELECT [^;]+/gm) ?? [];
  expect((await run(failures)).rows.map((row) => Object.values(row).join(" ")).sort()).toEqual([
    "needs_person charge compensation 1",
    "needs_person charge paused 1",
    "refused charge error 2",
    "refused hotel error 1",
  ]);
  const { rows } = await run(durations);
  expect(rows.map(({ outcome, orders }) => `${outcome} ${orders}`)).toEqual([
    "completed 1",
    "needs_person 1",
    "refused 3",
  ]);
  expect(rows[0].median_ms).toBeGreaterThanOrEqual(QUEUED_MS);
  expect(rows[2].p95_ms).toBeLessThan(QUEUED_MS);
});

it("gives the accepted time to the CLI's list, the console's list and the instance's page", async () => {
  const { stdout } = await runHere({ DATABASE_URL: database.url }, ["instances", "list", "--json"]);
  const { rows } = await api().instances.list({ filter: { machine: "booking" } });
  const page = await api().instances.get({ machineId: "booking", subject: "queued" });
  const waits = [...JSON.parse(stdout).instances, ...rows, page]
    .filter(({ subject }) => subject === "queued")
    .map(({ acceptedAt, finishedAt }) => +new Date(finishedAt) - +new Date(acceptedAt));
  expect(waits.map((ms) => ms >= QUEUED_MS)).toEqual([true, true, true]);
});

it("counts the wait for a worker in the duration", async () => {
  const { whole, queued, steps } = (await api().machines.report({ machineId: "booking" })).durations
    .current;
  const [first] = await readExport(database, "booking");
  expect(first?.durationMs).toBeGreaterThan(QUEUED_MS);
  expect(whole?.p95Ms).toBe(first?.durationMs);
  expect(whole?.medianMs).toBeLessThan(QUEUED_MS);
  expect(queued?.p95Ms).toBeGreaterThanOrEqual(QUEUED_MS);
  expect(steps.map(({ path }) => path).sort()).toEqual(STEPS.toSorted());
});

it("shows a limited role only its own machines", async () => {
  const { prisma } = narrowDatabase(database.pool, ["notice"]);
  const periods = periodsOf({ range: "24h" }, new Date());
  expect((await getReport(prisma, "notice", undefined, periods)).started.current).toBe(1);
  expect((await getReport(prisma, "booking", undefined, periods)).started.current).toBe(0);
  expect(await readExport({ ...database, prisma }, "notice")).toMatchObject([
    { failedStep: "archive" },
  ]);
});

it("lets a database role read the view without any privilege on the tables", async () => {
  const session = await database.pool.connect();
  onTestFinished(() => session.query("ROLLBACK").then(() => session.release()));
  const role = `reader_${randomUUID().slice(0, 8)}`;
  await session.query(`BEGIN; CREATE ROLE ${role}; GRANT USAGE ON SCHEMA sagascope TO ${role};
    GRANT SELECT ON sagascope.instance_report TO ${role}; SET LOCAL ROLE ${role}`);
  expect((await session.query("SELECT * FROM sagascope.instance_report")).rows).toHaveLength(
    known.size + 1,
  );
});

it("follows a deploy that lets a step's effect remain", async () => {
  const mailed = { subject: "mailed", reached: ["mail", "archive"], stoppedAt: "archive" };
  await expectReport(database, "notice", [{ ...mailed, outcome: "needs_person" }], false);
  await run("UPDATE sagascope.machine SET may_remain = '{mail}' WHERE machine_id = 'notice'");
  await expectReport(database, "notice", [{ ...mailed, outcome: "refused" }], false);
});

it("counts a tallied saga once after it is restarted", async () => {
  faults.delete("declined-2/charge");
  await api().operations.restart({ machineId: "booking", subject: "declined-2", ...REAL });
  await hasStatus("booking", "declined-2", "completed");
  known.set("declined-2", { outcome: "completed", reached: STEPS });
  await check();
});

it("counts an undone saga once, as cancelled, with the duration that it had when it completed", async () => {
  const [completed] = await readExport(database, "booking");
  await client.undo("booking", "queued", { reason: "the customer cancelled" });
  await hasStatus("booking", "queued", "cancelled");
  known.set("queued", { outcome: "cancelled", reached: STEPS });
  await check(true);
  const [undone] = await readExport(database, "booking");
  const { rows } = await run(
    "SELECT at FROM sagascope.history WHERE subject = 'queued' AND phase = 'completed'",
  );
  expect(undone).toMatchObject({ reason: "undone", acceptedAt: completed?.acceptedAt });
  expect(undone?.durationMs).toBeCloseTo(rows[0].at - Date.parse(`${undone?.acceptedAt}`), -0.5);
});

it("counts a tallied saga as needing a person only while its unknown outcome is open", async () => {
  await run(
    `UPDATE sagascope.dead_letter SET subject = 'declined-1', reason = 'unknown_outcome' WHERE subject = 'no-refund'`,
  );
  const before = known.get("declined-1") as Known;
  known.set("declined-1", { ...before, outcome: "needs_person" });
  await check();
  await run(
    "UPDATE sagascope.dead_letter SET resolved_at = now(), resolution = 'resolved' WHERE subject = 'declined-1'",
  );
  known.set("declined-1", before);
  await check();
});

it("counts a saga whose transaction commits after later sagas have finished", async () => {
  const session = await database.pool.connect();
  onTestFinished(() => session.release());
  await session.query(`BEGIN;
    INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id, finished_at)
    SELECT machine_id, 'late', project, chart_id, 1, status, phase, states, '{}', 'late', clock_timestamp()
    FROM sagascope.instance WHERE subject = 'declined-2'`);
  await client.start("booking", "punctual", {});
  await hasStatus("booking", "punctual", "completed");
  await tallyAll(database);
  await session.query("COMMIT");
  for (const subject of ["late", "punctual"])
    known.set(subject, { outcome: "completed", reached: STEPS });
  await check();
});

it("counts again after the database's clock has gone back", async () => {
  await run("UPDATE sagascope.outcome_progress SET tallied_before = now() + interval '1 hour'");
  await client.start("booking", "rewound", {});
  await hasStatus("booking", "rewound", "completed");
  known.set("rewound", { outcome: "completed", reached: STEPS });
  await check();
});

it("keeps a saga's funnel when its history is deleted, and says that it is", async () => {
  await run("UPDATE sagascope.history SET at = at - interval '3 days' WHERE subject = 'sold-out'");
  await run(
    "UPDATE sagascope.instance SET started_at = started_at - interval '3 days' WHERE subject = 'sold-out'",
  );
  await tallyAll(database);
  await purgeBefore(fromPgPool(database.pool), { history: new Date(Date.now() - 86_400_000) });
  expect((await check()).withoutHistory.current).toBe(1);
});
