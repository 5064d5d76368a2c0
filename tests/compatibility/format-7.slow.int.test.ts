import { appendFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import project, { receiptOf } from "./format-7/project.ts";
import { expectLosslessMigration, FOR_REAL } from "./released-database.ts";
import { SOON, useFormat } from "./use-format.ts";

const fixture = useFormat("format-7", "SHOP_BOOKS");
const { cli, effectsOf, resultOf, rows, servicesOf } = fixture;
const resultsOf = (order: string, charge: string, ship = "after") => ({
  reserve: receiptOf(order),
  charge,
  ship,
});

/** The bank finishes the order's pending call, and sends its webhook. */
async function finish(machine: string, order: string, status: string): Promise<void> {
  appendFileSync(fixture.books, `bank ${order} ${status}\n`);
  await fixture.client.wake(machine, order);
}

describe("after upgrading a database written by an older Sagascope version (format 7)", () => {
  it("the migration leaves every stored value unchanged", async () => {
    await expectLosslessMigration(fixture.database);
  });

  it("a client reads results that are stored as references, and a pending call's data", async () => {
    const [stored] = await rows(
      "SELECT snapshot::text FROM sagascope.instance WHERE subject = 'pending'",
    );
    expect(stored.snapshot).not.toContain(receiptOf("pending"));
    expect(await fixture.client.get("order", "pending")).toMatchObject({
      context: { results: { reserve: receiptOf("pending") } },
    });
    expect(await fixture.client.step("order", "pending", "charge")).toMatchObject({
      status: "pending",
      data: { payment: "pending" },
    });
    expect(await resultOf("order", "done")).toEqual(resultsOf("done", "before", "before"));
  });

  it("a worker builds the stored charts, and registers no new version", async () => {
    await fixture.startWorker();
    await fixture.expectStoredCharts(project);
  });

  it.each([
    ["order", "pending", resultsOf("pending", "found")],
    ["trip", "family", { book: resultsOf("family", "found") }],
  ])(
    "%s '%s' completes without sending its pending charge again",
    async (machine, order, results) => {
      await finish(machine, order, "applied");
      expect(await resultOf(machine, order)).toEqual(results);
      expect(servicesOf(order)).toEqual(["reserve", "charge", "ship"]);
    },
  );

  it("a pending charge that is declined, or aborted by a cancellation, is not refunded", async () => {
    await finish("order", "declined", "refused");
    await fixture.client.cancel("order", "cancelled");
    for (const order of ["declined", "cancelled"]) {
      await fixture.expectFailed("order", order);
      expect(servicesOf(order)).toEqual(["reserve", "charge", "release"]);
    }
  });

  it.each(["refunding", "undoing"])(
    "the accepted refund of '%s' is not sent again",
    async (order) => {
      await finish("order", order, "applied");
      await fixture.expectFailed("order", order);
      expect(servicesOf(order)).toEqual(["reserve", "charge", "refund", "release"]);
    },
  );

  it("an interrupted call is repeated with its key", async () => {
    expect(await resultOf("order", "running")).toEqual(resultsOf("running", "before"));
    expect(effectsOf("running")).toEqual(["charge", "reserve", "ship"]);
  });

  it("a follow-up reopens the dead letter of a charge that was answered no-effect, and a replay refunds it", async () => {
    await fixture.expectRefusedRestart("hasty/late");
    await finish("hasty", "late", "applied");
    const id = await fixture.letterOf("late");
    await expect.poll(() => cli("dlq", "list"), SOON).toMatchObject({ dead_letters: [{ id }] });
    await cli("dlq", "replay", id, ...FOR_REAL);
    await expect.poll(() => effectsOf("late"), SOON).toEqual([]);
    expect(servicesOf("late")).toEqual(["reserve", "release", "charge", "refund"]);
  });

  it("no dead letter remains open, and the audit chain is valid", async () => {
    await fixture.expectSettled();
  });
});
