// Random histories of a request, judged after each move by the bank's books. The exemptions are the limits in docs/reference/late-answers.md.

import { describe, expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { type History, playHistory } from "./request-history.ts";
import { openShop } from "./shop.ts";

/** Rare histories, in which a confirmation or a refusal follows the report of a refund. Only 67 needs the run's `openUndos`. */
const RARE_SEEDS = [67, 72, 86, 298, 313, 782];
const FIRST_SEEDS = Array.from({ length: sized(10, 600) }, (_, at) => at + 1);
const SEEDS = [...new Set([...FIRST_SEEDS, ...RARE_SEEDS])];

/** The bank has made a refund whose confirmation the engine has yet to receive. */
function isConfirmationWithheld({ withheld }: History): boolean {
  return withheld.length > 0;
}

/** The operator has replayed a dead letter although its dry run said that the step had been compensated. */
function isWarningOverridden({ replayWarnings }: History): boolean {
  return replayWarnings.some((one) => one.includes("has been compensated once"));
}

/** A repeated confirmation may open a dead letter. That moves no money, and does not count as the report of a second refund. */
function isRepeatedConfirmation({ moves }: History): boolean {
  return moves.at(-1)?.endsWith("again") === true;
}

async function harmOf(history: History, isTwiceReported: boolean): Promise<readonly string[]> {
  const { bank, world, engine } = history.shop;
  const order = await engine.findInstance("order", "o-1");
  const { ledger = [] } = (await engine.client.get("order", "o-1")) ?? {};
  const isAsking = (await engine.openLetters()).length > 0;
  const isKnown = !isConfirmationWithheld(history);
  const isSettled = isKnown && !isAsking && order?.status !== "active" && !bank.findHeld();
  const mayShip = order?.status === "active" && order.states.join().includes("steps.packing");
  // A saga that has stopped on its own compensation still has to be resumed or skipped.
  const isTwiceDue = isKnown && order?.phase !== "failed" && !isWarningOverridden(history);
  const harm = {
    "the ledger shows a payment as undone": ledger.some(
      ({ state, key = "" }) => state === "undone" && bank.payments.has(key),
    ),
    "the order has ended with a payment that no operator kept":
      isSettled && [...bank.payments].some((key) => !world.kept.has(key)),
    "no dead letter reports a second refund":
      bank.secondRefunds > 0 && isTwiceDue && !isTwiceReported,
    "the order may ship without a payment":
      isKnown &&
      mayShip &&
      bank.payments.size === 0 &&
      !ledger.some(({ isContradicted }) => isContradicted),
    "the order has shipped without a payment": isKnown && [...world.shipments.values()].includes(0),
  };
  return Object.entries(harm).flatMap(([text, isDone]) => (isDone ? text : []));
}

describe("a request whose bank queues its commands, and delays or repeats its confirmations", () => {
  it.each(SEEDS)("loses no money unreported in history %i", async (seed) => {
    let isTwiceReported = false;
    let moveCount = 0;
    for await (const history of playHistory(seed)) {
      const letters = await history.shop.engine.openLetters();
      isTwiceReported ||=
        !isRepeatedConfirmation(history) &&
        letters.some(({ errors }) => errors.at(-1)?.message.includes("undone twice"));
      expect(await harmOf(history, isTwiceReported), history.moves.join(", ")).toEqual([]);
      moveCount += 1;
    }
    expect(moveCount).toBeGreaterThan(0);
  });
});

describe("the judge of those histories", () => {
  const UNREPORTED = "no dead letter reports a second refund";
  const UNPAID = "the order has shipped without a payment";

  /** The harm of an order that was refunded twice and shipped unpaid, with nothing reported. */
  async function harmWith(facts: Partial<History>): Promise<readonly string[]> {
    const shop = await openShop("request", { isSlow: true });
    const bank = Object.create(shop.bank, { secondRefunds: { value: 1 } });
    const world = { ...shop.world, shipments: new Map([["parcel", 0]]) };
    const history = { moves: [], replayWarnings: [], withheld: [], ...facts };
    return harmOf({ ...history, shop: { ...shop, bank, world } }, false);
  }

  it("catches both faults once every confirmation has arrived", async () => {
    expect(await harmWith({ withheld: [async () => {}] })).toEqual([]);
    expect(await harmWith({})).toEqual([UNREPORTED, UNPAID]);
  });

  it("excuses only the second refund, and only after the warning that names it", async () => {
    expect(await harmWith({ replayWarnings: ["it has been compensated once"] })).toEqual([UNPAID]);
    expect(await harmWith({ replayWarnings: ["a request is unanswered"] })).toEqual([
      UNREPORTED,
      UNPAID,
    ]);
  });
});
