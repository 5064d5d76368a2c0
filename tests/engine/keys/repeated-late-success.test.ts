import { describe, expect, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { createBank } from "../children/family-shop.ts";
import { startIncident } from "../repairs/incident-shop.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";

/** Three attempts to reserve time out, and land in reverse order. The warehouse releases by id, and then forgets the key. */
async function start(kind: string) {
  const clock = simulatedClock();
  const warehouse = { reservation: "", releases: new Map<string, unknown>(), fault: "none" };
  let [sentCount, landedCount] = [0, 0];
  const step = {
    timeoutMs: 60_000,
    compensateTimeoutMs: 3 * HOUR_MS,
    retry: new RetryPolicy({ maxAttempts: 3, baseMs: 1 }),
    compensateRetry: new RetryPolicy({ maxAttempts: 1 }),
    async invoke() {
      const at = sentCount++;
      while (at + landedCount < 3) await clock.sleep(HOUR_MS / 2);
      warehouse.reservation ||= `r-${landedCount}`;
      return warehouse.reservation;
    },
    async compensate({
      idempotencyKey: key,
      result,
    }: {
      idempotencyKey: string;
      result?: unknown;
    }) {
      if (warehouse.fault === "refused") throw new NonRetryableError("closed");
      if (warehouse.releases.has(key)) expect.soft(result).toBe(warehouse.releases.get(key));
      else if (result === warehouse.reservation) warehouse.reservation = "";
      warehouse.releases.set(key, result);
      if (warehouse.fault === "lost")
        throw Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
      while (warehouse.fault === "slow") await clock.sleep(HOUR_MS / 2);
    },
  };
  const saga = sagaBuilder("order");
  if (kind === "call") saga.step("reserve", step);
  else saga.forEach("reserve", { items: () => ["book"], ...step });
  const shop = await startIncident(createBank(), [saga.machine()], undefined, clock);
  const land = async () => {
    expect(++landedCount).toBeLessThanOrEqual(sentCount);
    await shop.engine.advance(HOUR_MS);
  };
  await land();
  const advised = shop.advice("replay");
  const target = { letterId: (await shop.ledger())[0]?.deadLetterId ?? "" };
  const replay = ({ fault = "none", force = false } = {}) => {
    warehouse.fault = fault;
    const request = { kind: "replay", target, force } as const;
    return shop.run({ ...advised, request });
  };
  const state = async () => ({
    isReserved: warehouse.reservation !== "",
    releases: warehouse.releases.size,
    letters: (await shop.summary()).letters,
  });
  return { ...shop, warehouse, land, replay, state };
}

const IN_DOUBT = { isReserved: true, releases: 1, letters: 1 };
const released = (releases: number) => ({ isReserved: false, releases, letters: 0 });

describe.each(["call", "item"])("a further late success of a %s", (kind) => {
  it("is compensated under a further key, and only with force", async () => {
    const { land, replay, state, kinds, diagnose } = await start(kind);
    await replay();
    for (const releases of [2, 3]) {
      await land();
      expect(kinds()).toEqual(["resolve"]);
      expect(diagnose().summary).toContain("force a replay");
      expect(await replay()).toMatchObject({ outcome: "refused" });
      await replay({ force: true });
      expect(await state()).toEqual(released(releases));
    }
  });

  it("keeps that key for a replay that is repeated", async () => {
    const { land, replay, state } = await start(kind);
    await replay();
    await land();
    await replay({ force: true, fault: "lost" });
    await replay();
    expect(await state()).toEqual(released(2));
    await replay({ force: true });
    expect(await state()).toEqual(released(2));
  });

  it("repeats that key with its own result after a third success", async () => {
    const { land, replay, state, warehouse } = await start(kind);
    await replay();
    await land();
    await replay({ force: true, fault: "lost" });
    await land();
    await replay();
    await replay({ force: true });
    expect(await state()).toEqual(released(3));
    expect([...warehouse.releases.values()]).toEqual(["r-1", "r-2", "r-3"]);
  });

  it("needs one key if it precedes the first replay", async () => {
    const { land, replay, state, warehouse } = await start(kind);
    await land();
    await replay({ fault: "lost" });
    await replay();
    expect(await state()).toEqual(released(1));
    expect([...warehouse.releases.keys()]).toEqual([expect.stringMatching(/\/late\/1$/)]);
  });

  it("needs a further key only if it follows a replay that 0.6 stored without a count", async () => {
    const { land, replay, state, engine } = await start(kind);
    const storeAsReleased = () => {
      const rows = engine.database.effects.rows();
      const counted = rows.filter(({ call }) => call.includes("lateResponseCount"));
      expect(counted).toHaveLength(1);
      for (const row of counted)
        Object.assign(row, { call: row.call.replace(/,"lateResponseCount":\d+/, "") });
    };
    await land();
    await replay({ fault: "lost" });
    storeAsReleased();
    await replay();
    expect(await state()).toEqual(released(1));
    storeAsReleased();
    await replay({ force: true });
    expect(await state()).toEqual(released(1));
    storeAsReleased();
    await land();
    await replay({ force: true });
    expect(await state()).toEqual(released(2));
  });

  it("needs no force if the earlier replay was refused", async () => {
    const { land, replay, state } = await start(kind);
    await replay({ fault: "refused" });
    await land();
    await replay();
    expect(await state()).toEqual(released(1));
  });

  it("is not settled by repeating an earlier replay whose response was lost", async () => {
    const { land, replay, state } = await start(kind);
    await replay({ fault: "lost" });
    await land();
    expect((await replay()).warnings).toEqual([expect.stringContaining("dead letter stays open")]);
    expect(await state()).toEqual(IN_DOUBT);
    await replay({ force: true });
    expect(await state()).toEqual(released(2));
  });

  it.each([
    ["in time", 0],
    ["late", 3 * HOUR_MS],
  ])("is not settled by an earlier replay's response that arrives %s", async (_, delayMs) => {
    const { land, replay, state, engine, warehouse } = await start(kind);
    await replay({ fault: "slow" });
    await land();
    await engine.advance(delayMs);
    warehouse.fault = "none";
    await engine.advance(HOUR_MS);
    expect(await state()).toEqual(IN_DOUBT);
    await replay({ force: true });
    expect(await state()).toEqual(released(2));
  });
});
