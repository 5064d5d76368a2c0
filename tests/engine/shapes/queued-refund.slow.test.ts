import { describe, expect, it } from "vitest";
import { confirmationOf, refundSilently } from "./confirmations.ts";
import type { Move } from "./moves.ts";
import { play } from "./play.ts";
import type { Shape } from "./shapes.ts";
import { openShop, type Shop } from "./shop.ts";

/** A request and its refund time out, and an operator finds no charge. */
const SKIPPED: Move[] = ["hold charges", "hold refunds", "approve", "skip refund as no-effect"];
/** The refund runs first and does nothing, so the charge needs one under another id. */
const SPENT: Move[] = [...SKIPPED, "apply refund", "apply charge"];
/** The charge lands, and its refund stays in the queue. */
const QUEUED: Move[] = [...SKIPPED, "apply charge"];
const FAILED_RUN: Move[] = ["decline charges", "approve", "charges work", "restart"];
const RESTART: Move[] = ["answer kept", "restart", "approve"];
/** The request and its refund time out, and the order has failed. */
const TIMED_OUT: Move[] = ["hold charges", "hold refunds", "approve"];
/** Like `QUEUED`, but the operator skips the refund after the charge has landed, so its id is not spent. */
const KEPT: Move[] = [...TIMED_OUT, "apply charge", "skip refund as kept"];
/** Like `SPENT`, but the refund is confirmed before the operator skips it. */
const CONFIRMED: Move[] = [...TIMED_OUT, "apply refund", "apply charge", "skip refund as kept"];
const FAIL: Move[] = ["shipping fails", "pack", "shipping works"];

const TWICE = "may have been undone twice";
const STOPPED = "starts no further step";

async function playRequest(moves: readonly Move[], shape: Shape = "request") {
  const shop = await openShop(shape, { isSlow: true, compensateOnFailure: true });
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

/** The saga's own refund of the first charge. */
function firstRefundOf({ bank }: Shop) {
  const refund = [...bank.operations.values()].find(({ kind }) => kind === "refund");
  if (refund === undefined) throw new Error("the bank has received no refund");
  return refund;
}

async function recordsOf({ engine }: Shop) {
  return [engine.database.letters.rows(), (await engine.client.get("order", "o-1"))?.ledger];
}

async function playOn(shop: Shop, ...moves: Move[]): Promise<string> {
  const { outcome, violations } = await play(shop, (_, at) => moves[at]);
  expect(violations).toEqual([]);
  return outcome;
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
      "the first run, and a replay's is then refused",
      [...QUEUED, "replay", ...RESTART, "apply refund", "refuse refund"],
    ],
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

describe("a refund that is confirmed after its charge, in an unknown order", () => {
  const CANCELLED: Move[] = [...QUEUED, ...RESTART, "apply refund", "refunds work", "cancel"];

  it.each<Shape>(["call", "request", "child request"])(
    "is not followed by another if the restarted saga of a %s is cancelled",
    async (shape) => {
      const { shop, outcome } = await playRequest(CANCELLED, shape);
      expect(outcome).toContain("paid 0, refunded 1, shipped 0");
      expect(shop.diagnose()?.summary).toContain("in an unknown order");
      expect(await playOn(shop, "answer undone")).toMatch(/paid 0, refunded 1, shipped 0$/);
    },
  );

  it("leaves the charge to a replay if it had run first", async () => {
    const { shop } = await playRequest(SKIPPED);
    const confirm = refundSilently(shop);
    await playOn(shop, "apply charge", ...RESTART);
    await confirm();
    expect(await playOn(shop, "refunds work", "cancel")).toBe(
      "cancelled, paid 1, refunded 0, shipped 0, unknown_outcome",
    );
    expect(await playOn(shop, "replay", "answer undone")).toBe(
      "cancelled, paid 0, refunded 1, shipped 0",
    );
  });

  describe.each<Shape>(["call", "request"])("of a %s", (shape) => {
    it.each<[string, Move[]]>([
      ["a skip", [...QUEUED, "apply refund", "refunds work"]],
      ["a skip in a second run", [...FAILED_RUN, ...KEPT, "apply refund", "refunds work"]],
      ["a restart and a cancellation", CANCELLED],
    ])("makes a replay after %s report the second refund", async (_, moves) => {
      const { shop, outcome } = await playRequest([...moves, "replay"], shape);
      expect(outcome).toMatch(/paid 0, refunded 2, shipped 0, unknown_outcome$/);
      expect(shop.diagnose()?.summary).toContain(TWICE);
    });
  });
});

describe("the recorded confirmation of a request's skipped refund", () => {
  it.each<[string, Move[], string]>([
    ["a confirmed replay", [...SPENT, "refunds work", "replay"], "paid 0, refunded 1"],
    ["an unanswered replay", [...SPENT, "replay"], "paid 1, refunded 0"],
    ["the late charge", SPENT, "paid 1, refunded 0"],
    ["a later skip and a replay", [...CONFIRMED, "refunds work", "replay"], "paid 0, refunded 1"],
    ["the answer 'undone'", [...QUEUED, "apply refund", "answer undone"], "paid 0, refunded 1"],
  ])("changes nothing if it is repeated after %s", async (_, moves, books) => {
    const { shop, outcome } = await playRequest(moves);
    expect(outcome).toContain(books);
    const before = await recordsOf(shop);
    await shop.engine.publish("shop.commands", confirmationOf(firstRefundOf(shop).key));
    await shop.pass();
    expect(await recordsOf(shop)).toEqual(before);
  });

  it.each<Shape>(["call", "request"])(
    "gives the refund of a restarted %s a new key, if it preceded the charge",
    async (shape) => {
      const moves: Move[] = [...CONFIRMED, ...RESTART, "refunds work", ...FAIL];
      const { outcome } = await playRequest(moves, shape);
      expect(outcome).toBe("compensated, paid 0, refunded 1, shipped 0");
    },
  );
});

describe("a request's refund that stays in the queue past a replay", () => {
  it("stops the order if it lands after two restarts", async () => {
    const { shop, outcome } = await playRequest([
      ...[...KEPT, "replay" as const, ...RESTART, ...FAIL],
      ...(["skip refund as kept", "restart", "approve", "apply refund", "pack"] as const),
    ]);
    expect(outcome).toContain("paid 0, refunded 1, shipped 0");
    expect(shop.diagnose()?.summary).toContain(STOPPED);
  });

  it.each<[string, Move[]]>([
    ["at once", []],
    ["after the answer 'kept'", ["answer kept"]],
  ])("is reported after a restart, if the replay was confirmed %s", async (_, moves) => {
    const { shop } = await playRequest([...QUEUED, "replay", ...moves]);
    const replayed = [...shop.bank.operations.values()].at(-1);
    if (replayed) shop.bank.release(replayed, "applied");
    await shop.pass();
    expect(await playOn(shop, "restart")).toBe("running, paid 0, refunded 1, shipped 0");
    expect(await playOn(shop, "apply refund")).toContain("paid 0, refunded 2");
    expect(shop.diagnose()?.summary).toContain(TWICE);
  });
});

describe("a refund that ran before its charge, and is unconfirmed at a restart", () => {
  const ASKS = "paid 1, refunded 0, shipped 0, unknown_outcome";
  const REFUNDED = /paid 0, refunded 1, shipped 0$/;
  const KEEP: Move[] = ["apply charge", "skip refund as kept", ...RESTART, "refunds work"];

  async function expectQuestion(shop: Shop, ...moves: Move[]): Promise<void> {
    expect(await playOn(shop, ...moves)).toContain(ASKS);
    const letters = await shop.engine.openLetters();
    expect(letters.map(({ errors }) => errors.at(-1)?.report)).toEqual(["undo-spent"]);
    expect(await playOn(shop, "replay")).toMatch(REFUNDED);
  }

  it.each<Shape>(["call", "request", "child request"])(
    "settles nothing when the restarted saga of a %s repeats it",
    async (shape) => {
      const { shop } = await playRequest(TIMED_OUT, shape);
      refundSilently(shop);
      await expectQuestion(shop, ...KEEP, ...FAIL);
    },
  );

  it("settles nothing if a replay sent it", async () => {
    const shop = await openShop("request", { isSlow: true });
    await playOn(shop, ...TIMED_OUT, "replay");
    refundSilently(shop);
    await expectQuestion(shop, "apply charge", ...RESTART, "refunds work", ...FAIL);
  });

  it("settles nothing if the operator has found the charge since its confirmation", async () => {
    const { shop } = await playRequest(TIMED_OUT);
    const confirm = refundSilently(shop);
    await playOn(shop, ...KEEP);
    await confirm();
    await expectQuestion(shop, "answer kept", "cancel");
  });

  describe("if the charge's own reply is lost", () => {
    async function restartWithoutReplies() {
      const { shop } = await playRequest(TIMED_OUT);
      const confirm = refundSilently(shop);
      shop.bank.findHeld("charge")?.waiting.splice(0);
      await playOn(shop, "apply charge", "skip refund as kept", "restart", "approve");
      return { shop, confirm };
    }

    it.each<[string, Move[]]>([
      ["the second run", []],
      ["the third run", ["lose refunds", ...FAIL, "skip refund as kept", "restart", "approve"]],
    ])("settles nothing in %s", async (_, moves) => {
      const { shop } = await restartWithoutReplies();
      await expectQuestion(shop, ...moves, "refunds work", ...FAIL);
    });

    it.each<[string, Move[], Move[]]>([
      ["has timed out", [], ["resume"]],
      ["was skipped", ["skip refund as kept"], []],
    ])("settles nothing after its repeat %s", async (_, before, after) => {
      const { shop, confirm } = await restartWithoutReplies();
      await playOn(shop, "lose refunds", ...FAIL, ...before, "refunds work");
      await confirm();
      expect(await playOn(shop, ...after)).toContain(ASKS);
      expect(await playOn(shop, "replay", "answer undone")).toContain("paid 0, refunded 1");
    });
  });

  it.each<[string, boolean, Move[]]>([
    ["the saga", true, ["apply charge", "skip refund as kept"]],
    ["a replay", false, ["apply charge"]],
  ])("lets a replay's refund override 'kept', if %s sent the first", async (_, isOwn, moves) => {
    const shop = await openShop("request", { isSlow: true, compensateOnFailure: isOwn });
    await playOn(shop, ...TIMED_OUT, ...(isOwn ? [] : (["replay"] as const)));
    refundSilently(shop);
    await playOn(shop, ...moves, ...RESTART, ...FAIL, "replay", "answer kept");
    // The saga's own refund was confirmed too, so a dead letter asks whether both took effect.
    const answer: Move[] = isOwn ? ["answer undone"] : [];
    expect(await playOn(shop, "apply refund", ...answer)).toMatch(REFUNDED);
    const order = await shop.engine.client.get("order", "o-1");
    expect(order?.ledger?.find(({ step }) => step === "charge")?.state).toBe("undone");
  });

  it("takes the answer 'undone' if it had only been queued", async () => {
    const { shop } = await playRequest([...KEPT, ...RESTART]);
    refundSilently(shop);
    expect(await playOn(shop, "cancel")).toContain(
      "paid 0, refunded 1, shipped 0, unknown_outcome",
    );
    expect(await playOn(shop, "answer undone")).toMatch(REFUNDED);
  });

  it("is trusted if the charge was known when it was first sent", async () => {
    const { shop } = await playRequest(["hold refunds", "approve", ...FAIL]);
    await playOn(shop, "skip refund as kept", "restart", "approve");
    refundSilently(shop);
    expect(await playOn(shop, ...FAIL)).toMatch(REFUNDED);
  });
});

describe("the repeated confirmation of a replay's refund that ran before its charge", () => {
  const EARLY: Move[] = [...TIMED_OUT, "replay", "apply refund", "apply charge"];

  it.each<[string, Move[]]>([
    ["the late charge", []],
    ["the answer 'kept'", ["answer kept"]],
    ["a restart", RESTART],
    ["a restart and a skipped refund", [...RESTART, "cancel", "skip refund as kept"]],
  ])("changes nothing after %s", async (_, moves) => {
    const shop = await openShop("request", { isSlow: true });
    expect(await playOn(shop, ...EARLY, ...moves)).toContain("paid 1, refunded 0");
    const before = await recordsOf(shop);
    await confirmAgain(shop);
    expect(await recordsOf(shop)).toEqual(before);
  });
});

it("reports a second refund if the first run's is confirmed after the second run's", async () => {
  const { shop } = await playRequest([...QUEUED, ...RESTART, ...FAIL, "skip refund as kept"]);
  const confirm = refundSilently(shop);
  await playOn(shop, "restart", "apply refund");
  await confirm();
  expect(shop.bank.secondRefunds).toBe(1);
  expect(shop.diagnose()?.summary).toContain(TWICE);
});
