import { describe, expect, it } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import project, { PARTS, reportOf, subjectOf } from "./format-6/project.ts";
import { expectLosslessMigration, FOR_REAL, SETTINGS } from "./released-database.ts";
import { SOON, useFormat } from "./use-format.ts";

const SHIPPED_ORDER = ["charge", "reserve", "ship"];

const fixture = useFormat("format-6", "SHOP_BOOKS");
const { cli, effectsOf, callsOf } = fixture;
const resultOf = (machine: string, order: string) => fixture.resultOf(machine, subjectOf(order));
const chargeOf = async (machine: string, order: string) =>
  (await fixture.client.get(machine, subjectOf(order)))?.ledger?.find(
    ({ step }) => step === "charge",
  );
/** How often the provider was sent a call that took effect, whatever its key. */
const countOf = (order: string, service: string) =>
  callsOf(order).filter((call) => call.startsWith(`${service} `)).length;

async function repair(action: string, order: string, ...flags: string[]): Promise<unknown> {
  return cli("dlq", action, await fixture.letterOf(subjectOf(order)), ...flags, ...FOR_REAL);
}

async function expectRefused(...argv: string[]): Promise<void> {
  const env = { ...SETTINGS, DATABASE_URL: fixture.database.url };
  const run = await runHere(env, [...argv, "--json", ...FOR_REAL]);
  expect(JSON.parse(run.stdout)).toMatchObject({ outcome: "refused" });
}

describe("after upgrading a database written by an older Sagascope version (format 6)", () => {
  it("the migration leaves every stored value unchanged", async () => {
    await expectLosslessMigration(fixture.database);
  });

  it("the database still refuses another share's worker and subjects", async () => {
    await expect(fixture.startWorker({ SAGASCOPE_SHARE: "2/2" })).rejects.toThrow("1/2");
    await expect(fixture.client.start("order", "unknown-applied.1", {})).rejects.toMatchObject({
      code: "FOREIGN_SUBJECT",
    });
  });

  it("a worker builds the stored charts, and registers no new version", async () => {
    await fixture.startWorker({ SAGASCOPE_SHARE: "1/2" });
    await fixture.expectStoredCharts(project);
  });

  it.each([
    ["order", "running", "found after", "after"],
    ["order", "found", "found before", "after"],
    ["patient", "paused-applied", "found before", "before"],
    ["patient", "paused-asked", "found after", "after"],
  ])(
    "%s '%s' completes with the result that a lookup found",
    async (machine, order, charge, ship) => {
      // A paused saga has no result until the worker has repeated its interrupted lookup.
      const read = () => fixture.client.get(machine, subjectOf(order));
      await expect.poll(read, SOON).toMatchObject({ status: "done" });
      expect(await resultOf(machine, order)).toEqual({ reserve: "before", charge, ship });
      expect(await chargeOf(machine, order)).toMatchObject({ state: "applied", source: "lookup" });
      expect([effectsOf(order), countOf(order, "charge")]).toEqual([SHIPPED_ORDER, 1]);
    },
  );

  it.each([
    ["order", "refused"],
    ["order", "unknown-refused"],
    ["patient", "paused-refused"],
  ])(
    "%s '%s', whose lookup found a refusal, refunds nothing and can restart",
    async (machine, order) => {
      await fixture.expectFailed(machine, subjectOf(order));
      const refused = await chargeOf(machine, order);
      expect(refused).toMatchObject({ state: "refused", source: "lookup" });
      expect([effectsOf(order), countOf(order, "refund")]).toEqual([[], 0]);
      await fixture.restart(machine, subjectOf(order));
      expect(effectsOf(order)).toEqual(SHIPPED_ORDER);
      expect(callsOf(order)).not.toContain(`charge ${refused?.key}`);
    },
  );

  it("a refund that a lookup found is not sent again", async () => {
    await fixture.expectFailed("order", subjectOf("refunded"));
    expect([effectsOf("refunded"), countOf("refunded", "refund")]).toEqual([[], 1]);
  });

  it("the resume of a charge that was pending asks again, and charges once", async () => {
    const order = "paused-pending";
    await repair("replay", order);
    expect(await resultOf("patient", order)).toMatchObject({ charge: "found after" });
    expect([effectsOf(order), countOf(order, "charge")]).toEqual([SHIPPED_ORDER, 1]);
  });

  // The key has long expired, and 0.6 did not record whether an attempt had sent the reference that the lookup searches for.
  it("an expired key whose lookup finds nothing is sent only after an operator's answer", async () => {
    const order = "paused-nothing";
    const env = { ...SETTINGS, DATABASE_URL: fixture.database.url };
    const letterId = await fixture.letterOf(subjectOf(order));
    const run = await runHere(env, ["dlq", "replay", letterId, "--json", ...FOR_REAL]);
    expect(JSON.parse(run.stdout)).toMatchObject({
      outcome: "dead_lettered",
      error: { name: "KeyExpiredError" },
    });
    expect(countOf(order, "charge")).toBe(0);

    await repair("replay", order, "--answer", "no-effect");
    expect(await resultOf("patient", order)).toMatchObject({ charge: "after" });
    expect([effectsOf(order), countOf(order, "charge")]).toEqual([SHIPPED_ORDER, 1]);
  });

  it("the charge that a lookup found for an unknown outcome is refunded once", async () => {
    await expectRefused(
      "dlq",
      "resolve",
      await fixture.letterOf(subjectOf("unknown-applied")),
      "--answer",
      "no-effect",
    );
    await repair("replay", "unknown-applied");
    await expect.poll(() => effectsOf("unknown-applied"), SOON).toEqual([]);
    expect(countOf("unknown-applied", "refund")).toBe(1);
  });

  it("a charge that was pending is found by a second lookup, and a restart keeps it", async () => {
    const order = "unknown-pending";
    await fixture.expectRefusedRestart(`order/${subjectOf(order)}`);
    expect(await repair("lookup", order)).toMatchObject({ outcome: "found_applied" });
    await repair("resolve", order, "--answer", "kept");
    await fixture.restart("order", subjectOf(order));
    expect([effectsOf(order), countOf(order, "charge")]).toEqual([SHIPPED_ORDER, 1]);
  });

  it("a lookup that found nothing has settled nothing, so a restart needs an answer", async () => {
    const order = "unknown-nothing";
    await fixture.expectRefusedRestart(`order/${subjectOf(order)}`);
    await repair("resolve", order, "--answer", "no-effect");
    await fixture.restart("order", subjectOf(order));
    expect([effectsOf(order), countOf(order, "charge")]).toEqual([SHIPPED_ORDER, 1]);
  });

  it.each([
    ["expired-lost", ["resume", "--answer", "no-effect"], "after"],
    ["expired-kept", ["skip", "--output", '"by hand"'], "by hand"],
  ])(
    "the key of '%s' stays expired until an operator has checked it",
    async (order, [action = "", ...flags], charge) => {
      const key = `expiring/${subjectOf(order)}`;
      await expectRefused("instances", "resume", key);
      await cli("instances", action, key, ...flags, ...FOR_REAL);
      expect(await resultOf("expiring", order)).toMatchObject({ charge });
      expect([effectsOf(order), countOf(order, "charge")]).toEqual([SHIPPED_ORDER, 1]);
    },
  );

  it("a child whose subject has the share's suffix completes its parent", async () => {
    expect(await resultOf("trip", "family")).toEqual({
      pay: { charge: "found after" },
      confirm: "after",
    });
    expect(callsOf("family")).toEqual([
      "charge payment/trip/family.1/pay/1~1/charge/1",
      "confirm trip/family.1/confirm/1",
    ]);
  });

  it("a large saga keeps every result, and repeats only its interrupted step", async () => {
    const results = PARTS.map((part, at) => [
      part,
      `${at < 9 ? "before" : "after"} ${reportOf(part)}`,
    ]);
    expect(await resultOf("report", "large")).toEqual(Object.fromEntries(results));
    expect(callsOf("large")).toEqual(
      PARTS.toSpliced(9, 0, "part10").map(
        (part) => `${part} report/${subjectOf("large")}/${part}/1`,
      ),
    );
  });

  it("no dead letter remains open, and the audit chain is valid", async () => {
    await fixture.expectSettled();
  });
});
