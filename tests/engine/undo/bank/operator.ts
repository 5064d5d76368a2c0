// An operator who checks the bank's books before each answer.
import type { InstanceAction } from "../../../../packages/core/src/operations/instances/instance-action.ts";
import type { InstanceKey } from "../../../../packages/core/src/ports/engine-store.ts";
import type { LedgerEntry } from "../../../../packages/core/src/ports/ledger-entry.ts";
import type { Letter } from "../../simulation/world.ts";
import { type Books, type Charge, isUnrefunded } from "./books.ts";
import type { Order } from "./scenario.ts";

/** What the operator can do about one order. A command resolves with whether it was accepted. */
export interface Desk {
  readonly order: Order;
  readonly books: Books;
  /** The ledger entries of the order and its children, each with its instance. */
  entries(): Promise<readonly (LedgerEntry & { readonly owner: InstanceKey })[]>;
  failedStepOf(instance: InstanceKey): Promise<string>;
  act(action: InstanceAction, target?: InstanceKey): Promise<boolean>;
  replay(letterId: string): Promise<boolean>;
  resolve(letterId: string, answer?: "no-effect" | "kept" | "undone"): Promise<boolean>;
}

/**
 * Refund a charge by hand, and record that. Unless the order is idle, the engine may refuse the record, so the operator then
 * refunds only after it is accepted.
 */
export async function refundByHand(desk: Desk, charge: Charge, isAtRest: boolean): Promise<void> {
  const entry = (await desk.entries()).find((one) => isEntryOf(one, charge));
  if (entry === undefined) return;
  if (isAtRest) desk.books.refundByHand(charge);
  const record = { kind: "record", entry: entry.key ?? entry.step, answer: "undone" } as const;
  if ((await desk.act(record, entry.owner)) && !isAtRest) desk.books.refundByHand(charge);
}

export async function repair(desk: Desk, letter: Letter): Promise<unknown> {
  const { id, reason, source, consumer: machineId, subject, errors } = letter;
  const instance = { machineId, subject };
  if (reason === "unknown_outcome") return settleUnknownOutcome(desk, letter);
  if (source === "envelope") return desk.resolve(id);
  const mayResume = errors.at(-1)?.code !== "STEP_CONTRADICTED";
  if (mayResume && (await desk.act({ kind: "resume", letterId: id }, instance))) return;
  if (reason !== "dead_letter_state") return desk.act({ kind: "compensate" });

  // The refund's key has expired.
  const step = await desk.failedStepOf(instance);
  const entries = (await desk.entries()).filter(
    (entry) => entry.owner.subject === subject && entry.step === step,
  );
  const charges = desk.books
    .unrefunded(desk.order.subject)
    .filter((charge) => entries.some((entry) => isEntryOf(entry, charge)));
  if (await desk.act({ kind: "skip", answer: "undone" }, instance))
    charges.forEach(desk.books.refundByHand);
}

async function settleUnknownOutcome(desk: Desk, { id, envelopeId }: Letter): Promise<unknown> {
  const { books } = desk;
  const entry = (await desk.entries()).find((one) => one.deadLetterId === id && !one.child);
  const charge = books.charges.findLast(({ key }) => key === entry?.key || key === envelopeId);
  if (charge === undefined) return desk.resolve(id, "no-effect");
  if (charge.finality) return desk.resolve(id, "kept");
  if (!isUnrefunded(charge)) return desk.resolve(id, "undone");
  if (books.remembers(charge.key) && (await desk.replay(id))) return;
  if (await desk.resolve(id, "undone")) books.refundByHand(charge);
}

/** Whether a ledger entry is this charge. A payment that a wait took has no key, so it is matched by its step. */
function isEntryOf({ key, step }: LedgerEntry, charge: Charge): boolean {
  return key === undefined ? step === charge.place : key === charge.key;
}
