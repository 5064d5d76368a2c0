import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import project from "./format-4/project.ts";
import { expectLosslessMigration, FOR_REAL } from "./released-database.ts";
import { SOON, useFormat } from "./use-format.ts";

const BOOKED_TRIP = ["charge", "confirm", "hold", "open", "receipt"];
const SHIPPED_ORDER = ["charge", "notify", "ship"];

const fixture = useFormat("format-4", "TRAVEL_BOOKS");
const { rows, cli, resultOf, letterOf, effectsOf, restart, expectRefusedRestart } = fixture;

const paymentOf = (trip: string) => `booking/trip/${trip}/book/1/pay/1`;

/** The subjects of the open dead letters of a trip and its descendants. */
async function openLettersOf(trip: string): Promise<string[]> {
  const open = await rows(
    `SELECT subject FROM sagascope.dead_letter
     WHERE resolution IS NULL AND (subject = $1 OR subject LIKE '%trip/' || $1 || '/%')`,
    trip,
  );
  return open.map(({ subject }) => subject);
}

describe("after upgrading a database written by an older Sagascope version (format 4)", () => {
  it("the migration leaves every stored value unchanged", async () => {
    await expectLosslessMigration(fixture.database);
  });

  it("a worker builds the stored charts, and registers no new version", async () => {
    await fixture.startWorker();
    await fixture.expectStoredCharts(project);
  });

  it("a grandchild repeats its interrupted charge with the same key, and its family completes", async () => {
    expect(await resultOf("trip", "running")).toEqual({
      open: "before",
      book: { hold: "before", pay: { charge: "after", receipt: "after" } },
      confirm: "after",
    });
    expect(effectsOf("running")).toEqual(BOOKED_TRIP);
  });

  it("replaying a paused grandchild completes its family", async () => {
    await cli("dlq", "replay", await letterOf(paymentOf("paused")), ...FOR_REAL);
    await resultOf("trip", "paused");
    expect(effectsOf("paused")).toEqual(BOOKED_TRIP);
  });

  it("replaying a paused pivot repeats it with the same key", async () => {
    await cli("dlq", "replay", await letterOf("pivot"), ...FOR_REAL);
    await resultOf("order", "pivot");
    expect(effectsOf("pivot")).toEqual(SHIPPED_ORDER);
  });

  it.each([
    ["tolerant", "after"],
    ["tolerated", "before"],
  ])(
    "the forEach of '%s' completes without repeating its tolerated item",
    async (subject, last) => {
      expect(await resultOf("payroll", subject)).toMatchObject({
        pay: [
          { status: "succeeded" },
          { status: "failed" },
          { status: "succeeded" },
          { status: "succeeded", result: last },
        ],
      });
      expect(effectsOf(subject)).toEqual(["pay:a", "pay:c", "pay:d"]);
    },
  );

  it("a restart keeps the key of a charge whose 429 the release took for a refusal", async () => {
    await restart("order", "limited");
    expect(effectsOf("limited")).toEqual(SHIPPED_ORDER);
  });

  it("a restart gives a declined charge a new key", async () => {
    await restart("order", "declined");
    expect(effectsOf("declined")).toEqual(SHIPPED_ORDER);
    expect(readFileSync(fixture.books, "utf8")).not.toContain("order/declined/charge/1\n");
  });

  it("a restart keeps the key of a grandchild's charge that ended with a 429", async () => {
    await restart("trip", "limited-child");
    expect(effectsOf("limited-child")).toEqual(BOOKED_TRIP);
  });

  it("one resume at the root refunds a grandchild's charge and settles its three dead letters", async () => {
    expect(await openLettersOf("stuck")).toHaveLength(3);
    await expectRefusedRestart("trip/stuck");

    await cli("instances", "resume", "trip/stuck", ...FOR_REAL);
    await expect
      .poll(() => fixture.client.get("trip", "stuck"), SOON)
      .toMatchObject({ value: "failed" });
    expect([effectsOf("stuck"), await openLettersOf("stuck")]).toEqual([[], []]);

    await restart("trip", "stuck");
    expect(effectsOf("stuck")).toEqual(BOOKED_TRIP);
  });

  it.each(["lost", "stuck-inside"])(
    "replaying the root's unknown outcome of '%s' refunds the grandchild's charge, once",
    async (trip) => {
      expect(await openLettersOf(trip)).toHaveLength(3);
      await expectRefusedRestart(`trip/${trip}`);

      await cli("dlq", "replay", await letterOf(trip), ...FOR_REAL);
      await expect.poll(() => effectsOf(trip), SOON).toEqual([]);
      await expect.poll(() => openLettersOf(trip), SOON).not.toContain(paymentOf(trip));
      // The release also wrote a dead letter for each parent.
      for (const parent of [`trip/${trip}/book/1`, trip]) {
        if ((await openLettersOf(trip)).includes(parent))
          await cli("dlq", "replay", await letterOf(parent), ...FOR_REAL);
      }
      expect(await openLettersOf(trip)).toEqual([]);
      expect(
        readFileSync(fixture.books, "utf8").match(new RegExp(`^${trip} refund `, "gm")),
      ).toHaveLength(1);

      await restart("trip", trip);
      expect(effectsOf(trip)).toEqual(BOOKED_TRIP);
    },
  );

  it("a resolved unknown outcome restarts once an operator answers that its charge stands", async () => {
    await expectRefusedRestart("order/resolved");
    await cli("dlq", "resolve", await letterOf("resolved"), "--answer", "kept", ...FOR_REAL);
    await restart("order", "resolved");
    expect(effectsOf("resolved")).toEqual(SHIPPED_ORDER);
  });

  it.each([
    ["order", "flat-skipped", "charge"],
    ["trip", "skipped", "book"],
  ])(
    "%s '%s' does not hide or repeat the charge whose refund was skipped",
    async (machine, subject, step) => {
      expect((await fixture.client.get(machine, subject))?.ledger).toContainEqual(
        expect.objectContaining({ step, state: "declared", declared: "undone" }),
      );
      await expectRefusedRestart(`${machine}/${subject}`);
      expect(effectsOf(subject)).toEqual(["charge"]);
    },
  );

  it("no dead letter remains open, and the audit chain is valid", async () => {
    await fixture.expectSettled();
  });
});
