import { createRequire } from "node:module";
import path from "node:path";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import type { Client } from "../../packages/core/src/client/client.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { SETTINGS } from "../compatibility/released-database.ts";

const PROJECT = new URL("./customers-project.ts", import.meta.url);
const WAIT = { timeout: 120_000, interval: 500 };
const IS_IDLE = `
  SELECT NOT EXISTS (SELECT FROM sagascope.instance_field_change) AND NOT EXISTS (SELECT FROM sagascope.delivery)
    AND NOT EXISTS (SELECT FROM sagascope.searchable_field WHERE retired OR backfill_from IS NOT NULL)`;
const NAMED = "SELECT subject FROM sagascope.instance_field WHERE key = 'okafor' ORDER BY 1";
const DIGESTED = "SELECT subject FROM sagascope.instance_address ORDER BY 1";

it.for([["0.9.0"], ["0.10.0", "0.9.0"]] as const)(
  "indexes a saga's input and addresses in a database that workers of 0.9.0 ran last: %j",
  { timeout: 900_000 },
  async (releases) => {
    const database = await createTestDatabase({ migrated: false });
    onTestFinished(database.drop);
    const read = (text: string) => async () =>
      (await database.pool.query({ text, rowMode: "array" })).rows.flat();

    for (const release of releases) {
      const old = await installRelease(release);
      onTestFinished(old.remove);
      const worker = old.startWorker(database.url, "", PROJECT, SETTINGS);
      await worker.started;
      const load = createRequire(path.join(old.folder, "application.js"));
      const client: Client = load("sagascope").createClient({ databaseUrl: database.url });
      const input = { customer: "Ines Okafor", contact: "ines@x.org" };
      await client.start("order", release, input).finally(() => client.close());
      await expect.poll(read(IS_IDLE), WAIT).toEqual([true]);
      worker.terminate();
      await worker.ended;
    }
    expect(await read(NAMED)()).not.toContain("0.9.0");

    const worker = startWorker(database.url, "", PROJECT, SETTINGS);
    onTestFinished(() => worker.kill());
    await worker.started;
    await expect.poll(read(NAMED), WAIT).toEqual(releases);
    await expect.poll(read(DIGESTED), WAIT).toEqual(releases);
  },
);
