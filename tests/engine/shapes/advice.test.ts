import { expect, it } from "vitest";
import type { Move } from "./moves.ts";
import { play } from "./play.ts";
import type { Shape } from "./shapes.ts";
import { openShop, type Settings, type Shop } from "./shop.ts";

const OVERDUE: Move[] = ["hold charges", "approve"];

async function shopAfter(shape: Shape, settings: Settings, moves: Move[]) {
  const shop = await openShop(shape, settings);
  await play(shop, (_, at) => moves[at]);
  return shop;
}

const actionsOf = (shop: Shop) => shop.diagnose()?.causes.flatMap(({ actions }) => actions) ?? [];

it.each(["call", "item", "child call"] as const)(
  "a paused %s shows its refusal, which outdates a skip",
  async (shape) => {
    const shop = await shopAfter(shape, { pauses: true }, OVERDUE);
    const skip = actionsOf(shop).find(({ kind }) => kind === "skip");
    await play(shop, (_, at) => (at === 0 ? "refuse charge" : undefined));

    expect(shop.diagnose()?.summary).toContain("has since refused it");
    expect(actionsOf(shop).map(({ kind }) => kind)).toEqual(["resume", "compensate"]);
    expect((await shop.command(skip?.request as never, false)).refusals).toEqual([
      expect.stringContaining("is now refused"),
    ]);
  },
);

it("a paused call shows that its provider has finished it", async () => {
  const shop = await shopAfter("call", { pauses: true }, [...OVERDUE, "apply charge"]);
  expect(shop.diagnose()?.summary).toContain("has since finished it");
});

it("a dead letter whose retry is running offers nothing", async () => {
  const shop = await shopAfter("call", { pauses: true, isSlow: true }, OVERDUE);
  expect(actionsOf(shop).map(({ kind }) => kind)).toContain("resume");
  shop.engine.request({
    ...shop.owner(),
    action: { kind: "resume" },
    reason: "wait",
    dryRun: false,
  });
  await shop.engine.runUntilQuiet();

  expect(await shop.engine.openLetters()).toHaveLength(1);
  expect(shop.diagnose()?.causes.map(({ problem }) => problem.kind)).toEqual(["call"]);
  expect(actionsOf(shop)).toEqual([]);
});

it.each(["call", "request"] as const)(
  "the late refund of a %s that succeeded late is acknowledged",
  async (shape) => {
    const moves: Move[] = [
      "hold refunds",
      ...OVERDUE,
      "apply charge",
      "apply refund",
      "refunds work",
      "resume",
    ];
    const summary = (
      await shopAfter(shape, { isSlow: true, compensateOnFailure: true }, moves)
    ).diagnose()?.summary;
    expect(summary).toContain("Compensated late: charge.");
    expect(summary).not.toMatch(/not (been )?compensated/);
  },
);

it("undoing a kept charge that a restart did not need is advised first", async () => {
  const moves: Move[] = [
    "lose charges",
    "approve",
    "answer kept",
    "wallet pays",
    "restart",
    "approve",
  ];
  const shop = await shopAfter("call", { isSlow: true, hasWallet: true }, moves);
  expect(shop.diagnose()?.causes[0]?.actions[0]?.kind).toBe("replay");
});

it("the refusal of a completed child's skipped step is named", async () => {
  const shop = await shopAfter("child call", { pauses: true }, [
    ...OVERDUE,
    "skip",
    "refuse charge",
  ]);
  expect(shop.diagnose()?.causes).toMatchObject([{ problem: { isRefused: true } }]);
});
