import { createClient, defineProject, RetryPolicy, sagaBuilder } from "@sagascope/core";
import { findCommand, readRepairResult } from "@sagascope/core/internal";
import { createTestDatabase, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import { expect, it, onTestFinished } from "vitest";
import { runInProcess } from "../testing/run-in-process.ts";

const PATIENT = { timeout: 30_000, interval: 20 };

/** Three attempts to reserve time out, and one of them then succeeds with `r-1`. */
async function start() {
  const attempts: ((reservation: string) => void)[] = [];
  const releases: {
    key: string;
    result: unknown;
    finish: () => void;
    fail: (error: Error) => void;
  }[] = [];
  const order = sagaBuilder("order")
    .step("reserve", {
      timeoutMs: 2_000,
      compensateTimeoutMs: 300_000,
      retry: new RetryPolicy({ maxAttempts: 3, baseMs: 1 }),
      compensateRetry: new RetryPolicy({ maxAttempts: 1 }),
      invoke: () => new Promise<string>((resolve) => attempts.push(resolve)),
      compensate: ({ idempotencyKey: key, result }) =>
        new Promise<void>((finish, fail) => releases.push({ key, result, finish, fail })),
    })
    .machine();
  const database = await createTestDatabase();
  const sql = fromPgPool(database.pool);
  const engine = await startTestEngine(
    database,
    defineProject({ name: "shop", machines: [order] }),
    {
      leaseMs: 300_000,
      timings: { effectLeaseMs: 300_000 },
    },
  );
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await engine.stop(0);
    await client.close();
    await database.drop();
  });
  const letter = async () => {
    const { rows } = await database.pool.query(
      `SELECT id, occurrences, resolved_at IS NULL AS "isOpen" FROM sagascope.dead_letter WHERE reason = 'unknown_outcome'`,
    );
    return rows[0];
  };
  const land = async (reservation: string) => {
    const { occurrences } = await letter();
    attempts.pop()?.(reservation);
    await expect.poll(letter, PATIENT).toMatchObject({ occurrences: occurrences + 1 });
  };
  const replay = async (flags: string[], meanwhile?: () => Promise<void>) => {
    const count = releases.length;
    const argv = [
      "dlq",
      "replay",
      (await letter()).id,
      "--no-dry-run",
      "--yes",
      "--reason",
      "test",
      ...flags,
    ];
    const run = runInProcess(database.url, argv);
    await expect.poll(() => releases, PATIENT).toHaveLength(count + 1);
    await meanwhile?.();
    releases[count]?.finish();
    return run;
  };

  await client.start(order, "o-1");
  await expect.poll(letter, PATIENT).toBeDefined();
  expect(attempts).toHaveLength(3);
  await land("r-1");
  return { database, sql, releases, letter, land, replay };
}

it("a replay succeeds only if it resolves its dead letter, and the next one undoes the latest result", async () => {
  const { database, sql, releases, letter, land, replay } = await start();
  expect(await replay([], () => land("r-2"))).toMatchObject({
    code: 1,
    remarks: expect.stringContaining("left the dead letter open"),
  });
  expect(await letter()).toMatchObject({ isOpen: true });

  expect(await replay(["--force"])).toMatchObject({ code: 0 });
  expect(await letter()).toMatchObject({ isOpen: false });
  expect(releases).toMatchObject([
    { key: expect.stringContaining("/late/"), result: "r-1" },
    { key: expect.stringContaining("/late-2/"), result: "r-2" },
  ]);

  // Neither the resolution nor a reopening changes an earlier replay's result.
  await land("r-3");
  const { rows } = await database.pool.query(
    "SELECT id FROM sagascope.operator_command ORDER BY requested_at",
  );
  const results = rows.map(async ({ id }) => {
    const command = await findCommand(sql, id);
    return command && readRepairResult(sql, command);
  });
  expect(await Promise.all(results)).toMatchObject([{ status: "failed" }, { status: "succeeded" }]);
});

it("a replay fails if it only repeats one whose response was lost before a further success", async () => {
  const { releases, letter, land, replay } = await start();
  const lost = Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
  expect(await replay([], async () => releases[0]?.fail(lost))).toMatchObject({ code: 1 });
  await land("r-2");

  expect(await replay([])).toMatchObject({
    code: 1,
    remarks: expect.stringContaining("left the dead letter open"),
  });
  expect(await letter()).toMatchObject({ isOpen: true });

  expect(await replay(["--force"])).toMatchObject({ code: 0 });
  expect(await letter()).toMatchObject({ isOpen: false });
  expect(releases).toMatchObject([
    { key: expect.stringContaining("/late/"), result: "r-1" },
    { key: releases[0]?.key, result: "r-1" },
    { key: expect.stringContaining("/late-2/"), result: "r-2" },
  ]);
});
