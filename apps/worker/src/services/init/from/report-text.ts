import { plural } from "../../plural.ts";
import { byFrequency, distinct, groupBy } from "./collections.ts";
import { fieldText, SUBJECT } from "./fields.ts";
import { type IdFields, ordersOf } from "./guess-order-id.ts";
import { typeOf } from "./guess-types.ts";
import type { Plan } from "./plan.ts";
import { literal } from "./render-config.ts";
import type { Unobserved } from "./survey.ts";

const EXAMPLES = 3;
const NAMES_MAX = 8;

/** The guessed order id, with the evidence that the user needs to judge it. */
export function evidenceText({ intakes }: Plan, ids: IdFields, sampled: number): string {
  const types = new Map(
    intakes.flatMap(({ rows, type }) => rows.map((row) => [row, typeOf(row, type)])),
  );
  const orders = [...ordersOf(ids)].sort(([, a], [, b]) => b.length - a.length);
  // A message may have its id in several fields, so name the one that the configuration reads.
  const read = new Map(ids);
  for (const { rows, type, idField, exceptions } of intakes)
    for (const row of rows.filter((one) => (ids.get(one) ?? SUBJECT) !== SUBJECT)) {
      const field = exceptions.get(typeOf(row, type)) ?? idField;
      if (field !== undefined && row.values.has(field)) read.set(row, field);
    }
  const byField = groupBy([...read], ([, field]) => field);
  return [
    "",
    `Order id, found in ${ids.size} of ${plural(sampled, "message")} (${plural(orders.length, "order")}):`,
    ...byFrequency([...read.values()]).map((field) => {
      const own = distinct(byField.get(field)?.map(([row]) => types.get(row)) ?? []);
      return `  ${shown(fieldText(field))}  in ${namesText(own)}`;
    }),
    "Examples:",
    ...orders.slice(0, EXAMPLES).map(([id, rows]) => {
      const inOrder = rows.toSorted((a, b) => a.sample.timeMs - b.sample.timeMs);
      return `  ${shown(id)}:  ${namesText(distinct(inOrder.map((row) => types.get(row))))}`;
    }),
    "",
  ].join("\n");
}

/** What is not observed, with one line for each reason. */
export function unobservedLines(unobserved: readonly Unobserved[]): string[] {
  const groups = groupBy(unobserved, ({ kind, reason }) => `${kind} ${reason}`);
  const lines = [...groups.values()].map((own) => {
    const { kind, reason } = own[0] as Unobserved;
    return `  ${kind} ${own.map(({ name }) => shown(name)).join(", ")}: ${shown(reason)}`;
  });
  return lines.length === 0 ? [] : ["Not observed:", ...lines, ""];
}

export function namesText(names: readonly string[]): string {
  const more = names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : "";
  return names.slice(0, NAMES_MAX).map(shown).join(", ") + more;
}

/** Text from the broker, without control characters. */
export function shown(text: string): string {
  return literal(text).slice(1, -1);
}
