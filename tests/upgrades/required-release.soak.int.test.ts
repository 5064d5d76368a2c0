import { setTimeout as delay } from "node:timers/promises";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { SETTINGS } from "../compatibility/released-database.ts";
import { startBank } from "./bank.ts";
import { SERVICES } from "./shop-project.ts";

const PROJECT = new URL("./shop-project.ts", import.meta.url);
const WAIT_MS = 120_000;
/** With a long lease, a worker that wakes has no reason of its own to doubt its shards. */
const OLD_SETTINGS = { ...SETTINGS, SAGASCOPE_LEASE_MS: "30000", SAGASCOPE_SWEEP_MS: "200" };
const NEW_SETTINGS = { ...SETTINGS, SAGASCOPE_LEASE_MS: "5000", SAGASCOPE_SWEEP_MS: "1000" };

it.for([
  ["0.5.0", "nothing has taken over"],
  ["0.5.0", "a newer worker has taken over"],
  ["0.6.0", "nothing has taken over"],
  ["0.6.0", "a newer worker has taken over"],
] as const)(
  "a worker of %s that is frozen during the switch calls no service and writes no step, if %s",
  { timeout: 600_000 },
  async ([release, meanwhile]) => {
    const previous = await installRelease(release);
    const bank = await startBank(300);
    const database = await createTestDatabase({ migrated: false });
    const client = createClient({ databaseUrl: database.url });
    const old = previous.startWorker(database.url, bank.urlFor(release), PROJECT, OLD_SETTINGS);
    const workers = [old];
    onTestFinished(async () => {
      await Promise.all([...workers.map((worker) => worker.kill()), client.close()]);
      bank.close();
      await Promise.all([previous.remove(), database.drop()]);
    });
    const rows = async (text: string) => (await database.pool.query(text)).rows;
    const until = (found: string) =>
      eventually(found, async () => (await rows(`SELECT FROM sagascope.${found}`))[0], WAIT_MS);
    const require = () =>
      runHere({ DATABASE_URL: database.url }, ["migrate", "--require", "0.7.0"]);
    const startNew = () =>
      workers.push(startWorker(database.url, bank.urlFor("new"), PROJECT, NEW_SETTINGS));
    const start = (order: string) => client.start("order", order, { order });

    await old.started;
    expect(await require()).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(`1 of project 'shop' on ${release}`),
    });

    // It freezes with a call in flight, whose response it finds when it wakes.
    const request = bank.nextRequestOf(release).then(() => process.kill(old.pid, "SIGSTOP"));
    await start("in-flight");
    await request;
    // These stand for the minute after which the server ends an idle transaction, and the worker counts as gone.
    await rows(`
      SELECT pg_terminate_backend(pid) FROM pg_stat_activity
      WHERE datname = current_database() AND xact_start IS NOT NULL AND pid <> pg_backend_pid()`);
    await rows("UPDATE sagascope.worker SET heartbeat_at = now() - interval '5 minutes'");
    expect(await require()).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("cannot be undone"),
    });

    const orders = ["in-flight", "waiting"];
    if (meanwhile === "a newer worker has taken over") {
      startNew();
      orders.push("large");
      await start("large");
      await until(`instance WHERE subject = 'large' AND snapshot::text LIKE '%"referring"%'`);
      await workers.at(-1)?.kill();
      await rows(
        "UPDATE sagascope.effect SET leased_by = NULL, leased_until = NULL WHERE status = 'pending'",
      );
    }
    await start("waiting");
    const ofOld = async () => ({
      requests: bank.requests.filter((one) => one.release === release),
      steps: await rows(
        `SELECT subject, revision FROM sagascope.history h JOIN sagascope.worker w ON w.id = h.worker_id WHERE w.pid = ${old.pid}`,
      ),
    });
    const before = await ofOld();
    expect([before.requests.length, before.steps.length]).toEqual([1, 1]);

    process.kill(old.pid, "SIGCONT");
    await expect.poll(old.output, { timeout: WAIT_MS }).toContain("requires Sagascope 0.7.0");
    // A worker of 0.5 keeps running, so give it time to poll for the work that is due.
    await (release === "0.6.0" ? old.ended : delay(6_000));
    expect(await ofOld()).toEqual(before);

    startNew();
    for (const order of orders) {
      await client.result("order", order, { timeoutMs: WAIT_MS });
      expect(bank.effectsOf(order)).toEqual(SERVICES.toSorted());
    }
    expect(await ofOld()).toEqual(before);
    expect(await rows("SELECT FROM sagascope.dead_letter")).toEqual([]);
  },
);
