import { describe, expect, it } from "vitest";
import { PendingError } from "../../../packages/core/src/kernel/pending-error.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { diagnoseInMemory } from "../../../packages/core/src/testing/fixtures/operations/diagnose-in-memory.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { createBank } from "../children/family-shop.ts";
import { CHARGE, startIncident } from "../repairs/incident-shop.ts";
import { type DeclareSaga, HOUR_MS } from "../sagas/forward-shop.ts";

const DAY_MS = 24 * HOUR_MS;
const WARNING = expect.stringContaining("starts no further step");
const target = { machineId: "order", subject: "o-1" };

/** The charge loses its answer and its refund takes a day. An operator keeps the charge, and restarts the order. */
async function restartOnKeptCharge(
  keyLifetimeMs: number,
  options = {},
  declare: DeclareSaga = defineSaga,
) {
  const bank = createBank({ charge: "unconfirmed" });
  const { invoke, compensate } = bank.step("charge");
  const refunds = new Set<string>();
  const outage = { isOn: false, error: new Error("the bank is down") };
  const clock = simulatedClock();
  const order = declare("order")
    .step("charge", {
      compensateRetry: new RetryPolicy({ maxAttempts: 1 }),
      ...options,
      invoke,
      keyLifetimeMs,
      compensateOnFailure: true,
      compensateTimeoutMs: 1_000,
      compensate: (call) => {
        if (outage.isOn) throw outage.error;
        refunds.add(call.idempotencyKey);
        return clock.sleep(DAY_MS).then(() => compensate(call));
      },
    })
    .waitFor("approval", { event: "APPROVED" })
    .machine();
  const shop = await startIncident(bank, [order], undefined, clock);
  bank.faults.clear();
  await shop.run("skip", { answer: "kept" });
  await shop.run("restart");
  const dryRun = (kind: "compensate" | "skip" | "send") =>
    shop.run(
      {
        kind,
        request: {
          kind: "instance",
          target,
          action: kind === "send" ? { kind, event: "APPROVED" } : { kind },
        },
      },
      { dryRun: true },
    );
  return { ...shop, bank, dryRun, outage, refunds };
}

describe("if a refund lands after a restart has relied on its charge, the dry run warns before", () => {
  it.each([
    ["approving the order", "send", 7 * DAY_MS],
    ["supplying the result for the expired key", "skip", HOUR_MS],
  ] as const)("%s", async (_, kind, keyLifetimeMs) => {
    const { bank, dryRun, engine, ledger, run } = await restartOnKeptCharge(keyLifetimeMs);
    expect((await dryRun(kind)).warnings).not.toContainEqual(WARNING);

    await engine.advance(DAY_MS);
    expect(bank.books()).toEqual([]);
    const report = await dryRun(kind);
    expect(report).toMatchObject({ refusals: [], warnings: expect.arrayContaining([WARNING]) });
    expect(report.checks.map(({ detail }) => detail).join()).not.toMatch(
      /compensate it again|is not compensated/,
    );

    const letterId = (await ledger())[0]?.deadLetterId ?? "";
    await run({ kind: "resolve", request: { kind: "resolve", target: { letterId } } });
    expect((await ledger())[0]?.state).toBe("undone");
    expect((await dryRun(kind)).warnings).toContainEqual(WARNING);
  });
});

describe("a restarted order whose charge has been refunded late", () => {
  it("says so in the diagnosis of its instance", async () => {
    const { engine } = await restartOnKeptCharge(7 * DAY_MS);
    await engine.advance(DAY_MS);
    const [instance] = diagnoseInMemory(engine.database, "o-1").instances;
    expect(instance?.diagnosis.summary).toContain("is no longer in effect");
  });

  it.each([
    ["has passed the charge", 7 * DAY_MS, ["compensate", "resolve"], defineSaga],
    ["is paused at the expired key", HOUR_MS, ["compensate", "resolve"], defineSaga],
    [
      "is a sagaBuilder saga, paused there",
      HOUR_MS,
      ["compensate", "skip", "resolve"],
      sagaBuilder,
    ],
  ] as const)(
    "is cancelled without a second refund if it %s",
    async (_, lifetimeMs, advice, declare) => {
      const { dryRun, engine, refunds, run, summary } = await restartOnKeptCharge(
        lifetimeMs,
        {},
        declare,
      );
      await engine.advance(DAY_MS);
      const { checks } = await dryRun("compensate");
      expect(checks.map(({ detail }) => detail)).toContain("no step needs compensation");
      for (const kind of advice) await run(kind);
      expect(refunds.size).toBe(1);
      expect(await summary()).toEqual({ state: "failed", entries: ["charge: undone"], letters: 0 });
    },
  );

  it("is resumed without a second refund if its own had failed before", async () => {
    const { engine, outage, refunds, run, summary } = await restartOnKeptCharge(7 * DAY_MS);
    outage.isOn = true;
    await engine.client.cancel("order", "o-1");
    await engine.advance(DAY_MS);
    outage.isOn = false;
    expect(await summary()).toMatchObject({ state: "compensationFailed" });
    await run("resume");
    expect(refunds.size).toBe(1);
    expect(await summary()).toMatchObject({ state: "failed", letters: 0 });
  });

  it("sends no second refund when its own is due for a retry", async () => {
    const compensateRetry = new RetryPolicy({
      maxAttempts: 2,
      baseMs: HOUR_MS / 2,
      jitter: "none",
    });
    const { engine, outage, refunds, summary } = await restartOnKeptCharge(7 * DAY_MS, {
      compensateRetry,
    });
    // Three hours have passed, so the first run's refund lands between the two attempts.
    await engine.advance(20.75 * HOUR_MS);
    outage.isOn = true;
    await engine.client.cancel("order", "o-1");
    await engine.advance(1_000);
    outage.isOn = false;
    expect(await engine.client.get("order", "o-1")).toMatchObject({ status: "active" });
    await engine.advance(HOUR_MS);
    expect(refunds.size).toBe(1);
    expect(await summary()).toMatchObject({ state: "failed", letters: 0 });
  });

  it("follows its own refund to the end if the bank has accepted it", async () => {
    let found = "nothing";
    const { engine, outage, refunds, summary } = await restartOnKeptCharge(7 * DAY_MS, {
      compensatePendingMs: 7 * DAY_MS,
      compensateLookup: async () => ({ found }),
    });
    Object.assign(outage, { isOn: true, error: new PendingError() });
    found = "pending";
    await engine.client.cancel("order", "o-1");
    await engine.advance(12 * HOUR_MS);
    expect(await engine.client.get("order", "o-1")).toMatchObject({ status: "active" });
    found = "applied";
    await engine.advance(2 * DAY_MS);
    expect(await summary()).toMatchObject({ state: "failed", entries: [expect.any(String)] });
    expect(refunds.size).toBe(1);
  });

  it("is not refunded again once the report is resolved", async () => {
    const { advice, engine, refunds, run } = await restartOnKeptCharge(7 * DAY_MS);
    await engine.advance(DAY_MS);
    const cancel = advice("compensate");
    await run(advice("resolve"), { answer: "undone" });
    await run(cancel);
    expect(refunds.size).toBe(1);
  });

  it("asks about a charge that was repeated by hand, and does not call it refunded", async () => {
    const { engine, refunds, run, summary, diagnose } = await restartOnKeptCharge(7 * DAY_MS);
    await engine.advance(DAY_MS);
    await run("resolve", { answer: "kept" });
    await engine.client.cancel("order", "o-1");
    await engine.advance(HOUR_MS);
    expect([refunds.size, (await summary()).letters]).toEqual([1, 1]);
    expect(diagnose().summary).toContain("may still be in effect");
  });
});

describe("a restarted order whose charge is a request", () => {
  it.each(["refused", "unanswered"])(
    "reports the first run's refund and resumes without another, after its own was %s",
    async (outcome) => {
      const bank = createBank({ ship: "refused" });
      const order = defineSaga("order")
        .request("charge", CHARGE)
        .step("ship", bank.step("ship"))
        .waitFor("approval", { event: "APPROVED" })
        .machine();
      const { diagnose, engine, queue, run, summary, work } = await startIncident(
        bank,
        [order],
        new Set(["charge"]),
      );
      const firstRefund = queue.splice(0);
      bank.faults.clear();
      await run("skip", { answer: "kept" });
      await run("restart");
      await engine.client.cancel("order", "o-1");
      await engine.advance(1_000);
      const ownRefund = queue.splice(0);
      expect(ownRefund).toHaveLength(1);
      bank.faults.set("undo charge", "refused");
      await work(outcome === "refused" ? ownRefund : []);
      expect(await summary()).toMatchObject({ state: "compensationFailed" });

      bank.faults.clear();
      await work(firstRefund);
      expect(diagnose().summary).toContain("payments replied 'refunded' late");
      await run("resume");
      expect(queue).toEqual([]);
      expect(bank.books()).toEqual([]);
      expect(await summary()).toMatchObject({ state: "failed", letters: 0 });
    },
  );
});
