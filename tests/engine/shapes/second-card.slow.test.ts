// The scripts that only a shape with a second card allows.

import { describe, expect, it } from "vitest";
import type { Move } from "./moves.ts";
import { play } from "./play.ts";
import { SECOND_CARDS, type Shape, TIMED_ROUNDS } from "./shapes.ts";
import { openShop, type Settings, type Shop } from "./shop.ts";

const SLOW = { isSlow: true };
const PAUSES = { pauses: true };
const ROUNDS: readonly Shape[] = ["round", "child round"];
/** Only the order itself is rewound or migrated. */
const FLAT: readonly Shape[] = ["round", "fallback"];

const FLAT_TIMED: readonly Shape[] = ["pause", "dunning"];

const WAITING: readonly Move[] = ["the customer leaves", "approve"];
const LOST: readonly Move[] = ["lose charges", "approve", "charges work"];
const FIRST_OVERDUE: readonly Move[] = ["hold the first card", "approve", "decline the first card"];
const AGAIN: readonly Move[] = ["restart", "approve", "pack"];
const PAID_ONCE = "running, paid 1, refunded 0, shipped 1";

/** By name: the shapes, the settings, the moves, and the outcome. */
const SCRIPTS = {
  "the first card pays": [SECOND_CARDS, {}, ["the first card works", "approve", "pack"], PAID_ONCE],
  "the first card pays, and is refunded": [
    SECOND_CARDS,
    {},
    ["the first card works", "shipping fails", "approve", "pack"],
    "compensated, paid 0, refunded 1, shipped 0",
  ],
  "the first card's response is lost": [
    SECOND_CARDS,
    SLOW,
    ["lose the first card", "approve", "replay"],
    "compensated, paid 0, refunded 1, shipped 0",
  ],
  "a pending first card is refused": [
    SECOND_CARDS,
    { isPatient: true },
    [...FIRST_OVERDUE, "refuse charge", "pack"],
    PAID_ONCE,
  ],
  "an overdue first card is refused, and resumed": [
    SECOND_CARDS,
    PAUSES,
    [...FIRST_OVERDUE, "refuse charge", "resume", "pack"],
    PAID_ONCE,
  ],
  "an overdue first card is refused, and skipped": [
    SECOND_CARDS,
    PAUSES,
    [...FIRST_OVERDUE, "refuse charge", "skip the first card", "pack"],
    "running, paid 0, refunded 0, shipped 1; skip the first card warned",
  ],
  "a skipped first card is refused": [
    SECOND_CARDS,
    PAUSES,
    [...FIRST_OVERDUE, "skip the first card", "refuse charge", "pack"],
    "running, paid 0, refunded 0, shipped 0, paused, unknown_outcome",
  ],
  "the first card lands after the second has paid, and is undone": [
    SECOND_CARDS,
    SLOW,
    [...FIRST_OVERDUE, "answer no-effect", ...AGAIN, "apply charge", "replay"],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "the first card lands after the second has paid, and both are refunded": [
    SECOND_CARDS,
    SLOW,
    [...FIRST_OVERDUE, "answer no-effect", ...AGAIN, "apply charge", "return", "replay"],
    "compensated, paid 0, refunded 2, shipped 0",
  ],
  "the first card works after the second is kept": [
    SECOND_CARDS,
    SLOW,
    [...LOST, "answer kept", "the first card works", ...AGAIN],
    PAID_ONCE,
  ],
  "the first card works after the second is kept, with lookups": [
    SECOND_CARDS,
    {},
    ["hold charges", "approve", "apply charge", "answer kept", "the first card works", ...AGAIN],
    PAID_ONCE,
  ],
  "the first card works after the second's refund is skipped": [
    SECOND_CARDS,
    SLOW,
    [
      "decline refunds",
      "shipping fails",
      "approve",
      "pack",
      "shipping works",
      "skip refund as kept",
      "the first card works",
      ...AGAIN,
    ],
    PAID_ONCE,
  ],
  "the first card works, and the kept second card fails again": [
    SECOND_CARDS,
    SLOW,
    [
      "lose charges",
      "approve",
      "answer kept",
      "the first card works",
      "restart",
      "approve",
      "answer kept",
      "charges work",
      ...AGAIN,
    ],
    PAID_ONCE,
  ],
  "the first card works while the second is unknown": [
    SECOND_CARDS,
    SLOW,
    [...LOST, "the first card works", "restart"],
    "compensated, paid 1, refunded 0, shipped 0, unknown_outcome; restart refused",
  ],
  "the first card works after the second is refunded": [
    SECOND_CARDS,
    SLOW,
    [...LOST, "replay", "the first card works", "decline charges", ...AGAIN],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "the first card's repeated key is refused after a restart": [
    FLAT,
    {},
    [
      ...FIRST_OVERDUE,
      "answer kept",
      "restart",
      "refuse charge",
      "approve",
      "answer no-effect",
      "pack",
    ],
    PAID_ONCE,
  ],
  "the wait and the refused round are skipped": [
    ROUNDS,
    {},
    [...WAITING, "skip the wait", "skip"],
    "running, paid 0, refunded 0, shipped 0; skip the wait refused; skip refused",
  ],
  "the order is cancelled in the wait": [
    ROUNDS,
    {},
    [...WAITING, "cancel", "the customer returns"],
    "cancelled, paid 0, refunded 0, shipped 0",
  ],
  "the wait ends, and the order is restarted": [
    ROUNDS,
    {},
    [...WAITING, "the wait for a card ends", "the customer returns", "resume", ...AGAIN],
    `${PAID_ONCE}; resume refused`,
  ],
  "the wait ends, and is resumed": [
    ["round"],
    {},
    [
      ...WAITING,
      "the wait for a card ends",
      "the customer returns",
      "resume from the wait",
      "pack",
    ],
    PAID_ONCE,
  ],
  "the wait is resumed after the second card has paid": [
    ["round"],
    {},
    ["approve", "resume from the wait", "pack"],
    `${PAID_ONCE}; resume from the wait refused`,
  ],
  "the wait is resumed after the second card was declined": [
    ["round"],
    {},
    [
      "decline charges",
      "approve",
      "restart",
      "approve",
      "charges work",
      "resume from the wait",
      "pack",
    ],
    PAID_ONCE,
  ],
  "the first card is resumed after the second has paid": [
    FLAT,
    {},
    ["approve", "the first card works", "resume from the first card", "pack"],
    `${PAID_ONCE}; resume from the first card refused`,
  ],
  "a rewind returns to the wait": [
    ["round"],
    {},
    ["approve", "rewind to the wait", "pack"],
    "running, paid 2, refunded 0, shipped 1; rewind to the wait warned",
  ],
  "a rewind returns to the wait after the second card was declined": [
    ["round"],
    {},
    ["decline charges", "approve", "charges work", "rewind to the wait", "pack"],
    PAID_ONCE,
  ],
  "a rewind returns to the wait before a kept card": [
    ["round"],
    SLOW,
    [...LOST, "answer kept", "restart", "rewind to the wait", "pack"],
    "running, paid 1, refunded 0, shipped 1; rewind to the wait warned",
  ],
  "a rewind returns to the first card": [
    FLAT,
    {},
    ["approve", "the first card works", "rewind to the first card", "pack"],
    "running, paid 2, refunded 0, shipped 1; rewind to the first card warned",
  ],
  "a migration adds a second card ahead": [
    FLAT,
    { startsOn: "plain" },
    ["migrate to usual", "approve", "pack"],
    PAID_ONCE,
  ],
  "a migration adds rounds behind": [
    ["round"],
    { startsOn: "plain" },
    ["approve", "migrate to usual", "shipping fails", "pack"],
    "compensated, paid 0, refunded 1, shipped 0",
  ],
  "a migration removes rounds behind": [
    ["round"],
    {},
    ["approve", "migrate to plain", "shipping fails", "pack"],
    "compensated, paid 0, refunded 1, shipped 0",
  ],
  "a migration removes the round of a paused call": [
    ["round"],
    { ...SLOW, ...PAUSES },
    [...LOST, "migrate to plain", "resume", "pack"],
    `${PAID_ONCE}; migrate to plain refused`,
  ],
  "a migration removes the round of a kept key": [
    ["round"],
    SLOW,
    [...LOST, "answer kept", "restart", "migrate to plain", "approve", "pack"],
    `${PAID_ONCE}; migrate to plain refused`,
  ],
  "a migration leaves the wait for the charge": [
    ["round"],
    {},
    [...WAITING, "migrate from the wait to the charge", "pack"],
    PAID_ONCE,
  ],
  "a migration leaves the wait for a later step": [
    ["round"],
    {},
    [...WAITING, "migrate from the wait to packing", "the customer returns", "pack"],
    `${PAID_ONCE}; migrate from the wait to packing refused`,
  ],
  "a migration leaves a lost charge for the wait": [
    ["round"],
    { ...SLOW, ...PAUSES, startsOn: "plain" },
    [...LOST, "migrate from the charge to the wait", "resume", "pack"],
    `${PAID_ONCE}; migrate from the charge to the wait refused`,
  ],
  "the timer starts the second round": [
    TIMED_ROUNDS,
    {},
    [...WAITING, "the wait for a card ends", "pack"],
    PAID_ONCE,
  ],
  "the timer's round is declined, and the order is restarted": [
    FLAT_TIMED,
    {},
    ["decline charges", ...WAITING, "the wait for a card ends", "the first card works", ...AGAIN],
    PAID_ONCE,
  ],
  "the timer's round responds late, and is undone": [
    FLAT_TIMED,
    SLOW,
    ["hold charges", ...WAITING, "the wait for a card ends", "apply charge", "replay"],
    "compensated, paid 0, refunded 1, shipped 0",
  ],
  "a first card that may still pay starts no pause": [
    FLAT_TIMED,
    SLOW,
    [...FIRST_OVERDUE, "the wait for a card ends", "apply charge"],
    "compensated, paid 1, refunded 0, shipped 0, unknown_outcome",
  ],
  "a card arrives after the timer's round has paid": [
    ["dunning"],
    {},
    [...WAITING, "the wait for a card ends", "a card arrives unasked", "pack", "deliver"],
    "completed, paid 1, refunded 0, shipped 1, unused_event",
  ],
  "the order is cancelled in the pause": [
    TIMED_ROUNDS,
    {},
    [...WAITING, "cancel", "the wait for a card ends"],
    "cancelled, paid 0, refunded 0, shipped 0",
  ],
  "the order is terminated in the pause": [
    FLAT_TIMED,
    {},
    [...WAITING, "terminate", "the wait for a card ends"],
    "cancelled, paid 0, refunded 0, shipped 0",
  ],
  "the pause is skipped, retried, resumed and restarted": [
    FLAT_TIMED,
    {},
    [...WAITING, "skip the wait", "retry", "resume", "restart", "the wait for a card ends", "pack"],
    `${PAID_ONCE}; skip the wait refused; retry refused; resume refused; restart refused`,
  ],
  "a rewind returns to the pause": [
    FLAT_TIMED,
    {},
    ["approve", "the customer leaves", "rewind to the wait", "the wait for a card ends", "pack"],
    "running, paid 2, refunded 0, shipped 1; rewind to the wait warned",
  ],
  "a migration keeps the pause": [
    FLAT_TIMED,
    {},
    [...WAITING, "migrate to moved", "the wait for a card ends", "approve", "pack"],
    PAID_ONCE,
  ],
  "a migration ends the pause early": [
    FLAT_TIMED,
    {},
    [...WAITING, "migrate from the wait to the charge", "pack"],
    PAID_ONCE,
  ],
  "a migration puts a first card before a kept key": [
    ["fallback"],
    { ...SLOW, startsOn: "plain" },
    [
      ...LOST,
      "answer kept",
      "restart",
      "migrate to usual",
      "the first card works",
      "approve",
      "pack",
      "replay",
    ],
    "running, paid 1, refunded 1, shipped 1",
  ],
} satisfies Record<string, readonly [readonly Shape[], Settings, readonly Move[], string]>;

describe("an order with a second card", () => {
  it.each(Object.entries(SCRIPTS))(
    "%s",
    { timeout: 60_000 },
    async (_, [shapes, settings, moves, outcome]) => {
      for (const shape of shapes) {
        const { log, ...played } = await play(
          await openShop(shape, settings),
          (_, at) => moves[at],
        );
        expect.soft(played, [shape, ...log].join("\n")).toEqual({ outcome, violations: [] });
      }
    },
  );

  it.each([
    ["usual", "plain"],
    ["plain", "usual"],
  ] as const)(
    "migrates from %s to %s without a word about the steps between rounds",
    async (startsOn, to) => {
      const moves: Move[] = ["approve", `migrate to ${to}`];
      const { log } = await play(await openShop("round", { startsOn }), (_, at) => moves[at]);
      expect(log.join("\n")).not.toMatch(/charge_(notify|wait)/);
    },
  );
});

describe("a dry run", () => {
  const KEPT_LATE: readonly Move[] = [
    "hold charges",
    "approve",
    "answer no-effect",
    "the first card works",
    "restart",
    "approve",
    "apply charge",
    "answer kept",
    "shipping fails",
    "pack",
    "restart",
  ];
  const lastDryRunOf = async (shape: Shape, moves: readonly Move[]) => {
    const { log } = await play(await openShop(shape, SLOW), (_, at) => moves[at]);
    return log.findLast((line) => line.includes("dry run:"));
  };

  it.each<[string, Shape, readonly Move[]]>([
    ["'firstCard' stays refused", "fallback", [...LOST, "answer kept", "restart"]],
    ["'charge' repeats the key of an earlier run as round 1", "round", KEPT_LATE],
    ["'charge' has been refused", "round", [...WAITING, "migrate from the wait to packing"]],
    ["has no 'continueOn'", "fallback", ["approve", "drop continueOn"]],
  ])("says %s", async (text, shape, moves) => {
    expect(await lastDryRunOf(shape, moves)).toContain(text);
  });

  it("does not mention the round that a restart keeps", async () => {
    expect(await lastDryRunOf("round", [...LOST, "answer kept", "restart"])).not.toContain("round");
  });
});

describe("the judge", () => {
  const violationsOf = async (shop: Shop, moves: readonly Move[]) =>
    (await play(shop, (_, at) => moves[at])).violations;

  it("notices a round after a first card that has paid", async () => {
    const shop = await openShop("round", SLOW);
    await violationsOf(shop, WAITING);
    shop.bank.payments.add([...shop.bank.operations.keys()][0] ?? "");
    expect(await violationsOf(shop, ["the customer returns", "pack"])).toEqual([
      "shipped with 2 payments, with no dead letter",
    ]);
  });

  it("notices a key that is repeated with another card", async () => {
    const shop = await openShop("round", { ...SLOW, ...PAUSES });
    await violationsOf(shop, LOST);
    for (const operation of shop.bank.operations.values())
      Object.assign(operation, { card: "other" });
    expect(await violationsOf(shop, ["resume"])).toEqual(["repeated a key with another card"]);
  });
});
