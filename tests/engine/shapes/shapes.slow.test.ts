import { describe, expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { DIFFERENCES } from "./differences.ts";
import { play } from "./play.ts";
import { drawScript } from "./random-script.ts";
import { SCRIPTS } from "./scripts.ts";
import { hasSecondCard, SHAPES } from "./shapes.ts";
import { openShop, type Shop } from "./shop.ts";

describe("the shape of a charge does not matter", () => {
  it.each(Object.entries(SCRIPTS))(
    "%s",
    { timeout: 60_000 },
    async (name, [settings, moves, ofCall]) => {
      for (const shape of SHAPES) {
        // The builder refuses that option beside `rounds` and `continueOn`.
        if ("compensateOnFailure" in settings && hasSecondCard(shape)) continue;
        const difference = Object.values(DIFFERENCES)
          .flat()
          .find(([script, shapes]) => script === name && shapes.includes(shape));
        const { log, ...played } = await play(
          await openShop(shape, settings),
          (_, at) => moves[at],
        );
        expect
          .soft(played, [shape, ...log].join("\n"))
          .toEqual({ outcome: difference?.[2] ?? ofCall, violations: [] });
      }
    },
  );

  const first = Number(process.env.SAGASCOPE_TEST_SEED ?? 1);
  const seeds = Array.from({ length: sized(4, 150) }, (_, at) => first + at * SHAPES.length);
  it.each(SHAPES.map((shape, at) => [shape, at]))(
    "generated scripts leave the bank's books right, or say why not, for the shape %s",
    { timeout: sized(60_000, 600_000) },
    async (shape, offset) => {
      for (const seed of seeds.map((one) => one + offset)) {
        const { settings, script } = drawScript(seed, shape);
        const { log, violations } = await play(await openShop(shape, settings), script);
        const heading = `SAGASCOPE_TEST_SEED=${seed - offset} ${JSON.stringify(settings)}`;
        expect.soft(violations, [heading, ...log].join("\n")).toEqual([]);
      }
    },
  );
});

describe("the judge", () => {
  const violationsOf = async (name: string, distort: (shop: Shop) => Partial<Shop>) => {
    const [settings, moves] = SCRIPTS[name as keyof typeof SCRIPTS];
    const shop = await openShop("call", settings);
    return (await play({ ...shop, ...distort(shop) }, (_, at) => moves[at])).violations;
  };
  const withoutWarnings = ({ command }: Shop): Partial<Shop> => ({
    command: async (...args) => ({ ...(await command(...args)), warnings: [] }),
  });

  it.each([
    ["a rewind precedes a charge", "shipped with 2 payments, with no dead letter"],
    ["a rewind returns to a refund", "refunded 2 times, with no dead letter"],
    ["a paused charge is refused, and skipped", "shipped after its payment was gone"],
    [
      "a refused charge is skipped, and the order is cancelled",
      "asked to refund what was never paid",
    ],
    ["an order is terminated while its charge is pending", expect.stringMatching(/^ended with/)],
  ])("excuses nothing without the dry run's warning: %s", async (name, violation) => {
    expect(await violationsOf(name, withoutWarnings)).toContainEqual(violation);
  });

  it("excuses the refund of a shipped order only after the rewind's warning", async () => {
    const moves = ["approve", "pack", "deliver", "rewind to packing", "pack", "return"] as const;
    const judge = async (shop: Shop) => (await play(shop, (_, at) => moves[at])).violations;
    expect(await judge(await openShop("call", {}))).toEqual([]);
    const shop = await openShop("call", {});
    expect(await judge({ ...shop, ...withoutWarnings(shop) })).toEqual([
      "shipped with 0 payments, with no dead letter",
    ]);
  });

  it("excuses nothing without the dead letter", async () => {
    const withoutLetters = ({ engine }: Shop) => ({
      engine: { ...engine, openLetters: async () => [] },
    });
    expect(
      await violationsOf("a skipped charge is refused after the shipment", withoutLetters),
    ).toEqual(["shipped with 0 payments, with no dead letter"]);
  });
});
