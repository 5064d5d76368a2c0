import { describe, expect, it } from "vitest";
import { sagaBuilder } from "../sagas/saga-builder.ts";
import { simulatedClock } from "../testing/kit/simulated-clock.ts";
import { createBank } from "./family-shop.ts";
import { HOUR_MS } from "./forward-shop.ts";
import { CHARGE, startIncident } from "./incident-shop.ts";

const TIMEOUT_MS = 5 * HOUR_MS;
/** In the order in which the bank queues them. */
const REQUESTS = ["first charge", "replayed refund", "repeated charge", "own refund"] as const;
const TWICE = "may have been undone twice";

/** A charge times out, and its replay's refund stays in the bank's queue past the answer `kept` and a restart. */
async function restartBeforeRefund(kind: string, isConfirmed: boolean) {
  const bank = createBank({ ship: "refused" });
  const clock = simulatedClock();
  const released = new Set<number>();
  let callCount = 0;
  const { invoke, compensate } = bank.step("charge");
  const queued =
    (perform: typeof invoke | typeof compensate) => async (call: Parameters<typeof invoke>[0]) => {
      const at = callCount++;
      while (!released.has(at)) await clock.sleep(HOUR_MS / 2);
      await perform(call);
    };
  const timeout = { timeoutMs: TIMEOUT_MS };
  const step = {
    ...timeout,
    compensateTimeoutMs: TIMEOUT_MS,
    invoke: queued(invoke),
    compensate: queued(compensate),
  };
  const saga = sagaBuilder("order");
  if (kind === "call") saga.step("charge", step);
  else if (kind === "item") saga.forEach("charge", { items: () => ["ada"], ...step });
  else
    saga.request("charge", {
      ...CHARGE,
      ...timeout,
      compensate: { ...CHARGE.compensate, ...timeout },
    });
  const order = saga.step("ship", bank.step("ship")).machine();
  const shop = await startIncident(bank, [order], undefined, clock);
  const land = async (...requests: (typeof REQUESTS)[number][]) => {
    for (const at of requests.map((name) => REQUESTS.indexOf(name))) {
      expect(callCount + shop.queue.length).toBeGreaterThan(at);
      released.add(at);
      await shop.work(shop.queue.slice(at, at + 1));
    }
  };
  const timeOut = () => shop.engine.advance(TIMEOUT_MS);

  await timeOut();
  if (isConfirmed) await land("first charge");
  else await invoke({ idempotencyKey: (await shop.ledger())[0]?.key ?? "" });
  await shop.run("replay");
  await timeOut();
  await shop.run("resolve", { answer: "kept" });
  await shop.run("restart");
  return { ...shop, bank, land, timeOut };
}

describe.each(["request", "call", "item"])("the refund of a replayed %s", (kind) => {
  describe.each([
    ["after", true],
    ["without", false],
  ])("that was sent %s the charge's confirmation, and outlasts a restart", (_, isConfirmed) => {
    const start = () => restartBeforeRefund(kind, isConfirmed);

    it("is reported if it lands while the charge is repeated", async () => {
      const { bank, land, summary, diagnose } = await start();
      bank.faults.clear();
      await land("replayed refund", "repeated charge");
      expect(bank.books()).toEqual(["ship"]);
      expect(await summary()).toMatchObject({ state: "completed", letters: 1 });
      expect(diagnose().summary).toContain("no longer in effect");
    });

    it("is neither awaited nor advised again once it has landed after a further timeout", async () => {
      const { land, timeOut, diagnose, kinds, bank } = await start();
      await timeOut();
      await land("replayed refund");
      expect(bank.books()).toEqual([]);
      expect(diagnose().summary).not.toContain("wait for the reply");
      expect(kinds()[0]).not.toBe("replay");
    });

    it("is reported if it lands while the saga's own refund is in flight", async () => {
      const { land, run, summary, diagnose } = await start();
      await land("repeated charge", "replayed refund", "own refund");
      expect(diagnose().summary).toContain(isConfirmed ? TWICE : "in an unknown order");
      await run("resolve", { answer: "undone" });
      expect(await summary()).toMatchObject({ state: "failed", letters: 0 });
    });

    it("is reported once if it lands after the saga's own refund", async () => {
      const { land, run, summary, diagnose } = await start();
      await land("repeated charge", "own refund", "replayed refund");
      expect(diagnose().summary).toContain(TWICE);
      expect(diagnose().summary).toContain("Compensated late: charge");
      expect(diagnose().summary).not.toContain("not compensated");
      await run("resolve");
      await land("replayed refund", "own refund");
      expect(await summary()).toEqual({
        state: "failed",
        entries: ["charge: undone", "ship: refused"],
        letters: 0,
      });
    });

    it("is reported if the saga's own refund has succeeded late", async () => {
      const { land, timeOut, diagnose } = await start();
      await land("repeated charge");
      await timeOut();
      await land("own refund", "replayed refund");
      expect(diagnose().summary).toContain(TWICE);
    });

    it("is reported after the saga's own refund and a further restart", async () => {
      const { land, run, diagnose } = await start();
      await land("repeated charge", "own refund");
      await run("restart");
      await land("replayed refund");
      expect(diagnose().summary).toContain(TWICE);
    });
  });
});
