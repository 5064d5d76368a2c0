// What an operator can find out about a family, from its ledgers and the providers' books.
import { keyOfChild } from "../../../../packages/core/src/kernel/share.ts";
import type { Answer, LedgerEntry } from "../../../../packages/core/src/ports/ledger-entry.ts";
import { isUnknowable, nameOfRow } from "../case.ts";
import { placeOf } from "../children.ts";
import type { Entry } from "../providers.ts";
import { type Order, stepsOf } from "../scenario.ts";
import type { Report } from "../world.ts";

export function membersOf(report: Report): readonly Report[] {
  return [report, ...report.children.flatMap(membersOf)];
}

export function currentRows({ state }: Report): readonly LedgerEntry[] {
  return state?.ledger?.filter(({ isSuperseded }) => !isSuperseded) ?? [];
}

/** Leaves out a row that only repeats the dead letter of its child's row. */
export function rowsOfLetter({ state }: Report, letterId: string): readonly LedgerEntry[] {
  const hasLetter = ({ deadLetterId }: LedgerEntry): boolean => deadLetterId === letterId;
  return state?.ledger?.filter((row) => hasLetter(row) && !row.child?.ledger.some(hasLetter)) ?? [];
}

/** The rows whose compensation has been requested and has not ended well, by the calls that stand for them. */
export function openCompensations(member: Report): ReadonlyMap<string, readonly LedgerEntry[]> {
  const rows = currentRows(member).filter(
    ({ compensation, state, answer }) =>
      compensation && state !== "undone" && answer !== "undone" && answer !== "no-effect",
  );
  return new Map<string, readonly LedgerEntry[]>(
    rows
      .filter(({ declared, child, deadLetterId }) => declared !== "undone" || child || deadLetterId)
      .flatMap((row) => [
        // An answer for a whole `forEach` also covers the items whose compensation was skipped before.
        [`compensate_${row.step}`, rows.filter(({ step }) => step === row.step)] as const,
        [`compensate_${nameOfRow(row)}`, [row]] as const,
      ]),
  );
}

/** The answers that the books support. An effect that stands can stay, or be undone by hand if it is reversible. */
export function trueAnswers(
  member: Report,
  rows: readonly LedgerEntry[],
): readonly { readonly answer: Answer; readonly undoes?: readonly Entry[] }[] {
  const effects = effectsOf(member, rows);
  const standing = effects.filter(({ isUndone }) => !isUndone);
  if (effects.length === 0) return [{ answer: "no-effect" }];
  if (standing.length === 0) return [{ answer: "undone" }];
  // One answer covers all the rows, so `kept` is untrue if any of them has been undone, or has had no effect.
  const isWhole = rows.every(
    ({ key, state }) => state === "refused" || standing.some(({ id }) => id === key),
  );
  const children = childrenOf(member, rows);
  // A child is kept as far as it came. That is untrue of a step whose refund succeeded unseen, after it had been skipped.
  const isRefundUnseen = children
    .flatMap(membersOf)
    .flatMap(currentRows)
    .filter(({ declared, answer }) => declared === "undone" && answer === undefined)
    .some(({ key }) => effects.some(({ id, isUndone }) => id === key && isUndone));
  const isKept = isWhole || (children.length > 0 && !isRefundUnseen);
  const isReversible = standing.every(({ step }) => step.compensation !== "none");
  return [
    ...(isKept ? [{ answer: "kept" } as const] : []),
    ...(isReversible ? [{ answer: "undone", undoes: standing } as const] : []),
  ];
}

export function childrenOf({ children }: Report, rows: readonly LedgerEntry[]): readonly Report[] {
  return children.filter(({ order }) => rows.some(({ key }) => key === keyOfChild(order.subject)));
}

export function entriesOf(report: Report): readonly Entry[] {
  return membersOf(report).flatMap(({ entries }) => entries);
}

/** What the providers have booked under these rows' keys, or for the children that the rows ran. */
export function effectsOf(member: Report, rows: readonly LedgerEntry[]): readonly Entry[] {
  return [
    ...member.entries.filter(({ id }) => rows.some(({ key }) => key === id)),
    ...childrenOf(member, rows).flatMap(entriesOf),
  ];
}

export function placesOf(order: Order): readonly string[] {
  return stepsOf(order.saga).flatMap((step) =>
    step.child
      ? placesOf({ ...order, saga: step.child, parent: { order, step } })
      : placeOf(order, step),
  );
}

/** Leaves out the effects that no engine could know of. */
export function standingPlacesOf(root: Report): readonly string[] {
  return entriesOf(root)
    .filter((entry) => !entry.isUndone && !isUnknowable(entry))
    .map(({ order, step }) => placeOf(order, step))
    .sort();
}
