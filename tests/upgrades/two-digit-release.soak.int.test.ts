// As text, 0.10.0 sorts before 0.9.0.
import { createTestDatabase } from "@sagascope/core/testing";
import { expect, it, onTestFinished } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { RELEASE } from "../../packages/core/src/kernel/release.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { SETTINGS } from "../compatibility/released-database.ts";
import { startBank } from "./bank.ts";

const PROJECT = new URL("./shop-project.ts", import.meta.url);

it("0.9.0 and this release agree on which of them is newer", { timeout: 600_000 }, async () => {
  const previous = await installRelease("0.9.0");
  const bank = await startBank();
  const { url, pool, drop } = await createTestDatabase();
  const client = createClient({ databaseUrl: url });
  const old = previous.startWorker(url, bank.urlFor("0.9.0"), PROJECT, SETTINGS);
  const fresh = startWorker(url, bank.urlFor(RELEASE), PROJECT, SETTINGS);
  onTestFinished(async () => {
    await Promise.all([old.kill(), fresh.kill(), client.close()]);
    bank.close();
    await Promise.all([previous.remove(), drop()]);
  });
  const settings = { ...SETTINGS, DATABASE_URL: url };
  const runOld = (...argv: string[]) => previous.run(argv, settings);
  const runNew = (...argv: string[]) => runHere(settings, argv);
  const oldest = async () => (await pool.query("TABLE sagascope.oldest_release")).rows[0].release;
  await Promise.all([old.started, fresh.started]);

  for (const run of [runOld, runNew])
    expect((await run("doctor")).stdout).toContain(
      `0.9.0 (1 worker of 'shop'), ${RELEASE} (1 worker of 'shop')`,
    );
  expect(await runOld("migrate", "--require", RELEASE)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("from 0.6.0 to 0.9.0"),
  });
  expect(await runOld("migrate", "--require", "0.9.0")).toMatchObject({ code: 0 });
  expect(await runNew("migrate", "--require", RELEASE)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("(1 of project 'shop' on 0.9.0)"),
  });
  expect(await oldest()).toBe("0.9.0");

  old.terminate();
  expect(await old.ended).toBe(0);
  expect(await runNew("migrate", "--require", RELEASE)).toMatchObject({ code: 0 });
  const refusal = `requires Sagascope ${RELEASE} or newer, but this process runs 0.9.0`;
  await expect(
    previous.startWorker(url, bank.urlFor("0.9.0"), PROJECT, SETTINGS).started,
  ).rejects.toThrow(refusal);
  expect((await runOld("dlq", "list")).stderr).toContain(refusal);
  await runOld("migrate", "--require", "0.9.0");
  await runNew("migrate", "--require", "0.9.0");
  expect(await oldest()).toBe(RELEASE);

  // Neither doctor nor the worker takes the required release for one before 0.7.0, which stores results differently.
  expect((await runNew("doctor")).stdout).not.toContain("still allows releases before");
  await client.start("order", "large", { order: "large" });
  await client.result("order", "large", { timeoutMs: 120_000 });
  expect((await pool.query("SELECT FROM sagascope.effect WHERE is_result")).rows).not.toEqual([]);
});
