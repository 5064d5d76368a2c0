import fc from "fast-check";
import { expect, it } from "vitest";
import { IS_SOAK, sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { buildChanges, type Change } from "./changes.ts";
import { STRATEGIES, type Strategy } from "./releases.ts";
import { openShop, type Shop } from "./shop.ts";

function passes(shop: Shop, { after }: Change, strategy: Strategy): boolean {
  // With `compatibleWith`, the author vouches for code that the check doubts, and the verdict is a warning.
  return shop
    .check(after, strategy)
    .every(
      ({ problem, risk, warning }) => !problem && !risk && !warning?.includes("works without it"),
    );
}

/** Deploy with the boldest strategy that the check passes; under `test:soak`, all that it passes. */
async function findWrongVerdicts(change: Change): Promise<readonly string[]> {
  const first = await openShop(change.before);
  const passed: Strategy[] = [];
  for (const strategy of STRATEGIES)
    if ((IS_SOAK || passed.length === 0) && passes(first, change, strategy)) passed.push(strategy);
  const required: readonly Strategy[] = change.isHarmless
    ? ["same version", "compatibleWith"]
    : ["previous"];
  const wrong = required
    .filter((strategy) => !passed.includes(strategy) && !passes(first, change, strategy))
    .map((one) => `${one}: harmless, but ${JSON.stringify(first.check(change.after, one))}`);
  for (const [at, strategy] of passed.entries()) {
    const shop = at === 0 ? first : await openShop(change.before);
    const [violation] = await shop.deploy(change.after, strategy);
    if (violation !== undefined) wrong.push(`${strategy}: passed, but ${violation}`);
  }
  return wrong.map((what) => `${change.title}, ${what}`);
}

it(
  "project check passes harmless changes, and instances finish with the right effects after each change that it passes",
  () =>
    fc.assert(
      fc.asyncProperty(fc.noShrink(fc.noBias(fc.nat())), async (seed) => {
        const wrong: string[] = [];
        for (const change of buildChanges(seed)) wrong.push(...(await findWrongVerdicts(change)));
        expect(wrong).toEqual([]);
      }),
      { numRuns: sized(1, 3) },
    ),
  sized(600_000, 3_600_000),
);

it.each([
  ["rename the fields in a machine with optional fields", "same version", "deposit0 has 1 effects"],
  ["rename a wait", "previous, with new routes", "dead letter 'unknown_event'"],
  ["rename a request", "previous, with a new relay", "still in steps.edited.waiting"],
] as const)(
  "a deploy that project check fails does harm: %s, %s",
  async (title, strategy, harm) => {
    const change = buildChanges(1).find((one) => one.title === title) as Change;
    const shop = await openShop(change.before);

    expect(passes(shop, change, strategy)).toBe(false);
    expect(await shop.deploy(change.after, strategy)).toContainEqual(expect.stringContaining(harm));
  },
  60_000,
);

it.each([
  ["turn a step into a forEach", "same version", "got no item"],
  ["remove compensateOnFailure from a step", "compatibleWith", "has no result to undo"],
  ["add tolerate to a forEach", "same version", "cannot read the result"],
] as const)(
  "a deploy that would give old instances the wrong code holds them instead: %s, %s",
  async (title, strategy, harm) => {
    const change = buildChanges(1).find((one) => one.title === title) as Change;
    const shop = await openShop(change.before);

    expect(shop.check(change.after, strategy)).toContainEqual(
      expect.objectContaining({ problem: expect.any(String) }),
    );
    const violations = await shop.deploy(change.after, strategy);
    expect(violations).toContainEqual(expect.stringContaining("still in steps.edited"));
    expect(violations).not.toContainEqual(expect.stringContaining(harm));
  },
  60_000,
);
