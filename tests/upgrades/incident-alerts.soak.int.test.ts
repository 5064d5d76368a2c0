import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { startOnCall } from "../faults/on-call.ts";
import { awaitEvaluation } from "../faults/progress.ts";
import { startBank } from "./bank.ts";

const PROJECT = new URL("./sleep-project.ts", import.meta.url);
const WAIT_MS = 120_000;

it("a worker of 0.7.0 neither holds back nor ends the alert of an incident, and evaluates its own rules", {
  timeout: 900_000,
}, async () => {
  const old = await installRelease("0.7.0");
  old.dropMigrations();
  const bank = await startBank();
  const { pool, url, drop } = await createTestDatabase({ upgraded: true });
  const client = createClient({ databaseUrl: url });
  const onCall = await startOnCall(pool);
  await onCall.subscribe();
  const older = old.startWorker(url, bank.urlFor("0.7.0"), PROJECT, onCall.settings);
  const workers = [older];
  onTestFinished(async () => {
    await Promise.all([...workers.map((worker) => worker.kill()), client.close()]);
    bank.close();
    onCall.close();
    await Promise.all([old.remove(), drop()]);
  });
  await older.started;
  await client.start("order", "paused", { order: "paused" });
  await awaitEvaluation({ pool, live: new Set([older]) });

  const newer = startWorker(url, bank.urlFor("current"), PROJECT, onCall.settings);
  workers.push(newer);
  await eventually("the incident's alert", async () => onCall.messages[0], WAIT_MS);
  newer.terminate();
  await newer.ended;

  await pool.query(`
    INSERT INTO sagascope.alert_rule (id, name, signal, threshold, channels, created_by)
    SELECT 'letters', 'letters', 'new-letter', 1, channels, created_by FROM sagascope.alert_rule`);
  await eventually("the old worker's alert", async () => onCall.messages[1], WAIT_MS);
  expect(onCall.messages).toMatchObject([
    { kind: "raised", signal: "incident" },
    { kind: "raised", signal: "new-letter" },
  ]);
  const { rows } = await pool.query(
    "SELECT silent_since, recovered_at FROM sagascope.alert WHERE signal = 'incident'",
  );
  expect(rows).toEqual([{ silent_since: null, recovered_at: null }]);
  expect(older.output()).not.toContain("alerts could not be evaluated");
});

it("a worker of 0.8.0 continues this release's alert after a rollback, and ends it", {
  timeout: 900_000,
}, async () => {
  const old = await installRelease("0.8.0");
  const bank = await startBank();
  const { pool, url, drop } = await createTestDatabase({ upgraded: true });
  const client = createClient({ databaseUrl: url });
  const onCall = await startOnCall(pool);
  await onCall.subscribe();
  const newer = startWorker(url, bank.urlFor("current"), PROJECT, onCall.settings);
  const workers = [newer];
  onTestFinished(async () => {
    await Promise.all([...workers.map((worker) => worker.kill()), client.close()]);
    bank.close();
    onCall.close();
    await Promise.all([old.remove(), drop()]);
  });
  await newer.started;
  await client.start("order", "paused", { order: "paused" });
  await eventually("the incident's alert", async () => onCall.messages[0], WAIT_MS);
  newer.terminate();
  await newer.ended;

  const older = old.startWorker(url, bank.urlFor("0.8.0"), PROJECT, onCall.settings);
  workers.push(older);
  await older.started;
  await awaitEvaluation({ pool, live: new Set([older]) });
  await pool.query("DELETE FROM sagascope.dead_letter; DELETE FROM sagascope.instance");
  const isOver = async () => {
    await pool.query(
      "UPDATE sagascope.alert SET silent_since = silent_since - interval '1 minute'",
    );
    return onCall.messages[1];
  };
  await eventually("the end of the alert", isOver, WAIT_MS);
  const { alertId } = onCall.messages[0] ?? {};
  expect(onCall.messages).toMatchObject([
    { kind: "raised", alertId },
    { kind: "recovered", alertId },
  ]);
  expect(older.output()).not.toContain("alerts could not be evaluated");
});
