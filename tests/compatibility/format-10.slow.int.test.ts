import { describe, expect, it } from "vitest";
import { readEngineFacts } from "../../packages/core/src/stores/postgres/incidents/read-engine-facts.ts";
import { fromPgPool } from "../../packages/core/src/stores/postgres/index.ts";
import project from "./format-10/project.ts";
import { expectLosslessMigration, FOR_REAL } from "./released-database.ts";
import { SOON, useFormat } from "./use-format.ts";

const fixture = useFormat("format-10", "SHOP_BOOKS");
const { callsOf, cli, resultOf, rows } = fixture;

async function expectCause(subject: string, cause: object): Promise<void> {
  await expect
    .poll(() => cli("diagnose", subject), SOON)
    .toMatchObject({ diagnosis: { causes: [cause] } });
}

/** Make the timer between a saga's rounds due. It must not have fired by itself. */
async function endWait(subject: string): Promise<void> {
  const sql = "UPDATE sagascope.timer SET due_at = now() WHERE subject = $1 RETURNING subject";
  expect(await rows(sql, subject)).toHaveLength(1);
}

describe("after upgrading a database written by an older Sagascope version (format 10)", () => {
  it("the migration leaves every stored value unchanged", async () => {
    await expectLosslessMigration(fixture.database);
  });

  // The tests up to the worker's start read only what the release stored. A worker would register its project again.
  it("an id finds its subject by the stored prefix, with the events in the order of their sending", async () => {
    const sequence = [{ event: "cart.opened" }, { event: "cart.delivered" }];
    await expectCause("8", { subject: "eu1-8", problem: { sequence } });
  });

  it("a shared queue's dead letter is attributed to the receiver that failed", async () => {
    await expectCause("eu1-7", { at: { machineId: "warehouse" } });
  });

  it("a project's single runs count as a cron job", async () => {
    const { projects } = await readEngineFacts(fromPgPool(fixture.database.pool));
    expect(projects).toMatchObject([
      { project: "reports", runPausesSeconds: [expect.any(Number)] },
      { project: "shop", runPausesSeconds: null },
    ]);
  });

  // This comes before any new dry run, which would delete the expired one.
  it("a narrowed dry run erases one customer, and keeps the other with that number", async () => {
    const [{ id, hash }] = await rows(`
      UPDATE sagascope.erasure SET expires_at = now() + interval '1 hour'
      WHERE plan::text LIKE '%pia@example.org%' RETURNING id, hash`);
    await cli("erase", "run", id, "--hash", hash, "--yes", "--reason", "after the upgrade");
    const kept = await rows(
      "SELECT machine_id || '/' || subject AS key FROM sagascope.instance WHERE subject IN ('42', '43') ORDER BY 1",
    );
    expect(kept).toEqual([{ key: "invoice/42" }, { key: "invoice/43" }]);
  });

  it("an address finds only its own instance, by the stored digest", async () => {
    expect(await cli("erase", "dry-run", "--address", "Ravi@example.org")).toMatchObject({
      plan: { instances: [{ machineId: "invoice", subject: "43" }] },
    });
  });

  it("a worker builds the stored charts, and registers no new version", async () => {
    await fixture.startWorker();
    await fixture.expectStoredCharts(project);
  });

  it("a call that was being retried after an unmarked refusal stays in its round", async () => {
    await resultOf("order", "retrying");
    expect(callsOf("retrying")).toEqual([
      "charge:first order/retrying/charge/1",
      "ship order/retrying/ship/1",
    ]);
  });

  it("interrupted rounds that a timeout began are repeated with their key and the latest card", async () => {
    await Promise.all([resultOf("invoice", "second"), resultOf("order", "third")]);
    expect(callsOf("second")).toEqual([
      "notify invoice/second/charge_notify/1",
      ...Array(2).fill("charge invoice/second/charge/2"),
    ]);
    expect(callsOf("third")).toEqual([
      ...Array(2).fill("charge:spare order/third/charge/3"),
      "ship order/third/ship/1",
    ]);
  });

  it("a pause, a timeout and a new card each begin the next round", async () => {
    await Promise.all([endWait("pausing"), endWait("silent")]);
    await fixture.client.send("order", "answering", { type: "NEW_CARD", card: "spare" });
    await resultOf("invoice", "pausing");
    await Promise.all([resultOf("order", "silent"), resultOf("order", "answering")]);
    expect(["pausing", "silent", "answering"].map((order) => callsOf(order))).toEqual([
      ["notify invoice/pausing/charge_notify/1", "charge invoice/pausing/charge/2"],
      ["charge:first order/silent/charge/2", "ship order/silent/ship/1"],
      ["charge:spare order/answering/charge/2", "ship order/answering/ship/1"],
    ]);
  });

  it("a saga that an unmarked refusal paused says so, and a replay resumes it", async () => {
    await expectCause("paused", { problem: { isPaused: true, isUnmarkedRefusal: true } });
    await cli("dlq", "replay", await fixture.letterOf("paused"), ...FOR_REAL);
    await resultOf("order", "paused");
    expect(fixture.servicesOf("paused")).toEqual(["charge:first", "ship"]);
  });

  it("a replay sends the shared queue's message to its origin", async () => {
    await cli("dlq", "replay", await fixture.letterOf("eu1-7"), ...FOR_REAL);
    expect(callsOf("carts")).toEqual(['{"type":"cart.paid","cart":"7"}']);
  });

  it("every instance has ended, no dead letter remains open, and the audit chain is valid", async () => {
    await fixture.expectSettled();
    expect(await rows("SELECT FROM sagascope.instance WHERE status = 'active'")).toEqual([]);
  });
});
