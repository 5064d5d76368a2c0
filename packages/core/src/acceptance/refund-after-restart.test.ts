import { describe, expect, it } from "vitest";
import { sagaBuilder } from "../sagas/saga-builder.ts";
import { diagnoseInMemory } from "../testing/fixtures/diagnose-in-memory.ts";
import { simulatedClock } from "../testing/kit/simulated-clock.ts";
import { createBank } from "./family-shop.ts";
import { HOUR_MS } from "./forward-shop.ts";
import { startIncident } from "./incident-shop.ts";

const DAY_MS = 24 * HOUR_MS;
const WARNING = expect.stringContaining("step 'charge' is already compensated");
const target = { machineId: "order", subject: "o-1" };

/** The charge loses its answer and its refund takes a day. An operator keeps the charge, and restarts the order. */
async function restartOnKeptCharge(keyLifetimeMs: number) {
  const bank = createBank({ charge: "lost" });
  const { invoke, compensate } = bank.step("charge");
  const refunds = new Set<string>();
  const outage = { isOn: false };
  const clock = simulatedClock();
  const order = sagaBuilder("order")
    .step("charge", {
      invoke,
      keyLifetimeMs,
      compensateOnFailure: true,
      compensateTimeoutMs: 1_000,
      compensate: (call) => {
        if (outage.isOn) throw new Error("the bank is down");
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
    ["cancelling the order", "compensate", 7 * DAY_MS],
    ["cancelling an order that is paused at the expired key", "compensate", HOUR_MS],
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
    ["has passed the charge", 7 * DAY_MS, ["compensate", "resolve"]],
    ["is paused at the expired key", HOUR_MS, ["compensate", "skip", "resolve"]],
  ] as const)("is cancelled without a second refund if it %s", async (_, lifetimeMs, advice) => {
    const { dryRun, engine, refunds, run, summary } = await restartOnKeptCharge(lifetimeMs);
    await engine.advance(DAY_MS);
    const { checks } = await dryRun("compensate");
    expect(checks.map(({ detail }) => detail)).toContain("no step needs compensation");
    for (const kind of advice) await run(kind);
    expect(refunds.size).toBe(1);
    expect(await summary()).toEqual({ state: "failed", entries: ["charge: undone"], letters: 0 });
  });

  it("is resumed without a second refund if its own had failed before", async () => {
    const { engine, outage, refunds, run, summary } = await restartOnKeptCharge(7 * DAY_MS);
    outage.isOn = true;
    await engine.client.cancel("order", "o-1");
    await engine.advance(DAY_MS);
    outage.isOn = false;
    expect(await summary()).toMatchObject({ state: "compensationFailed" });
    await run("resume");
    expect(refunds.size).toBe(1);
    expect(await summary()).toMatchObject({ state: "failed", letters: 1 });
  });

  it("is refunded once the report is resolved, because the charge may have been repeated by hand", async () => {
    const { advice, engine, refunds, run } = await restartOnKeptCharge(7 * DAY_MS);
    await engine.advance(DAY_MS);
    const cancel = advice("compensate");
    await run("resolve");
    expect((await run(cancel)).warnings).toEqual([expect.stringContaining("compensate it again")]);
    expect(refunds.size).toBe(2);
  });
});
