import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import type { Envelope } from "../../envelope/envelope.ts";
import type { Move } from "./moves.ts";
import { play } from "./play.ts";
import { openShop, type Shop } from "./shop.ts";

/** A request and its refund time out, and an operator finds no charge. */
const SKIPPED: Move[] = ["hold charges", "hold refunds", "approve", "skip refund as no-effect"];
/** The refund runs first and does nothing, so the charge needs one under another id. */
const SPENT: Move[] = [...SKIPPED, "apply refund", "apply charge"];
/** The charge lands, and its refund stays in the queue. */
const QUEUED: Move[] = [...SKIPPED, "apply charge"];
const FAILED_RUN: Move[] = ["decline charges", "approve", "charges work", "restart"];
const RESTART: Move[] = ["answer kept", "restart", "approve"];

const TWICE = "may have been undone twice";
const STOPPED = "starts no further step";

async function playRequest(moves: readonly Move[]) {
  const shop = await openShop("request", { isSlow: true, compensateOnFailure: true });
  const { outcome, violations } = await play(shop, (_, at) => moves[at]);
  expect(violations).toEqual([]);
  return { shop, outcome };
}

/** Repeat the confirmation of the latest refund that the bank has made, if any. */
async function confirmAgain({ bank, engine, pass }: Shop): Promise<void> {
  const made = [...bank.operations.values()].findLast(
    ({ kind, status }) => kind === "refund" && status === "applied",
  );
  if (made) await engine.publish("shop.commands", confirmationOf(made.key));
  await pass();
}

function confirmationOf(requestid: string): Envelope {
  const reply = { type: "refunded", subject: "o-1", source: "bank", data: {} };
  return createEnvelope({ ...reply, extensions: { requestid } });
}

describe("a request's refund that lands after an answer and a restart", () => {
  it.each<[string, Move[]]>([
    [
      "a replay's refund follows one by hand",
      [...FAILED_RUN, ...SPENT, "replay", "refund by hand", "answer undone", "apply refund"],
    ],
    [
      "the restarted saga's refund follows one by hand",
      [...SPENT, ...RESTART, "cancel", "skip refund as undone", "apply refund"],
    ],
    [
      "the first run's refund follows that of the second",
      [...QUEUED, ...RESTART, "refunds work", "cancel", "apply refund"],
    ],
    [
      "the first run's refund lands in the third",
      [
        ...[...QUEUED, ...RESTART],
        ...(["refunds work", "shipping fails", "pack", "restart", "apply refund"] as const),
      ],
    ],
  ])("is reported as the second if %s", async (_, moves) => {
    const { shop, outcome } = await playRequest(moves);
    expect(outcome).toMatch(/paid 0, refunded 2, shipped 0, unknown_outcome$/);
    expect(shop.diagnose()?.summary).toContain(TWICE);
  });

  it("is not taken for the confirmation of the refund that the saga waits for", async () => {
    const { shop } = await playRequest([...QUEUED, ...RESTART]);
    shop.world.canShip = false;
    await shop.engine.client.send("order", "o-1", { type: "PACK" });
    await shop.engine.advance(1_000);
    const findStates = async () => (await shop.engine.findInstance("order", "o-1"))?.states;
    const waiting = await findStates();
    expect(waiting?.join()).toContain("compensating.charge");

    const firstRefund = String(shop.bank.findHeld("refund")?.key);
    await shop.engine.publish("shop.commands", confirmationOf(firstRefund));
    await shop.engine.advance(1_000);
    expect(await findStates()).toEqual(waiting);
    const letters = await shop.engine.openLetters();
    expect(letters.map(({ errors }) => errors.at(-1)?.report)).toEqual(["undone-twice"]);
  });

  it.each<[string, Move[]]>([
    ["a replay", [...FAILED_RUN, ...SPENT, "replay", "answer kept", "apply refund"]],
    ["the restarted saga", [...SPENT, ...RESTART, "cancel", "skip refund as kept", "apply refund"]],
  ])("overrides the answer 'kept' if %s sent it, and counts once", async (_, moves) => {
    const { shop, outcome } = await playRequest(moves);
    expect(outcome).toMatch(/paid 0, refunded 1, shipped 0$/);
    await confirmAgain(shop);
    const order = await shop.engine.client.get("order", "o-1");
    expect(order?.ledger?.findLast(({ step }) => step === "charge")?.state).toBe("undone");
    expect(await shop.engine.openLetters()).toEqual([]);
  });

  it.each<[string, Move[]]>([
    ["a replay", [...SPENT, "replay", ...RESTART, "apply refund"]],
    [
      "a replay, before the step is repeated",
      [...SPENT, "replay", "answer kept", "restart", "apply refund", "approve"],
    ],
    ["the first run", [...QUEUED, ...RESTART, "apply refund"]],
    [
      "the first run, before the step is repeated",
      [...QUEUED, "answer kept", "restart", "apply refund", "approve"],
    ],
  ])("stops the order if it comes from %s", async (_, moves) => {
    const { shop, outcome } = await playRequest([...moves, "pack"]);
    expect(outcome).toContain("paid 0, refunded 1, shipped 0");
    expect(shop.diagnose()?.summary).toContain(STOPPED);
  });

  it("lets the order ship once it is paid by hand, even if the confirmation is repeated", async () => {
    const moves: Move[] = [...QUEUED, ...RESTART, "apply refund", "pay by hand", "answer kept"];
    const { shop } = await playRequest(moves);
    await confirmAgain(shop);
    const { outcome } = await play(shop, (_, at) => (at === 0 ? "pack" : undefined));
    expect(outcome).toBe("running, paid 1, refunded 1, shipped 1");
  });

  it.each<[string, Move[]]>([
    ["is refused", [...QUEUED, ...RESTART, "refuse refund"]],
    ["was confirmed before the restart", [...SPENT, ...RESTART]],
  ])("changes nothing if it %s", async (_, moves) => {
    const { shop } = await playRequest(moves);
    await confirmAgain(shop);
    const { outcome } = await play(shop, (_, at) => (at === 0 ? "pack" : undefined));
    expect(outcome).toBe("running, paid 1, refunded 0, shipped 1");
  });
});
