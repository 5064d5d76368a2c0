// Seeded scripts of an operator who checks the bank before each answer, and guesses only while the bank has not decided.

import { seededRandom } from "../../../packages/core/src/testing/fixtures/inputs/error-texts.ts";
import type { Operation } from "./bank.ts";
import { ACTIONS, CARD_ACTIONS, type Move } from "./moves.ts";
import type { Script } from "./play.ts";
import { hasSecondCard, innermostOf, type Shape, VERSIONS } from "./shapes.ts";
import type { Settings, Shop } from "./shop.ts";

const LENGTH = 16;

const OVERRIDES = (Object.keys(ACTIONS) as Move[]).filter(
  (move) => /^(rewind|migrate|terminate)/.test(move) && !(move in CARD_ACTIONS),
);
const CARD_OVERRIDES = (Object.keys(CARD_ACTIONS) as Move[]).filter(
  (move) => !move.startsWith("skip"),
);
const CARD_CONDITIONS: readonly Move[] = [
  "the first card works",
  "the first card works",
  "decline the first card",
  "hold the first card",
  "lose the first card",
  "the customer leaves",
];

export function drawScript(seed: number, shape: Shape): { settings: Settings; script: Script } {
  const random = seededRandom(seed);
  const pick = <Item>(items: readonly Item[]) => items[Math.floor(random() * items.length)] as Item;
  const chance = (share: number): boolean => random() < share;
  // The first numbers of neighbouring seeds are alike.
  for (let count = 0; count < 5; count += 1) random();
  const settings = {
    isSlow: chance(0.5),
    pauses: chance(0.4),
    isPatient: chance(0.1),
    compensateOnFailure: chance(0.25) && !hasSecondCard(shape),
    hasWallet: chance(0.4),
    startsOn: chance(0.1) ? pick(VERSIONS.slice(0, 2)) : "usual",
  } as const;
  const conditions: readonly (readonly Move[])[] = [
    [
      "charges work",
      "charges work",
      "hold charges",
      "hold charges",
      "lose charges",
      "decline charges",
    ],
    [
      "refunds work",
      "refunds work",
      "hold refunds",
      "hold refunds",
      "lose refunds",
      "decline refunds",
    ],
    ["shipping works", "shipping fails"],
    settings.hasWallet ? ["card pays", "card pays", "wallet pays"] : ["shipping works"],
  ];
  let hasSkipped = false;
  const script: Script = async (shop, at) => {
    if (at < conditions.length) return pick(conditions[at] ?? []);
    // No lookup tells the engine that a call which had timed out has failed.
    const isRefusalSeen = !settings.isSlow || innermostOf(shop.shape) === "request";
    const held = shop.bank.findHeld();
    const mayRefuse = (kind: string) => isRefusalSeen || kind === "refund" || !hasSkipped;
    const decide = ({ kind }: Operation): Move =>
      `${mayRefuse(kind) && chance(0.4) ? "refuse" : "apply"} ${kind}`;
    if (at >= LENGTH) return held && at < 2 * LENGTH ? decide(held) : undefined;
    if (hasSecondCard(shape) && chance(0.25))
      return pick(chance(0.3) ? CARD_OVERRIDES : CARD_CONDITIONS);
    if (chance(0.04)) return pick(OVERRIDES);
    if (chance(0.15)) return pick(pick(conditions));
    const queued = [shop.bank.findHeld("charge"), shop.bank.findHeld("refund")].flatMap((one) =>
      one ? decide(one) : [],
    );
    const moves = [...queued, ...(await usefulMovesOf(shop))];
    const move = moves.length > 0 ? pick(moves) : pick(pick(conditions));
    hasSkipped ||= move === "skip";
    return move;
  };
  return { settings, script };
}

async function usefulMovesOf(shop: Shop): Promise<readonly Move[]> {
  const order = await shop.engine.findInstance("order", "o-1");
  const isAt = (step: string) =>
    order?.status === "active" && order.states.some((one) => one.startsWith(`steps.${step}`));
  const causes = shop.diagnose()?.causes ?? [];
  const advised = new Set(causes.flatMap(({ actions }) => actions.map(({ kind }) => kind)));
  const charge = [...shop.bank.operations.values()].findLast(({ kind }) => kind === "charge");
  const letter = (await shop.engine.openLetters()).findLast(
    ({ reason }) => reason === "unknown_outcome",
  );
  const key = causes.find(({ problem }) => letter && problem.letterId === letter.id)?.problem.key;
  const asked = [...shop.bank.operations.values()].filter(
    (one) => key && one.kind === "charge" && (one.key === key || one.subject.includes(key)),
  );
  const isPaid = asked.some((one) => shop.bank.payments.has(one.key));
  const wasRefunded = asked.some((one) => shop.bank.refunded.has(one.key));
  const isStanding = charge !== undefined && shop.bank.payments.has(charge.key);
  const moves: readonly (readonly [unknown, ...Move[]])[] = [
    [isAt("approval"), "approve", "approve"],
    [isAt("packing"), "pack", "pack"],
    [await shop.awaitsCard(), "the customer returns", "the wait for a card ends", "skip the wait"],
    [isAt("packing") || isAt("delivery") || isAt("charge"), "cancel"],
    [isAt("delivery"), "deliver", "return"],
    [order?.phase === "completed" || isAt("charge"), "undo"],
    [(isAt("charge") || isAt("pay")) && (isStanding || charge?.status === "held"), "skip"],
    [advised.has("resume"), "resume"],
    [advised.has("restart"), "restart", "restart", "restart"],
    [advised.has("lookup"), "lookup"],
    [advised.has("replay") && isPaid, "replay"],
    [isPaid, "answer kept", "answer kept"],
    [asked.length > 0 && !isPaid && !wasRefunded, "answer no-effect"],
    [!isPaid && wasRefunded, "answer undone"],
    [order?.phase === "failed" && isStanding, "skip refund as kept", "skip refund as undone"],
    [isStanding && shop.bank.payments.size === 1 && shop.world.shipments.size === 0, "record"],
  ];
  return moves.flatMap(([isUseful, ...own]) => (isUseful ? own : []));
}
