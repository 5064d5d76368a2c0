import { isUnsearchable, pointerNames, redactorOf } from "@sagascope/core/internal";
import { groupBy } from "@sagascope/core/internal/group-by";
import { best, distinct } from "./collections.ts";
import { type Field, type Row, wordsOf } from "./fields.ts";

const WRAPPERS = "((payload|data|message|detail|after|order|booking) )*";
const CUSTOMER = "(customer|user|buyer|guest)";
/** The words of a field that identifies the customer. Erasure follows these fields, so a seller's address must not match. */
const CUSTOMER_FIELD = new RegExp(
  `^${WRAPPERS}((${CUSTOMER} |contact |billing )?(e ?mail( address)?)|${CUSTOMER}( id| name| number)?)$`,
);
const KIND_FIELD = /(type|kind|method|mode|priority|speed|tier|channel|category|express)$/i;
const SEARCHABLE_MAX = 4;
const KINDS_MAX = 5;
const ORDERS_PER_KIND_MIN = 5;
const SLOWER_FACTOR = 3;
const SLOWER_MIN_MS = 60_000;

/** One message of an order. */
export interface Step {
  readonly row: Row;
  readonly type: string;
}

/** The dotted paths of the fields by which these messages' orders can be found and erased. */
export function guessSearchable(rows: readonly Row[]): string[] {
  const fields = distinct(rows.flatMap(({ values }) => [...values.keys()]));
  const paths = fields.filter((one) => CUSTOMER_FIELD.test(wordsOf(one).join(" "))).map(pathOf);
  const redactor = redactorOf();
  return distinct(paths)
    .filter((path) => !isUnsearchable(path, redactor))
    .slice(0, SEARCHABLE_MAX);
}

/** A field of the orders' first messages whose values clearly go with different steps or durations. */
export function guessCompareBy(
  orders: readonly (readonly Step[])[],
): { readonly path: string; readonly row: Row } | undefined {
  const sorted = orders.map((own) =>
    own.toSorted((a, b) => a.row.sample.timeMs - b.row.sample.timeMs),
  );
  // The sample begins in the middle of the oldest orders.
  const starts = [...groupBy(sorted, ([first]) => first?.type).values()];
  const whole = best(starts, ({ length }) => length) ?? [];
  const firsts = distinct(whole.map(([first]) => first?.row));
  const field = distinct(firsts.flatMap(({ values }) => [...values.keys()]))
    .filter((one) => KIND_FIELD.test(one) && pathOf(one) !== undefined)
    .find((one) => {
      const kinds = groupBy(whole, ([first]) => first?.row.values.get(one));
      const large = [...kinds.values()].filter(({ length }) => length >= ORDERS_PER_KIND_MIN);
      return (
        kinds.size <= KINDS_MAX &&
        large.some((own) => large.some((other) => own !== other && isDifferent(own, other)))
      );
    });
  const row = firsts.find(({ values }) => values.has(field ?? ""));
  const path = field && pathOf(field);
  return row && path ? { path, row } : undefined;
}

/** Whether nearly all of `own` have a step that none of `others` has, or they take much longer. */
function isDifferent(
  own: readonly (readonly Step[])[],
  others: readonly (readonly Step[])[],
): boolean {
  const typesOf = (orders: typeof own) =>
    orders.flatMap((steps) => distinct(steps.map(({ type }) => type)));
  const theirs = new Set(typesOf(others));
  const hasOwnStep = [...groupBy(typesOf(own), (type) => type)].some(
    ([type, { length }]) => !theirs.has(type) && length >= 0.8 * own.length,
  );
  const [ownMs, othersMs] = [medianMs(own), medianMs(others)];
  return hasOwnStep || ownMs >= Math.max(SLOWER_FACTOR * othersMs, othersMs + SLOWER_MIN_MS);
}

function medianMs(orders: readonly (readonly Step[])[]): number {
  const timeOf = (step: Step | undefined) => step?.row.sample.timeMs ?? 0;
  const all = orders.map((steps) => timeOf(steps.at(-1)) - timeOf(steps[0]));
  return all.sort((a, b) => a - b)[Math.floor(all.length / 2)] ?? 0;
}

/** Undefined unless the field is in the body, outside arrays, under plain names. */
function pathOf(field: Field): string | undefined {
  return /^(\/[A-Za-z_][\w-]*)+$/.test(field) ? pointerNames(field).join(".") : undefined;
}
