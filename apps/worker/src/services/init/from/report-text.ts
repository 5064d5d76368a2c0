import { groupBy } from "@sagascope/core/internal/group-by";
import { plural } from "@sagascope/core/internal/words";
import { byFrequency, distinct } from "./collections.ts";
import { fieldText, SUBJECT } from "./fields.ts";
import { type IdFields, ordersOf } from "./guess-order-id.ts";
import { typeOf } from "./guess-types.ts";
import type { Plan } from "./plan.ts";
import { literal } from "./render-config.ts";
import type { Unobserved } from "./survey.ts";

const EXAMPLES = 3;
const NAMES_MAX = 8;
const TYPES_MAX = 30;
/** With this many messages per order and type, steps were probably merged. */
const REPEATS_MAX = 1.8;

/** The order id and the event types, with the evidence that the user needs to judge them. */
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
    "Event types:",
    ...typeLines(intakes, ids),
    "",
  ].join("\n");
}

/** Each type with its count and an order, under the fields that it is read from. */
function typeLines(intakes: Plan["intakes"], ids: IdFields): string[] {
  const orderOf = new Map([...ordersOf(ids)].flatMap(([id, own]) => own.map((row) => [row, id])));
  const sampled = intakes.filter(({ rows }) => rows.length > 0);
  const lines = [...groupBy(sampled, ruleText)].flatMap(([rule, own]) => {
    const typed = own.flatMap(({ rows, type }) =>
      rows.map((row) => ({ row, type: typeOf(row, type) })),
    );
    const types = [...groupBy(typed, ({ type }) => type)];
    const width = Math.max(...types.slice(0, TYPES_MAX).map(([type]) => shown(type).length));
    return [
      `  from ${rule}, in ${namesText(own.map(({ name }) => name))}:`,
      ...types.slice(0, TYPES_MAX).map(([type, events]) => {
        const id = events.map(({ row }) => orderOf.get(row)).findLast(Boolean);
        const example = id === undefined ? "without the order id" : `such as order ${shown(id)}`;
        return `    ${shown(type).padEnd(width)}  ${plural(events.length, "message")}, ${example}`;
      }),
      ...(types.length > TYPES_MAX ? [`    and ${types.length - TYPES_MAX} more`] : []),
    ];
  });
  const merged = sampled.filter(({ rows, type }) => {
    const linked = rows.filter((row) => orderOf.has(row));
    const steps = new Set(linked.map((row) => `${orderOf.get(row)} ${typeOf(row, type)}`));
    return steps.size > 0 && linked.length >= REPEATS_MAX * steps.size;
  });
  const names = namesText(merged.map(({ name }) => name));
  const warning = `  In ${names}, most orders have the same type several times. If those are different steps, name their field with --type.`;
  return merged.length === 0 ? lines : [...lines, warning];
}

function ruleText({ type, rows, routingKeys }: Plan["intakes"][number]): string {
  if (rows.every(({ cloudEvent }) => cloudEvent?.type !== undefined)) return "the CloudEvent";
  const address = routingKeys === undefined ? "topic" : "exchange";
  const hasAddress = type.isQualified || type.fields.length === 0;
  const parts = [...(hasAddress ? [address] : []), ...type.fields.map(fieldText).map(shown)];
  return parts.join(" and ") + (type.variables === undefined ? "" : " without its ids");
}

/** The proposed fields, which decide what is indexed and compared. */
export function proposalLines({ observers }: Plan): string[] {
  const searchable = distinct(observers.flatMap((one) => one.searchable ?? []));
  const [kind] = distinct(observers.map(({ compareBy }) => compareBy));
  return [
    ...(searchable.length === 0
      ? []
      : [`         orders can be found and erased by ${namesText(searchable)} (searchable)`]),
    ...(kind === undefined
      ? []
      : [`         an order is compared with those that have the same ${kind} (compareBy)`]),
  ];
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
