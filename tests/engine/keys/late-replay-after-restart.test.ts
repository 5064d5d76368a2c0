import { describe, expect, it } from "vitest";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { createBank } from "../children/family-shop.ts";
import { CHARGE, startIncident } from "../repairs/incident-shop.ts";
import { type DeclareSaga, HOUR_MS } from "../sagas/forward-shop.ts";

const TIMEOUT_MS = 5 * HOUR_MS;
/** In the order in which the bank queues them. */
const REQUESTS = ["first charge", "replayed refund", "repeated charge", "own refund"] as const;

/** A charge times out, and its replay's refund stays in the bank's queue past the answer `kept` and a restart. */
async function restartBeforeRefund(kind: string, isConfirmed: boolean) {
  const bank = createBank({ ship: "refused" });
  const clock = simulatedClock();
  const released = new Set<number>();
  const refunds: unknown[] = [];
  let callCount = 0;
  const { invoke, compensate } = bank.step("charge");
  const queued =
    (perform: typeof invoke | typeof compensate) => async (call: Parameters<typeof invoke>[0]) => {
      const at = callCount++;
      if (perform === compensate) refunds.push(call.idempotencyKey);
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
  const declare: DeclareSaga = kind === "request" ? defineSaga : sagaBuilder;
  const saga = declare("order");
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
  const refundKeys = () => {
    const commands = shop.queue.filter(({ type }) => type === "refund");
    return new Set([...refunds, ...commands.map(({ extensions }) => extensions.requestid)]);
  };
  return { ...shop, bank, land, timeOut, refundKeys };
}

describe.each([
  ["after", true],
  ["without", false],
])(
  "a replayed request's refund, sent %s the charge's confirmation, that is refused after a restart",
  (_, isConfirmed) => {
    async function refuseRefund() {
      const shop = await restartBeforeRefund("request", isConfirmed);
      shop.bank.faults.set("undo charge", "refused");
      await shop.land("replayed refund");
      shop.bank.faults.delete("undo charge");
      return shop;
    }

    it("leaves the answer 'kept' in place, so that the order ships without a dead letter", async () => {
      const { bank, land, summary } = await refuseRefund();
      bank.faults.clear();
      await land("repeated charge");
      expect(bank.books()).toHaveLength(2);
      expect(await summary()).toMatchObject({ state: "completed", letters: 0 });
    });

    it("needs no further refund once the saga's own has succeeded", async () => {
      const { bank, land, summary, diagnose, run } = await refuseRefund();
      await land("repeated charge", "own refund");
      expect(bank.books()).toEqual([]);
      if (!isConfirmed) {
        expect(diagnose().summary).toContain("may still be in effect");
        await run("resolve", { answer: "undone" });
      }
      expect(await summary()).toMatchObject({ state: "failed", letters: 0 });
    });

    it("stops the saga if its own refund is refused too", async () => {
      const { bank, land, summary } = await refuseRefund();
      bank.faults.set("undo charge", "refused");
      await land("repeated charge", "own refund");
      expect(bank.books()).toHaveLength(1);
      expect(await summary()).toMatchObject({ state: "compensationFailed" });
    });
  },
);

describe.each(["request", "call", "item"])("the refund of a replayed %s", (kind) => {
  describe.each([
    ["after", true],
    ["without", false],
  ])("that was sent %s the charge's confirmation, and outlasts a restart", (_, isConfirmed) => {
    const start = () => restartBeforeRefund(kind, isConfirmed);

    it("pauses the order if it lands while the charge is repeated", async () => {
      const { bank, land, summary, diagnose } = await start();
      bank.faults.clear();
      await land("replayed refund", "repeated charge");
      expect(bank.books()).toEqual([]);
      expect(await summary()).toMatchObject({ state: { steps: "ship" }, letters: 2 });
      expect(diagnose().summary).toContain("starts no further step");
    });

    it("is neither awaited nor advised again once it has landed after a further timeout", async () => {
      const { land, timeOut, diagnose, kinds, bank } = await start();
      await timeOut();
      await land("replayed refund");
      expect(bank.books()).toEqual([]);
      expect(diagnose().summary).not.toContain("wait for the reply");
      expect(kinds()[0]).not.toBe("replay");
    });

    it.each([
      ["before", ["replayed refund", "own refund"]],
      ["after", ["own refund", "replayed refund"]],
    ] as const)("is the only refund if it lands %s the saga's own", async (_, order) => {
      const { bank, land, refundKeys, run, summary, diagnose } = await start();
      await land("repeated charge", ...order);
      expect([refundKeys().size, bank.books()]).toEqual([1, []]);
      // The answer to the repeat could have been the stored one of a refund that preceded the charge.
      // A request's reply does not say which copy of the command it answers.
      if (!isConfirmed && (kind === "request" || order[0] === "own refund")) {
        expect(diagnose().summary).toContain("may still be in effect");
        await run("resolve", { answer: "undone" });
      }
      expect(await summary()).toMatchObject({ state: "failed", letters: 0 });
    });

    it("lets the saga end if its own refund has timed out too", async () => {
      const { bank, land, timeOut, refundKeys, run, summary, diagnose } = await start();
      await land("repeated charge");
      await timeOut();
      await land("own refund", "replayed refund");
      await run("resume");
      expect([refundKeys().size, bank.books()]).toEqual([1, []]);
      if (!isConfirmed && kind === "request") {
        expect(diagnose().summary).toContain("in an unknown order");
        await run("resolve", { answer: "undone" });
      }
      expect(await summary()).toMatchObject({ state: "failed", letters: 0 });
    });

    it("raises no alarm after the saga's own refund and a further restart", async () => {
      const { land, run, summary } = await start();
      await land("repeated charge", "own refund");
      if (!isConfirmed) await run("resolve", { answer: "undone" });
      await run("restart");
      await land("replayed refund");
      expect(await summary()).toMatchObject({ state: { steps: expect.anything() }, letters: 0 });
    });
  });
});
