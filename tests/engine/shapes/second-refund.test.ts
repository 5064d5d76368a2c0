import { expect, it } from "vitest";
import type { Move } from "./moves.ts";
import { play } from "./play.ts";
import { openShop } from "./shop.ts";

/** The charge and its refund time out, and are both confirmed late. An operator then resumes the order. */
const CROSSED: Move[] = [
  "hold refunds",
  "hold charges",
  "approve",
  "apply charge",
  "apply refund",
  "refunds work",
  "resume",
];

it.each(["call", "item", "request"] as const)(
  "a replay that refunds a %s again reports that, and publishes .compensated once",
  async (shape) => {
    const shop = await openShop(shape, { isSlow: true, compensateOnFailure: true });
    const countEvents = () =>
      shop.engine.database.events.rows().filter(({ type }) => type === "order.charge.compensated")
        .length;
    await play(shop, (_, at) => CROSSED[at]);
    const before = countEvents();

    await play(shop, (_, at) => (at === 0 ? "replay" : undefined));
    expect(shop.diagnose()?.summary).toContain("may have been undone twice");
    expect(countEvents()).toBe(before + 1);

    await play(shop, (_, at) => (at === 0 ? "answer undone" : undefined));
    expect([await shop.engine.openLetters(), countEvents()]).toEqual([[], before + 1]);
  },
);
