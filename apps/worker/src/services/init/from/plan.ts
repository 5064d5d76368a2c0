import type { Sample } from "@sagascope/core/internal";
import { byFrequency, distinct, groupBy } from "./collections.ts";
import { type Field, formatOf, ROUTING_KEY, type Row, SUBJECT } from "./fields.ts";
import { type IdFields, isBareName, PREFIX } from "./guess-order-id.ts";
import { guessTypes, type TypeRule, typeOf } from "./guess-types.ts";
import type { Address, DeadLetterQueue, Survey, Unobserved } from "./survey.ts";

/** What the configuration will declare. */
export interface Plan {
  readonly broker: Survey["broker"];
  readonly name: string;
  /** The most common field for the order id. Undefined if every message is a CloudEvent with a subject. */
  readonly idField: Field | undefined;
  readonly prefix: string;
  readonly intakes: readonly Intake[];
  readonly observers: readonly (Service & { readonly source: string | undefined })[];
  readonly receivers: readonly Service[];
  readonly deadLetterSources: readonly (DeadLetterQueue & { readonly idField: Field })[];
  readonly unobserved: readonly Unobserved[];
}

export interface Intake extends Address {
  /** Its sampled messages. Without any, its settings are those of the other intakes. */
  readonly rows: readonly Row[];
  readonly type: TypeRule;
  readonly idField: Field | undefined;
  /** The types whose order id is in another field, or that have none although they have `idField`. */
  readonly exceptions: ReadonlyMap<string, Field | undefined>;
  readonly hasTombstones: boolean;
}

interface Service {
  readonly name: string;
  readonly types: readonly string[];
}

const NAME_MAX = 90;

/** Decide what to observe, and how to read it. `folder` names the project. */
export function planProject(
  survey: Survey,
  rows: readonly Row[],
  ids: IdFields,
  folder: string,
): Plan {
  const rowsAt = groupBy(rows, ({ sample }) => sample.address);
  const samplesAt = groupBy(survey.samples, ({ address }) => address);
  const linked = new Set([...ids.keys()].map(({ sample }) => sample.address));
  const observed = rows.filter(({ sample }) => linked.has(sample.address));
  const rules = guessTypes(observed, ids);
  // Types that were not sampled get this field, so prefer one that can only be an order's id.
  const commonField = (own: readonly Row[]) => {
    const fields = byFrequency(own.map((row) => ids.get(row))).filter((one) => one !== SUBJECT);
    return fields.find((field) => !isBareName(field)) ?? fields[0];
  };
  const idField = commonField(observed);

  const intakes: Intake[] = [];
  const unobserved = [...survey.unobserved];
  for (const address of survey.addresses) {
    const own = rowsAt.get(address.name) ?? [];
    const all = samplesAt.get(address.name) ?? [];
    const samples = all.filter(({ message }) => message.properties.isTombstone !== true);
    const reason = /\p{Cc}/u.test(address.name)
      ? "an event's source cannot have its name"
      : findObstacle(samples, own, linked.has(address.name), idField);
    if (reason !== undefined) {
      const kind = survey.broker === "kafka" ? "topic" : "exchange";
      unobserved.push({ kind, name: address.name, reason });
      continue;
    }
    const type = rules.get(address.name) ?? ruleWithoutSample(address, [...rules.values()]);
    const field = own.length === 0 ? idField : commonField(own);
    intakes.push({
      ...address,
      rows: own,
      type,
      idField: field,
      exceptions: exceptionsOf(own, type, field, ids),
      hasTombstones: samples.length < all.length,
    });
  }

  const expected = intakes.map((one) => ({ ...one, rows: [...one.rows, ...rowsOfKeys(one)] }));
  const typed = expected.flatMap(({ rows: own, type }) =>
    own.map((row) => ({ row, type: typeOf(row, type) })),
  );
  const name = safeName(folder);
  const receivers = survey.consumers.flatMap(({ name: consumer, receives }) => {
    const types = distinct(typed.filter(({ row }) => receives(row.sample)).map(({ type }) => type));
    return types.length === 0 ? [] : [{ name: consumer, types }];
  });
  const sources = survey.deadLetterQueues.map((queue) => {
    const covered = observed.filter(({ sample }) => queue.covers(sample));
    return { ...queue, idField: commonField(covered) ?? idField ?? SUBJECT };
  });
  return {
    broker: survey.broker,
    name,
    idField,
    prefix: prefixOf(ids),
    intakes,
    observers: withSafeNames(observersOf(expected)),
    receivers: withSafeNames(receivers),
    deadLetterSources: withSafeNames(sources, name),
    unobserved,
  };
}

function findObstacle(
  samples: readonly Sample[],
  rows: readonly Row[],
  isLinked: boolean,
  idField: Field | undefined,
): string | undefined {
  if (samples.length === 0)
    return idField !== undefined && isBareName(idField) ? "no message was sampled" : undefined;
  if (rows.length * 2 >= samples.length)
    return isLinked ? undefined : "no sampled message has the order id";
  const readable = new Set(rows.map(({ sample }) => sample));
  const [format] = byFrequency(samples.filter((one) => !readable.has(one)).map(formatOf));
  return `its messages are ${format}`;
}

function ruleWithoutSample({ routingKeys }: Address, others: readonly TypeRule[]): TypeRule {
  const [common, ...rest] = groupBy(others, ({ fields }) => JSON.stringify(fields)).values();
  if (common?.[0] !== undefined && rest.length === 0)
    return common.find(({ isQualified }) => isQualified) ?? common[0];
  const hasKeys = routingKeys?.some((key) => key !== "") === true;
  return { isQualified: false, fields: hasKeys ? [ROUTING_KEY] : [] };
}

/** Where the routing key is the type, a binding's exact key names a type even if none was sampled, such as a rare failure. */
function rowsOfKeys({ name, routingKeys = [], type, rows }: Intake): Row[] {
  if (`${type.fields}` !== ROUTING_KEY || rows.some(({ cloudEvent }) => cloudEvent)) return [];
  return routingKeys
    .filter((key) => /^[^*#]+$/.test(key))
    .map((routingKey) => {
      const message = {
        body: new Uint8Array(),
        headers: {},
        rawHeaders: [],
        properties: { routingKey },
      };
      const values = new Map([[ROUTING_KEY, routingKey]]);
      return { sample: { address: name, timeMs: 0, message }, values, hasSchemaId: false };
    });
}

function exceptionsOf(
  rows: readonly Row[],
  rule: TypeRule,
  usual: Field | undefined,
  ids: IdFields,
): Intake["exceptions"] {
  const exceptions = new Map<string, Field | undefined>();
  for (const [type, own] of groupBy(rows, (row) => typeOf(row, rule))) {
    const [field] = byFrequency(own.map((row) => ids.get(row)));
    if (field === SUBJECT || usual === undefined) continue;
    const isRight = ({ values }: Row) => values.get(usual) === (field && values.get(field));
    if (!own.every(isRight)) exceptions.set(type, field);
  }
  return exceptions;
}

/** Ids get no prefix if they have one already, or if they must equal CloudEvents' subjects that have none. */
function prefixOf(ids: IdFields): string {
  const needsNone = ([{ values }, field]: readonly [Row, Field]) =>
    field === SUBJECT
      ? !values.get(field)?.startsWith(PREFIX)
      : /^order/i.test(values.get(field) ?? "");
  return [...ids].some(needsNone) ? "" : PREFIX;
}

/** No broker records who sends, so use a CloudEvent's source, a dotted routing key's first word, or the address. */
function observersOf(intakes: readonly Intake[]): Plan["observers"] {
  const sent = intakes.flatMap(({ name, rows, type }) => {
    const words = rows.map(
      ({ values }) => /^([a-z-]+)\./i.exec(values.get(ROUTING_KEY) ?? "")?.[1],
    );
    const isSplit = !words.includes(undefined) && distinct(words).length > 1;
    const sources = distinct(rows.map(({ cloudEvent }) => cloudEvent?.source));
    // A source such as /orders/42 names a resource, and not a service.
    const hasServices = sources.length <= distinct(rows.map((row) => typeOf(row, type))).length;
    return rows.map((row, index) => {
      const own = hasServices ? row.cloudEvent?.source : undefined;
      const sender = own?.split(/[/:]/).findLast(Boolean) ?? (isSplit ? words[index] : undefined);
      return { name: sender ?? name, source: row.cloudEvent ? own : name, type: typeOf(row, type) };
    });
  });
  // Observers with the same source must not share a type.
  const firsts = [...groupBy(sent, ({ source, type }) => JSON.stringify([source, type])).values()];
  const observers = groupBy(distinct(firsts.map(([first]) => first)), ({ name, source }) =>
    JSON.stringify([name, source]),
  );
  return [
    ...[...observers.values()].map((own) => ({
      ...(own[0] as (typeof sent)[number]),
      types: own.map(({ type }) => type),
    })),
    ...intakes.flatMap(({ name, rows }) =>
      rows.length === 0 ? [{ name, source: name, types: [] }] : [],
    ),
  ];
}

/** The nearest name that a project accepts. */
function safeName(name: string): string {
  const safe = name.replace(/[^\w.-]+/g, "-").replace(/^[^A-Za-z0-9]+|-$/g, "");
  return safe.slice(0, NAME_MAX) || "services";
}

function withSafeNames<Named extends { readonly name: string }>(
  all: readonly Named[],
  ...reserved: readonly string[]
): Named[] {
  const taken = new Set(reserved);
  return all.map((one) => {
    let name = safeName(one.name);
    for (let number = 2; taken.has(name); number += 1) name = `${safeName(one.name)}-${number}`;
    taken.add(name);
    return { ...one, name };
  });
}
