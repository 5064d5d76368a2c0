import { expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { checkSeed, FIRST_SEED } from "./events.contract.ts";
import { openInMemory } from "./installation.ts";

/** Each must occur in some order. Otherwise a rule of the model could hold vacuously. */
const SITUATIONS = [
  ...["kept event taken", "deferred event taken", "kept through a long call"],
  ...["expired", "expired without an instance", "leftover repeat dropped"],
  ...["taken", "kept", "ignored", "reported"].map((fate) => `duplicate of ${fate}`),
  ...["repeat with a new id", "repeat without an id", "redelivery decided again"],
  ...["rejected", "onEarly", "afterEnd", "punctual", "button"].map((why) => `ignored: ${why}`),
  ...["no_instance", "unused_event", "too_late", "unknown_event"].map((why) => `reported: ${why}`),
  ...["reported: start_conflict", "reported: idempotency_mismatch", "resolved by its caller"],
  ...["replay taken", "replay refused", "resolve taken", "late payment refunded"],
  ...["second start redelivered with other data", "as in XState"],
];

it(
  "each event of random charts and sagas is taken once, ignored by a rule or reported, and its sender is told which",
  async () => {
    const occurred = new Set<string>();
    // The quick tier has the first seed.
    for (let at = 1; at <= sized(8, 200); at += 1)
      for (const one of await checkSeed(FIRST_SEED + at, 9, await openInMemory()))
        occurred.add(one);
    expect(SITUATIONS.filter((situation) => !occurred.has(situation))).toEqual([]);
  },
  sized(300_000, 3_600_000),
);
