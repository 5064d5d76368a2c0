import { groupKeyOf, groupRefOf } from "../../ports/item-groups.ts";
import type { PastCall } from "../../ports/records.ts";

/** The most items that a step's label names. */
const NAMED_MAX = 10;

type ItemList = "compensated" | "outstanding" | "unknown" | "resolved";

/** The lists of a failure review in which a `forEach` can be split by item. */
export type ReviewedItems = Readonly<Record<ItemList, readonly string[]>>;

/** What became of the items of a saga's `forEach` steps. The snapshot records only whole steps. */
interface ItemReview {
  /** The refs of the items that were compensated. */
  readonly undone: readonly string[];
  /** The refs of the items that succeeded and were not compensated. */
  readonly kept: readonly string[];
  /** The steps of which no item succeeded. */
  readonly withoutSuccess: readonly string[];
}

/** Review the latest run of each `forEach` among `reached`. Earlier runs belong to a saga that was restarted or rewound. */
export function reviewItems(calls: readonly PastCall[], reached: readonly string[]): ItemReview {
  const groups = calls.filter(({ ref }) => reached.includes(ref));
  const latestKeys = new Map(groups.map(({ ref, idempotencyKey }) => [ref, idempotencyKey]));
  const items = calls.filter(
    (call) =>
      isItemRef(call.ref) &&
      groupKeyOf(call.idempotencyKey) === latestKeys.get(groupRefOf(call.ref)),
  );
  const undoneKeys = new Set(
    calls.filter(({ status }) => status === "done").map((call) => call.stepIdempotencyKey),
  );
  const isUndone = (item: PastCall): boolean => undoneKeys.has(item.idempotencyKey);
  const succeeded = items.filter(({ status }) => status === "done");
  const withSuccess = new Set(succeeded.map(({ ref }) => groupRefOf(ref)));
  const steps = new Set(items.map(({ ref }) => groupRefOf(ref)));
  return {
    undone: items.filter(isUndone).map(({ ref }) => ref),
    kept: succeeded.filter((item) => !isUndone(item)).map(({ ref }) => ref),
    withoutSuccess: [...steps].filter((step) => !withSuccess.has(step)),
  };
}

/**
 * Omit the items that never started because their group had stopped. They are stored as cancelled, like the items in
 * flight of a group that an operator cancelled.
 */
export function withoutUnstartedItems(calls: readonly PastCall[]): readonly PastCall[] {
  const cancelled = new Set(
    calls.filter(({ status }) => status === "cancelled").map((call) => call.idempotencyKey),
  );
  const isUnstarted = (call: PastCall): boolean =>
    isItemRef(call.ref) &&
    call.status === "cancelled" &&
    call.deaths + call.errors.length === 0 &&
    !call.hasSucceededLate &&
    !cancelled.has(groupKeyOf(call.idempotencyKey));
  return calls.filter((call) => !isUnstarted(call));
}

/** Add item indexes to the steps of a review, as in `pay[0, 2]`, wherever a step's name alone would mislead. */
export function labelItems(review: ReviewedItems, items: ReviewedItems): ReviewedItems {
  const { compensated, outstanding, unknown, resolved } = review;
  const listed = [...compensated, ...outstanding, ...unknown, ...resolved];
  const isSplit = (step: string): boolean => listed.indexOf(step) !== listed.lastIndexOf(step);
  const labels = (list: ItemList, isAlways = false): readonly string[] =>
    review[list].map((step) => (isAlways || isSplit(step) ? labelOf(step, items[list]) : step));
  return {
    compensated: labels("compensated"),
    outstanding: labels("outstanding"),
    unknown: labels("unknown", true),
    resolved: labels("resolved", true),
  };
}

function labelOf(step: string, refs: readonly string[]): string {
  const indexes = [...new Set(refs)]
    .filter((ref) => ref.startsWith(`${step}[`))
    .map((ref) => Number(ref.slice(step.length + 1, -1)))
    .sort((one, other) => one - other);
  if (indexes.length === 0) return step;
  const more = indexes.length - NAMED_MAX;
  const rest = more > 0 ? ` and ${more.toLocaleString("en-US")} more` : "";
  return `${step}[${indexes.slice(0, NAMED_MAX).join(", ")}${rest}]`;
}

function isItemRef(ref: string): boolean {
  return groupRefOf(ref) !== ref;
}
