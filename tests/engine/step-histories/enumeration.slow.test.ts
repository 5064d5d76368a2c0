import { describe, expect, it } from "vitest";
import { decideStep } from "../../../packages/core/src/ledger/step-history/step-decision.ts";
import { historyOf, isInEffect, listMoves, listStarts, type Rules, type World } from "./model.ts";

const MOVES_MAX = 6;
const ENGINE: Rules = { decide: decideStep, followsAcceptedKeys: true };

/** These judge by the bank's books. */
function* violationsOf(before: World, after: World, rules: Rules) {
  const isReported = after.letter?.resolution === null;
  if (after.refunds.length > 1) yield "refunded under two keys";
  if (after.saga === "shipped" && before.saga !== "shipped" && before.isDenied)
    yield "shipped after the bank had denied the charge";
  if (before.isRecorded && before.saga === "running") {
    if (after.saga === "shipped") yield "shipped after a recorded refund";
    if (after.calls.length > before.calls.length) yield "compensated after a recorded refund";
  }
  const isNews = after.isDenied && !before.isDenied;
  if (isNews && after.isRefundedByHand && !isReported) yield "repaid twice without a dead letter";
  if (isNews && after.saga === "shipped" && !isReported) yield "unpaid without a dead letter";
  const isSettled = after.saga === "failed" && !isReported && !after.hasLandedUnseen;
  if (isSettled && isInEffect(after) && rules.decide(historyOf(after)).isCleared)
    yield "a charge in effect counts as undone";
}

/** The shortest history for each kind of violation, and the number of histories. It ends early once `sought` is found. */
function enumerate(rules: Rules, sought = "") {
  const found = new Map<string, string>();
  let count = 0;
  let level = listStarts();
  for (let moves = 0; moves < MOVES_MAX && !found.has(sought); moves += 1) {
    level = level.flatMap(([story, before]) =>
      listMoves(before, rules).map(([name, after]) => {
        for (const violation of violationsOf(before, after, rules))
          if (!found.has(violation)) found.set(violation, `${story}; ${name}`);
        return [`${story}; ${name}`, after] as const;
      }),
    );
    count += level.length;
  }
  return { found: Object.fromEntries(found), count };
}

describe(`every history of a charge with up to ${MOVES_MAX} moves`, { timeout: 120_000 }, () => {
  it("keeps the bank's books right, or has an open dead letter", () => {
    const { found, count } = enumerate(ENGINE);
    expect(found).toEqual({});
    expect(count).toBeGreaterThan(10_000);
  });

  it.each<[string, Partial<Rules>, string]>([
    [
      "follows no accepted key",
      { followsAcceptedKeys: false },
      "repaid twice without a dead letter",
    ],
    [
      "gives each refund a new key",
      { decide: (history) => ({ ...decideStep(history), repeats: undefined }) },
      "refunded under two keys",
    ],
    [
      "goes on after a contradiction",
      { decide: (history) => ({ ...decideStep(history), isContradicted: false }) },
      "shipped after the bank had denied the charge",
    ],
    [
      "ignores what was undone by hand",
      { decide: (history) => decideStep({ ...history, isUndoneByHand: false }) },
      "compensated after a recorded refund",
    ],
    [
      "ignores the order of a charge and its refund",
      {
        decide: ({ undos, ...history }) =>
          decideStep({ ...history, undos: undos.map((one) => ({ ...one, order: "after" })) }),
      },
      "a charge in effect counts as undone",
    ],
  ])("has a violation if the engine %s", (_, removed, violation) => {
    expect(enumerate({ ...ENGINE, ...removed }, violation).found).toHaveProperty([violation]);
  });
});
