import { createTestDatabase } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { FOR_REAL } from "../compatibility/released-database.ts";
import { startBank } from "./bank.ts";
import { SERVICES } from "./shop-project.ts";

const PROJECT = new URL("./shop-project.ts", import.meta.url);
const ORDERS = ["order-1", "order-2", "order-3", "order-4"];
const PATIENCE = { timeout: 120_000, interval: 500 };

it("a worker of 0.6.0 finishes a job on a fold that is resumed with its canary's failures", async () => {
  const [previous, bank] = [await installRelease("0.6.0"), await startBank()];
  const database = await createTestDatabase({ upgraded: true });
  previous.dropMigrations();
  const worker = previous.startWorker(database.url, bank.urlFor("0.6.0"), PROJECT);
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await Promise.all([worker.kill(), client.close(), previous.remove()]);
    bank.close();
    await database.drop();
  });
  const job = async (...argv: string[]) =>
    JSON.parse(
      (await runHere({ DATABASE_URL: database.url }, ["replay-job", ...argv, "--json"])).stdout,
    );
  const preview = () =>
    job("preview", "--project", "shop", "--cause", "others//effect:invoke.label");
  await worker.started;
  for (const order of ORDERS) {
    bank.faults.set(order, { label: "throttle" });
    await client.start("order", order, { order });
  }
  await expect.poll(preview, PATIENCE).toMatchObject({ letters: 4 });
  const selection = await preview();
  const { id } = await job(
    "start",
    selection.id,
    "--hash",
    selection.hash,
    "--canary",
    "2",
    ...FOR_REAL,
  );
  await expect.poll(() => job("show", id), PATIENCE).toMatchObject({ state: "paused", failed: 2 });

  bank.faults.clear();
  await job("resume", id, "--retry-failed", "--reason", "the carrier is back");

  await expect
    .poll(() => job("show", id), PATIENCE)
    .toMatchObject({ state: "done", succeeded: 4, failed: 0 });
  for (const order of ORDERS) {
    await client.result("order", order);
    expect(bank.effectsOf(order)).toEqual(SERVICES.toSorted());
  }
}, 600_000);
