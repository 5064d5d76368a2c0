import { readFileSync } from "node:fs";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { SETTINGS } from "../compatibility/released-database.ts";

const PROJECT = new URL("./serial-project.ts", import.meta.url);
const PAGE = new URL("../../UPGRADING.md", import.meta.url);
const ILSE = ["--field", "input.customer", "--value", "Ilse Varnow"];

it.for(["0.9.0", "0.10.0"] as const)(
  "%s refuses an erasure that it would widen, and the documented query finds its wide ones",
  {
    timeout: 900_000,
  },
  async (release) => {
    const old = await installRelease(release);
    const database = await createTestDatabase({ upgraded: true });
    const client = createClient({ databaseUrl: database.url });
    const worker = startWorker(database.url, "", PROJECT, SETTINGS);
    onTestFinished(async () => {
      await Promise.all([worker.kill(), client.close()]);
      await Promise.all([old.remove(), database.drop()]);
    });
    const settings = { ...SETTINGS, DATABASE_URL: database.url };
    const releases = { old: old.run, today: (argv: string[]) => runHere(settings, argv) };
    const run = (by: keyof typeof releases, ...argv: string[]) => releases[by](argv, settings);
    const dryRun = async (by: keyof typeof releases, ...target: string[]) =>
      JSON.parse((await run(by, "erase", "dry-run", ...target, "--json")).stdout);
    const apply = (by: keyof typeof releases, { id, hash }: { id: string; hash: string }) =>
      run(by, "erase", "run", id, "--hash", hash, "--yes", "--reason", "request 1");
    const instances = async () =>
      (
        await database.pool.query(
          "SELECT machine_id || '/' || subject AS key FROM sagascope.instance WHERE status <> 'active' ORDER BY 1",
        )
      ).rows.map(({ key }) => key);

    await worker.started;
    await old.allowOn(database.pool);
    await client.start("order", "42", { customer: "Ilse Varnow", email: "ilse@post.test" });
    await client.start("payment", "43", { customer: "Ilse Varnow" });
    await client.start("order", "43", { customer: "Pia Lund" });
    await client.start("payment", "42", { customer: "Omar Teviot" });
    await client.start("order", "44", { customer: "Ravi Sole" });
    await eventually("five instances", async () => (await instances()).length === 5, 120_000);

    const narrowed = await dryRun("today", ...ILSE);
    const leftOut = await dryRun(
      "today",
      "42",
      "43",
      "--leave-out",
      "payment/42",
      "--leave-out",
      "order/43",
    );
    expect(leftOut.plan.instances).toMatchObject([
      { machineId: "order" },
      { machineId: "payment" },
    ]);
    for (const plan of [
      narrowed,
      leftOut,
      await dryRun("today", "--address", "ilse@post.test"),
      await dryRun("today", "--address", "nobody@post.test"),
    ])
      expect((await apply("old", plan)).stderr).toContain("run it again");
    if (release === "0.9.0")
      expect((await apply("today", await dryRun("old", ...ILSE))).stderr).toContain("run it again");
    expect(await instances()).toHaveLength(5);

    // Both releases agree on a number that only one customer uses.
    const agreed = await dryRun("today", "44");
    await apply("old", agreed);
    await apply("today", narrowed);
    expect(await instances()).toEqual(["order/43", "payment/42"]);

    await client.start("order", "42", { customer: "Una Brack" });
    await client.start("order", "45", { customer: "Unab Rack" });
    await eventually("her order", async () => (await instances()).length === 4, 120_000);
    const wide = await dryRun("old", "--field", "input.customer", "--value", "Una Brack");
    await apply("old", wide);
    expect(await instances()).toEqual(["order/43", ...(release === "0.9.0" ? [] : ["payment/42"])]);
    const [, query = ""] =
      /## Erasures before 0\.11\.0.*?```sql(.*?)```/s.exec(readFileSync(PAGE, "utf8")) ?? [];
    expect((await database.pool.query(query)).rows).toMatchObject([
      { target: `erasure ${agreed.id}` },
      { target: `erasure ${wide.id}`, field: "input.customer", subjects: 2 },
    ]);
  },
);
