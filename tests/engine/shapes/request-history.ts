// Seeded histories of a request whose bank queues every command, and of an operator who answers what the bank's books show.

import type { SuggestedRequest } from "../../../packages/core/src/operations/diagnosis/advice.ts";
import type { Answer } from "../../../packages/core/src/ports/ledger-entry.ts";
import { requestOfLetter } from "../../../packages/core/src/ports/saga-work-keys.ts";
import { seededRandom } from "../../../packages/core/src/testing/fixtures/inputs/error-texts.ts";
import type { Kind } from "./bank.ts";
import { confirmationOf, refundSilently } from "./confirmations.ts";
import { ACTIONS, EVENTS } from "./moves.ts";
import { openShop, type Shop } from "./shop.ts";

const LENGTH = 17;

/** A history that is being played. */
export interface History {
  readonly shop: Shop;
  readonly moves: string[];
  /** The warnings of the replays that the operator has performed. */
  readonly replayWarnings: string[];
  /** Each delivers the confirmations of a refund that the bank has made. */
  readonly withheld: (() => Promise<void>)[];
}

/** `run` returns false if the move was refused. */
type Choice = readonly [weight: number, name: string, run: () => Promise<unknown>];

/** Play a history, and yield it after each move. It ends when the order is packed. */
export async function* playHistory(seed: number): AsyncGenerator<History> {
  const random = seededRandom(seed);
  // The first numbers of neighbouring seeds are alike.
  for (let count = 0; count < 5; count += 1) random();
  const shop = await openShop("request", { isSlow: true, compensateOnFailure: seed % 2 === 1 });
  const history: History = { shop, moves: [], replayWarnings: [], withheld: [] };
  for (const move of ["hold charges", "hold refunds", "approve"] as const) await send(shop, move);
  for (let draw = 0; draw < 2 * LENGTH && history.moves.length < LENGTH; draw += 1) {
    const all = [...bankChoices(history), ...(await operatorChoices(history))];
    const weighted = all.flatMap((choice) => Array<Choice>(choice[0]).fill(choice));
    const [, name, run] = weighted[Math.floor(random() * weighted.length)] ?? [];
    if (name === undefined || run === undefined) return;
    if ((await run()) === false) continue;
    history.moves.push(name);
    yield history;
    if (name === "pack") return;
  }
}

function bankChoices({ shop, withheld }: History): readonly Choice[] {
  const { bank, engine } = shop;
  const held = operationsOf(shop, "refund").filter(({ status }) => status === "held");
  const made = operationsOf(shop, "refund").filter(({ status }) => status === "applied");
  const ifHeld = (weight: number): number => (held.length > 0 ? weight : 0);
  async function applyLastRefund(): Promise<void> {
    for (const refund of held.slice(-1)) bank.release(refund, "applied");
    await shop.pass();
  }
  async function confirmAgain(id: string): Promise<void> {
    await engine.publish("shop.commands", confirmationOf(id));
    await shop.pass();
  }
  return [
    [bank.findHeld("charge") ? 10 : 0, "apply charge", () => send(shop, "apply charge")],
    [ifHeld(4), "apply refund", () => send(shop, "apply refund")],
    [ifHeld(2), "apply last refund", applyLastRefund],
    [ifHeld(3), "refund silently", async () => withheld.push(refundSilently(shop))],
    [ifHeld(1), "refuse refund", () => send(shop, "refuse refund")],
    [withheld.length > 0 ? 3 : 0, "confirm late", async () => withheld.shift()?.()],
    ...(withheld.length > 0 ? [] : made).map(
      ({ key }, at): Choice => [1, `confirm refund ${at} again`, () => confirmAgain(key)],
    ),
  ];
}

async function operatorChoices({ shop, replayWarnings }: History): Promise<readonly Choice[]> {
  const order = await shop.engine.findInstance("order", "o-1");
  const letter = (await shop.engine.openLetters()).findLast(
    ({ reason }) => reason === "unknown_outcome",
  );
  const ofLetter = letter && requestOfLetter(letter)?.ofStep;
  const latest = operationsOf(shop, "charge").at(-1)?.key;
  const isActive = order?.status === "active";
  const isFailed = order?.phase === "failed";
  const ifAt = (step: string, weight: number): number =>
    isActive && order.states.some((one) => one.startsWith(`steps.${step}`)) ? weight : 0;

  function act(weight: number, move: keyof typeof ACTIONS, charge = ""): Choice {
    async function run(): Promise<boolean> {
      const warnings = await perform(shop, await ACTIONS[move](shop));
      if (warnings && move === "replay") replayWarnings.push(...warnings);
      if (warnings && move.endsWith("kept")) shop.world.kept.add(charge);
      return warnings !== undefined;
    }
    return [weight, move, run];
  }
  async function fail(): Promise<void> {
    for (const move of ["shipping fails", "pack", "shipping works"] as const)
      await send(shop, move);
  }
  return [
    act(letter ? 6 : 0, "replay"),
    act(letter ? 8 : 0, `answer ${truthOf(shop, ofLetter)}`, ofLetter),
    act(isFailed ? 12 : 0, `skip refund as ${truthOf(shop, latest)}`, latest),
    act(isFailed ? 3 : 0, "resume"),
    act(isFailed || isActive ? 0 : 10, "restart"),
    act(ifAt("packing", 2), "cancel"),
    [ifAt("approval", 12), "approve", () => send(shop, "approve")],
    [ifAt("packing", 8), "fail", fail],
    [ifAt("packing", 1), "pack", () => send(shop, "pack")],
  ];
}

function operationsOf({ bank }: Shop, kind: Kind) {
  return [...bank.operations.values()].filter((one) => one.kind === kind);
}

function truthOf({ bank }: Shop, charge = ""): Answer {
  if (bank.payments.has(charge)) return "kept";
  return bank.refunded.has(charge) ? "undone" : "no-effect";
}

async function send(shop: Shop, move: keyof typeof EVENTS): Promise<void> {
  await EVENTS[move](shop);
  await shop.pass();
}

/** @returns the warnings of the action's dry run, or undefined if that refuses it */
async function perform(shop: Shop, request: SuggestedRequest | undefined) {
  const dryRun = request && (await shop.command(request, true));
  if (!request || !dryRun || dryRun.refusals.length > 0) return undefined;
  await shop.command(request, false);
  return dryRun.warnings;
}
