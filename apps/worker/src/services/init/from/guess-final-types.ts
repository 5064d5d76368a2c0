import { distinct } from "./collections.ts";
import { wordsOf } from "./fields.ts";
import { type IdFields, ordersOf } from "./guess-order-id.ts";
import { expectedOf, type Plan } from "./plan.ts";

/** Matches the words of an event type that ends the whole order, unlike `payment.completed`, which ends one step. */
const ORDER_END =
  /(^| )(order|booking|saga)s? (was )?(cancell?ed|rejected|refused|completed|delivered|closed|fulfilled)( event| v\d+)*$/;

/** The types whose names say that an order has ended, unless a sampled order went on after them, as with a refund. */
export function guessFinalTypes({ intakes }: Plan, ids: IdFields): string[] {
  const events = intakes.flatMap(expectedOf);
  const typeOf = new Map(events.map(({ row, type }) => [row, type]));
  const continued = new Set(
    [...ordersOf(ids).values()].flatMap((rows) => {
      const lastMs = Math.max(...rows.map(({ sample }) => sample.timeMs));
      const newest = distinct(
        rows.map((row) => (row.sample.timeMs === lastMs ? typeOf.get(row) : undefined)),
      );
      return rows
        .map((row) => typeOf.get(row))
        .filter((type) => newest.some((last) => last !== type));
    }),
  );
  return distinct(events.map(({ type }) => type)).filter(
    (type) => ORDER_END.test(wordsOf(`/${type}`).join(" ")) && !continued.has(type),
  );
}

export function withFinalTypes(plan: Plan, types: readonly string[]): Plan {
  const observers = plan.observers.map((one) => ({
    ...one,
    finalTypes: one.types.filter((type) => types.includes(type)),
  }));
  return { ...plan, observers };
}
