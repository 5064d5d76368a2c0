import { matchesAddress, type Sample } from "@sagascope/core/internal";
import { groupBy } from "@sagascope/core/internal/group-by";
import { byFrequency, distinct } from "./collections.ts";
import { type Field, formatOf, ROUTING_KEY, type Row, SUBJECT } from "./fields.ts";
import { type Framework, PATTERN, typeOfExchange } from "./frameworks.ts";
import { guessCompareBy, guessSearchable } from "./guess-order-fields.ts";
import { type IdFields, isBareName, ordersOf, PREFIX } from "./guess-order-id.ts";
import {
  guessTypes,
  isIdWord,
  KEYS,
  partOf,
  type TypeRule,
  typeOf,
  variablesOf,
} from "./guess-types.ts";
import type { Address, DeadLetterQueue, Survey, Unobserved } from "./survey.ts";

/** What the configuration will declare. */
export interface Plan {
  readonly broker: Survey["broker"];
  readonly name: string;
  /** The most common field for the order id. Undefined if every message is a CloudEvent with a subject. */
  readonly idField: Field | undefined;
  readonly prefix: string;
  readonly intakes: readonly Intake[];
  readonly observers: readonly Observer[];
  readonly receivers: readonly (Service & { readonly address: string })[];
  readonly deadLetterSources: readonly Source[];
  readonly unobserved: readonly Unobserved[];
}

export interface Observer extends Service {
  readonly source: string | undefined;
  readonly searchable?: readonly string[] | undefined;
  readonly compareBy?: string | undefined;
  readonly finalTypes?: readonly string[];
}

export interface Source extends DeadLetterQueue {
  readonly idField: Field;
  readonly isQuoted: boolean;
}

/** An event that was sampled, or that a binding promises. */
export interface Expected {
  readonly row: Row;
  readonly type: string;
  readonly source: string | undefined;
  /** The name that its observer gets. */
  readonly sender: string;
}

export interface Intake extends Address {
  /** Its sampled messages. Without any, its settings are those of the other intakes. */
  readonly rows: readonly Row[];
  readonly type: TypeRule;
  readonly idField: Field | undefined;
  /** The types whose order id is in another field, or that have none although they have `idField`. */
  readonly exceptions: ReadonlyMap<string, Field | undefined>;
  readonly hasTombstones: boolean;
  readonly isQuoted: boolean;
  readonly framework: Framework["name"] | undefined;
  /** Whether its CloudEvents have Dapr's generic type. */
  readonly hasGenericType: boolean;
  /** Whether the header `id` identifies a message, as with Debezium's outbox router. */
  readonly hasIdHeader: boolean;
}

interface Service {
  readonly name: string;
  readonly types: readonly string[];
}

const NAME_MAX = 90;

/** Decide what to observe, and how to read it. `folder` names the project, and `typeNames` the types' fields. */
export function planProject(
  survey: Survey,
  rows: readonly Row[],
  ids: IdFields,
  folder: string,
  typeNames?: readonly string[],
): Plan {
  const rowsAt = groupBy(rows, ({ sample }) => sample.address);
  const samplesAt = groupBy(survey.samples, ({ address }) => address);
  const linked = new Set([...ids.keys()].map(({ sample }) => sample.address));
  const observed = rows.filter(({ sample }) => linked.has(sample.address));
  const rules = guessTypes(observed, ids, typeNames);
  // Types that were not sampled get this field, so prefer one that can only be an order's id.
  const commonField = (own: readonly Row[]) => {
    const fields = byFrequency(own.map((row) => ids.get(row))).filter((one) => one !== SUBJECT);
    return fields.find((field) => !isBareName(field)) ?? fields[0];
  };
  const idField = commonField(observed);
  const copiedIds = copiedIdsOf(observed);

  const intakes: Intake[] = [];
  const unobserved = [...survey.unobserved];
  for (const address of survey.addresses) {
    const own = rowsAt.get(address.name) ?? [];
    const all = samplesAt.get(address.name) ?? [];
    const samples = all.filter(({ message }) => message.properties.isTombstone !== true);
    const type = rules.get(address.name) ?? ruleWithoutSample(address, [...rules.values()]);
    const routingKeys = address.routingKeys?.filter(
      (key) => !address.temporaryKeys?.includes(key) || namesEvents(key, own, ids),
    );
    const reason = /\p{Cc}/u.test(address.name)
      ? "an event's source cannot have its name"
      : routingKeys?.length === 0
        ? "only temporary queues read it, with keys that name no event"
        : findObstacle(samples, own, linked.has(address.name), idField);
    if (reason !== undefined) {
      const kind = survey.broker === "kafka" ? "topic" : "exchange";
      unobserved.push({ kind, name: address.name, reason });
      continue;
    }
    const field = own.length === 0 ? idField : commonField(own);
    // An address without a sample is read like the others.
    const models = own.length === 0 ? observed : own;
    intakes.push({
      ...address,
      ...(routingKeys && { routingKeys }),
      rows: own,
      type,
      idField: field,
      exceptions: exceptionsOf(own, type, field, ids),
      // A NestJS handler that throws, or returns nothing, replies with a tombstone.
      hasTombstones:
        samples.length < all.length ||
        own.some(({ values }) => values.has("header:kafka_nest-is-disposed")),
      isQuoted: models.some(({ isQuoted }) => isQuoted),
      framework: byFrequency(models.map(({ framework }) => framework?.name))[0],
      hasGenericType: models.some(({ cloudEvent }) => cloudEvent && cloudEvent.type === undefined),
      hasIdHeader: own.length > 0 && own.every((row) => hasOutboxId(row, copiedIds)),
    });
  }

  const expected = intakes.flatMap(expectedOf);
  const name = safeName(folder);
  const sources = survey.deadLetterQueues.flatMap((queue): Source[] => {
    if (queue.optional && !intakes.some(({ framework }) => framework === "massTransit")) return [];
    const covered = observed.filter(({ sample }) => queue.covers(sample));
    const isQuoted = (covered.length > 0 ? covered : observed).some((row) => row.isQuoted);
    return [{ ...queue, idField: commonField(covered) ?? idField ?? SUBJECT, isQuoted }];
  });
  const unsampled = intakes.flatMap(({ name: address, rows: own, framework }) =>
    own.length > 0 || framework === "massTransit" || framework === "nServiceBus"
      ? []
      : expected.some(({ source }) => source === address)
        ? []
        : [{ name: address, source: address, types: [] }],
  );
  const classes = intakes.flatMap(({ name: address, rows: own, framework }) => {
    const type = own.length === 0 && framework ? typeOfExchange(framework, address) : undefined;
    return type === undefined ? [] : [{ row: rowWithKey(address, ""), type }];
  });
  return {
    broker: survey.broker,
    name,
    idField,
    prefix: prefixOf(ids),
    intakes,
    observers: withSafeNames([...observersOf(expected, ids), ...unsampled]),
    receivers: receiversOf(survey, [...expected, ...classes]),
    deadLetterSources: withSafeNames(sources, name),
    unobserved,
  };
}

export function receiversOf(
  { consumers }: Survey,
  events: readonly Pick<Expected, "row" | "type">[],
): Plan["receivers"] {
  const receivers = consumers.flatMap(({ name, receives }) => {
    const own = events.filter(({ row }) => receives(row.sample));
    const types = distinct(own.map(({ type }) => type));
    return types.length === 0 || /\p{Cc}/u.test(name) ? [] : [{ name, address: name, types }];
  });
  return withSafeNames(receivers);
}

/** The values of the header `id` that different messages have, as when a service copies headers. */
function copiedIdsOf(rows: readonly Row[]): Set<string | undefined> {
  const groups = [...groupBy(rows, ({ values }) => values.get("header:id"))];
  const isSame = ({ sample: one }: Row, { sample: other }: Row) =>
    one.address === other.address && Buffer.compare(one.message.body, other.message.body) === 0;
  const copied = groups.filter(([, own]) => own.some((row) => !isSame(row, own[0] as Row)));
  return new Set([undefined, ...copied.map(([id]) => id)]);
}

function hasOutboxId(row: Row, copiedIds: ReadonlySet<string | undefined>): boolean {
  const isOutbox = row.isQuoted === true || row.sample.address.startsWith("outbox.event.");
  return isOutbox && !copiedIds.has(row.values.get("header:id"));
}

/** Whether a temporary queue's key selects events, and not one order or customer. */
function namesEvents(key: string, rows: readonly Row[], ids: IdFields): boolean {
  if (key !== "" && (key.includes("@") || key.split(".").some(isIdWord))) return false;
  const own = rows.filter(({ values }) =>
    matchesAddress("amqp", key, values.get(ROUTING_KEY) ?? ""),
  );
  const isInKey = (row: Row, field: Field) => `.${key}.`.includes(`.${row.values.get(field)}.`);
  if (own.some((row) => variablesOf([row], ids)?.some((field) => isInKey(row, field))))
    return false;
  return own.length > 0 || /^[\w-]+\.[*#]$|^#$|(ed|paid|sent)$/.test(key);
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
    return common.find(({ isQualified, variables }) => isQualified || variables) ?? common[0];
  const hasKeys = routingKeys?.some((key) => key !== "") === true;
  return { isQualified: false, fields: hasKeys ? [ROUTING_KEY] : [] };
}

/** Where the routing key is the type, a binding's exact key names a type even if none was sampled, such as a rare failure. */
function rowsOfKeys({ name, routingKeys = [], type, rows }: Intake): Row[] {
  // With `wildcards`, NestJS routes by its pattern.
  const isKey = ({ values }: Row) => values.get(PATTERN) === values.get(ROUTING_KEY);
  const isByKey =
    `${type.fields}` === ROUTING_KEY || (`${type.fields}` === PATTERN && rows.some(isKey));
  if (!isByKey || rows.some(({ cloudEvent }) => cloudEvent)) return [];
  return routingKeys
    .filter((key) => /^[^*#{]+$/.test(key) && (type.variables ?? []).length === 0)
    .map((routingKey) => rowWithKey(name, routingKey));
}

function rowWithKey(address: string, routingKey: string): Row {
  const properties = { routingKey };
  const message = { body: new Uint8Array(), headers: {}, rawHeaders: [], properties };
  const values = new Map(KEYS.map((field) => [field, routingKey]));
  return { sample: { address, timeMs: 0, message }, values, hasSchemaId: false };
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

/** The sender is the one that a framework or CloudEvent records. Otherwise it is named after a key's first word, or the address. */
export function expectedOf(intake: Intake): Expected[] {
  const { name, type } = intake;
  const rows = [...intake.rows, ...rowsOfKeys(intake)];
  const key = type.fields.find((field) => KEYS.includes(field));
  const words = rows.map(
    (row) => /^([a-z-]+)\./i.exec(partOf(row, key ?? "", type.variables) ?? "")?.[1],
  );
  const isSplit = !words.includes(undefined) && distinct(words).length > 1;
  const sources = distinct(rows.map(({ cloudEvent }) => cloudEvent?.source));
  // A source such as /orders/42 names a resource, and not a service.
  const hasServices =
    !sources.some((source) => isIdWord(source.split("/").findLast(Boolean) ?? "")) &&
    (intake.hasGenericType ||
      sources.length <= distinct(rows.map((row) => typeOf(row, type))).length);
  return rows.map((row, index) => {
    const own = row.framework?.source ?? (hasServices ? row.cloudEvent?.source : undefined);
    const sender = own?.split(/[/:]/).findLast(Boolean) ?? (isSplit ? words[index] : undefined);
    const source = row.cloudEvent ? own : (own ?? name);
    return { row, type: typeOf(row, type), source, sender: sender ?? name };
  });
}

export function observersOf(expected: readonly Expected[], ids: IdFields): Observer[] {
  const byRow = new Map(expected.map((one) => [one.row, one]));
  const orders = [...ordersOf(ids).values()];
  const kind = guessCompareBy(orders.map((rows) => distinct(rows.map((row) => byRow.get(row)))));
  // Observers with the same source must not share a type.
  const byType = [...groupBy(expected, ({ source, type }) => JSON.stringify([source, type]))];
  const groups = groupBy(byType, ([, [first]]) => JSON.stringify([first?.sender, first?.source]));
  return [...groups.values()].map((entries) => {
    const own = entries.flatMap(([, events]) => events);
    const { sender: name, source } = own[0] as Expected;
    const rows = own.map(({ row }) => row).filter((row) => ids.has(row));
    return {
      ...{ name, source, types: distinct(own.map(({ type }) => type)) },
      searchable: guessSearchable(rows),
      compareBy: kind && rows.includes(kind.row) ? kind.path : undefined,
    };
  });
}

/** The nearest name that a project accepts. */
function safeName(name: string): string {
  const safe = name.replace(/[^\w.-]+/g, "-").replace(/^[^A-Za-z0-9]+|-$/g, "");
  return safe.slice(0, NAME_MAX) || "services";
}

export function withSafeNames<Named extends { readonly name: string }>(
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
