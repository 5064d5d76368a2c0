import { readFileSync, writeFileSync } from "node:fs";
import { beforeAll, expect, it } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import { migrate } from "../../prisma/src/migrate.ts";
import { SETTINGS } from "./released-database.ts";
import { SOON, useFormat } from "./use-format.ts";

const FOR_REAL = ["--no-dry-run", "--yes", "--reason", "as advised"];

const fixture = useFormat("format-4", "TRAVEL_BOOKS");

beforeAll(async () => {
  await migrate(fixture.database.url);
  writeFileSync(fixture.books, ""); // count only the refunds that follow the advice
  await fixture.startWorker();
});

async function cli(...argv: string[]): Promise<string> {
  const run = await runHere({ ...SETTINGS, DATABASE_URL: fixture.database.url }, argv);
  expect(run.code, run.stderr).toBe(0);
  return run.stdout;
}

/** Wait until a family needs an operator or has finished, and return its diagnosis's status. */
async function settledStatusOf(subject: string): Promise<string> {
  let status = "";
  await expect
    .poll(async () => {
      const busy = await fixture.database.pool.query(
        "SELECT FROM sagascope.operator_command WHERE finished_at IS NULL",
      );
      status = JSON.parse(await cli("diagnose", subject, "--json")).diagnosis.status;
      return busy.rowCount === 0 && ["blocked", "finished"].includes(status);
    }, SOON)
    .toBe(true);
  return status;
}

it("a family with a dead letter at each level shows one cause, under its steps' names", async () => {
  const text = await cli("instances", "show", "trip/stuck");
  expect(text.match(/^dead letter: /gm)).toHaveLength(1);
  expect(text).toMatch(
    /^book .*\n {2}hold .*\n {2}pay .*\n {4}charge +applied .* compensation: declined$/m,
  );
  expect(text).toContain(
    "In its child saga booking › payment (booking/trip/stuck/book/1/pay/1), the compensation of charge failed (declined).",
  );
  const report = await cli("instances", "resume", "trip/stuck");
  expect(report).toMatch(/^cause +payment\/booking\/trip\/stuck\/book\/1\/pay\/1$/m);
  expect(report).toMatch(/^states +compensationFailed → undo charge\ncalls +undo charge$/m);
});

it.each([
  ["stuck", "compensated", 1],
  ["stuck-inside", "compensated", 1],
  ["lost", "compensated", 1],
  ["paused", "completed", 0],
  ["pivot", "completed", 0],
])("the printed advice settles '%s' as %s", async (subject, status, refunds) => {
  for (let round = 0; round < 5 && (await settledStatusOf(subject)) === "blocked"; round += 1) {
    const [, command = ""] =
      /^next: sagascope ([^#\n]*)/m.exec(await cli("diagnose", subject)) ?? [];
    await cli(
      ...command
        .replace(/no-effect\S*/, "undone")
        .trim()
        .split(" "),
      ...FOR_REAL,
    );
  }
  expect(await settledStatusOf(subject)).toBe("finished");
  expect(await cli("diagnose", subject)).toMatch(new RegExp(`^${status}: `));
  expect(
    readFileSync(fixture.books, "utf8")
      .split(`\n`)
      .filter((line) => line.startsWith(`${subject} refund `)),
  ).toHaveLength(refunds);
  const open = await fixture.database.pool.query(
    "SELECT subject FROM sagascope.dead_letter WHERE resolved_at IS NULL AND (subject = $1 OR subject LIKE '%trip/' || $1 || '/%')",
    [subject],
  );
  expect(open.rows).toEqual([]);
});

it.each(["skipped", "flat-skipped"])(
  "the skipped refund of '%s' is shown as an effect that remains",
  async (subject) => {
    expect(await cli("diagnose", subject)).toMatch(/^effect_remains: [\s\S]*charge +unanswered /);
  },
);

it("a resolution without an answer gets one, which the ledger and the status show", async () => {
  const [, id = ""] =
    /^next: sagascope dlq resolve (\S+) --answer /m.exec(await cli("diagnose", "resolved")) ?? [];
  await cli("dlq", "resolve", id, "--answer", "kept", ...FOR_REAL);
  expect(await cli("instances", "show", "order/resolved")).toMatch(
    /^status +effect_remains$[\s\S]*^charge +declared \(dead letter resolved, kept\)/m,
  );
});
