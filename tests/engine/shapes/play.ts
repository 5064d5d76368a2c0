// Play a script, and judge it by the bank's books alone.

import { withAnswer } from "../../../packages/core/src/operations/diagnosis/advice.ts";
import type { CommandReport } from "../../../packages/core/src/operations/instances/instance-report.ts";
import { ACTIONS, EVENTS, type Move } from "./moves.ts";
import type { Shop } from "./shop.ts";

export interface Played {
  /** The books, the order's phase, the open dead letters, and the actions that were refused or named a risk. */
  readonly outcome: string;
  readonly violations: readonly string[];
  /** The diagnosis after each move. */
  readonly log: readonly string[];
}

/** The next move, or undefined at the end. */
export type Script = (shop: Shop, at: number) => Move | undefined | Promise<Move | undefined>;

export async function play(shop: Shop, script: Script): Promise<Played> {
  const notes: string[] = [];
  const log: string[] = [];
  const violations = new Set<string>();
  const reported = new Set<string>();
  let isRiskNamed = false;
  for (let at = 0, move = await script(shop, 0); move; move = await script(shop, ++at)) {
    if (move in EVENTS) {
      await EVENTS[move as keyof typeof EVENTS](shop);
      await shop.pass();
    } else {
      const dryRun = await act(shop, move as keyof typeof ACTIONS, violations);
      const isRefused = dryRun === undefined || dryRun.refusals.length > 0;
      const namesRisk = !isRefused && risksOf(move, dryRun).length > 0;
      isRiskNamed ||= namesRisk;
      // The operator was warned that the parcel stays shipped if the order is refunded later.
      if (!isRefused && move.startsWith("rewind") && dryRun.warnings.some(keepsShipment))
        reported.add("shipped with 0 payments");
      if (isRefused || namesRisk) notes.push(`${move} ${isRefused ? "refused" : "warned"}`);
      log.push(
        `  dry run: ${[...(dryRun?.refusals ?? []), ...(dryRun?.warnings ?? [])].join(" | ")}`,
      );
    }
    log.push(`${move}: ${shop.diagnose()?.summary}`);
    for (const refusal of await refusedAdviceOf(shop)) violations.add(refusal);
    if (isRiskNamed) continue;
    const hasLetter = (await shop.engine.openLetters()).length > 0;
    for (const harm of preventableHarmOf(shop)) violations.add(harm);
    for (const harm of await otherHarmOf(shop))
      if (hasLetter) reported.add(harm);
      else if (!reported.has(harm)) violations.add(`${harm}, with no dead letter`);
  }
  return { outcome: [await booksOf(shop), ...notes].join("; "), violations: [...violations], log };
}

/** Perform an action if its dry run allows it, and return that dry run. */
async function act(shop: Shop, move: keyof typeof ACTIONS, violations: Set<string>) {
  const request = await ACTIONS[move](shop);
  const dryRun = request && (await shop.command(request, true));
  if (!request || !dryRun || dryRun.refusals.length > 0) return dryRun;
  if (move === "skip refund as undone" || move.startsWith("record"))
    shop.bank.refund([...shop.bank.payments].at(-1) ?? "");
  if (move.endsWith("kept")) for (const key of shop.bank.payments) shop.world.kept.add(key);
  const { refusals = [] } = await shop.command(request, false);
  if (refusals.length > 0) violations.add(`'${move}' passed its dry run, and was refused`);
  return dryRun;
}

const keepsShipment = (warning: string): boolean =>
  warning.startsWith("step 'ship' is in effect, and would never be compensated");

/** The warnings of an override that name a payment as at risk. One that promises a dead letter excuses nothing. */
function risksOf(move: Move, { checks, warnings }: CommandReport): readonly string[] {
  const naming = warnings.filter((warning) => /'(charge|firstCard|wallet)(\[0\])?'/.test(warning));
  if (/^(rewind|migrate|terminate)/.test(move)) return naming;
  const code = move.startsWith("skip") ? "evidence" : undefined;
  return naming.filter((one) =>
    checks.some((check) => check.code === code && check.detail === one),
  );
}

/** What the engine did although the bank had already told it better. No dead letter excuses that. */
function preventableHarmOf({ bank, world }: Shop): readonly string[] {
  return [
    ...([...world.shipments.values()].includes(0) ? ["shipped after its payment was gone"] : []),
    ...(bank.baselessRefunds > 0 ? ["asked to refund what was never paid"] : []),
    ...(bank.changedCards > 0 ? ["repeated a key with another card"] : []),
  ];
}

async function otherHarmOf({ bank, world, engine }: Shop): Promise<readonly string[]> {
  const { size } = bank.payments;
  const order = await engine.findInstance("order", "o-1");
  const isOver = order?.status !== "active" && order?.phase !== "completed";
  const isShipped = world.shipments.size > 0;
  const isDecided = bank.findHeld() === undefined;
  const left = [...bank.payments].filter((key) => !world.kept.has(key));
  return [
    ...(isShipped && isDecided && size !== 1 ? [`shipped with ${size} payments`] : []),
    ...(isOver && isDecided && !isShipped && left.length > 0
      ? [`ended with ${left} in effect`]
      : []),
    ...(bank.secondRefunds > 0 ? [`refunded ${bank.secondRefunds + 1} times`] : []),
  ];
}

async function refusedAdviceOf(shop: Shop): Promise<readonly string[]> {
  const found: string[] = [];
  for (const action of shop.diagnose()?.causes.flatMap(({ actions }) => actions) ?? []) {
    if (action.kind === "send") continue;
    for (const request of action.answers?.map((one) => withAnswer(action, one)) ?? [
      action.request,
    ]) {
      const [refusal] = (await shop.command(request, true)).refusals;
      if (refusal) found.push(`the advice '${action.kind}' is refused: ${refusal}`);
    }
  }
  return found;
}

async function booksOf({ bank, world, engine }: Shop): Promise<string> {
  const order = await engine.findInstance("order", "o-1");
  const letters = (await engine.openLetters()).map(({ reason }) => reason).sort();
  const refunds = bank.refunded.size + bank.secondRefunds;
  const books = `paid ${bank.payments.size}, refunded ${refunds}, shipped ${world.shipments.size}`;
  return [`${order?.phase}, ${books}`, ...letters].join(", ");
}
