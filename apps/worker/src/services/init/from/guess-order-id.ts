import { groupBy } from "@sagascope/core/internal/group-by";
import { best, distinct } from "./collections.ts";
import {
  type Field,
  fieldText,
  findNamed,
  leafOf,
  ROUTING_KEY,
  type Row,
  SUBJECT,
} from "./fields.ts";

/** The field that holds the order id, for each message that has one. */
export type IdFields = ReadonlyMap<Row, Field>;

export const PREFIX = "order-";

const ID_VALUE = /^[\w#][\w.:#/-]{0,99}$/;
const ID_NAME = /(id|ID|Id|[gu]uid|Guid|no|No|nr|[nN]umber|[rR]ef(erence)?|[cC]ode|[kK]ey)$/;
const ORDER_NAME = /order[\W_]?(id|no|nr|num|number|guid|uuid|ref|reference|code|key)$/i;
const BARE_NAME = /^(_?id|uuid|guid|key|subject|aggregate_?id)$/i;
/** Values that recur with an order without identifying it, or that must not be printed. */
const NOT_AN_ID =
  /time|date\b|(At|_at|_ms)$|amount|price|total|quantity|cents|token|secret|password|authorization|card|iban|phone|__TypeId__|routingKey/;
const TRACING = /^header|^property|conversation|correlation|trace|initiator|request/i;
/** Ids of one chain of messages. An order has several if a webhook or a timer continues it. */
const CONVERSATION = /conversation|trace|initiator|request|NServiceBus\./i;
/** Ids that last longer than an order. */
const PARTY = /customer|user|client|account|product|sku|tenant|merchant/i;
/** Small serial numbers of unrelated things overlap by chance. */
const SERIAL = /^\d{1,9}$/;
const SEEDS_PER_FIELD = 3;
const SEEDS_MAX = 40;

/** One field of one kind of message. */
interface Column {
  readonly field: Field;
  readonly kind: Kind;
  /** Each value, with the time of its first message. */
  readonly times: ReadonlyMap<string, number>;
  readonly startMs: number;
  readonly isSerial: boolean;
  readonly weight: number;
}

/** Messages that have the same address, routing key, class and id fields. */
interface Kind {
  readonly name: string;
  readonly rows: readonly Row[];
}

/**
 * Guess the order id as the field whose values recur most across kinds of message. Names decide between fields that recur
 * equally, which in a small sample is most of them.
 */
export function guessOrderId(rows: readonly Row[]): IdFields {
  const groups = [...groupBy(rows, (row) => `${nameOf(row)} ${shapeOf(row)}`).values()].map(
    (own): Kind => ({ name: squash(nameOf(own[0] as Row)), rows: own }),
  );
  const subjects = groups.map(({ name }) => name).join();
  const kinds = groups.map((kind) => columnsOf(kind, subjects));
  const ranked = kinds.flat().sort((a, b) => b.weight * b.times.size - a.weight * a.times.size);
  const seeds = [...groupBy(ranked, ({ field }) => field).values()]
    .flatMap((own) => own.slice(0, SEEDS_PER_FIELD))
    .slice(0, SEEDS_MAX);
  const matchesOf = (seed: Column): Column[] =>
    kinds.flatMap(
      (columns) =>
        best(
          columns.filter((column) => matches(seed, column)),
          (column) => (sharedOf(seed, column) + 1) * column.weight,
        ) ?? [],
    );
  const guesses = seeds.map((seed) => {
    // The seed may lack the orders that took another path, so match again with the ids of its matches.
    const times = new Map([...matchesOf(seed), seed].flatMap((column) => [...column.times]));
    const fields = new Map(
      matchesOf({ ...seed, times }).flatMap(({ field, kind }) =>
        kind.rows.filter(({ values }) => values.has(field)).map((row) => [row, field]),
      ),
    );
    const linked = [...ordersOf(fields).values()].filter((own) => own.length > 1);
    const evidence = linked.length * linked.flat().length + Number(ORDER_NAME.test(seed.field));
    const isConversation =
      CONVERSATION.test(seed.field) ||
      (seed.field === "property:correlationId" &&
        seed.kind.rows[0]?.framework?.name === "nServiceBus");
    const count = linked.flat().length;
    return { seed, fields, count, isConversation, score: evidence * seed.weight };
  });
  // Splitting an order raises the score, so a conversation counts only if no other field links about as many messages.
  const others = guesses.filter((one) => !one.isConversation && !PARTY.test(one.seed.field));
  const guess = best(
    guesses.filter(
      (one) => !one.isConversation || others.every(({ count }) => count < 0.8 * one.count),
    ),
    ({ score }) => score,
  );
  return guess === undefined || guess.score === 0 ? new Map() : guess.fields;
}

/** For each message, the first of the named fields that it has. A name is a field's text, or its last name. */
export function namedOrderId(rows: readonly Row[], names: readonly string[]): IdFields {
  const entries = rows.flatMap((row) => {
    const [field] = names.flatMap((name) => findNamed(idFieldsOf(row), name) ?? []);
    return field === undefined ? [] : [[row, field] as const];
  });
  return new Map(entries);
}

/** The messages of each order id. */
export function ordersOf(fields: IdFields): Map<string, Row[]> {
  return groupBy([...fields.keys()], (row) => idAt(row, fields.get(row) as Field));
}

/** The other fields that could be named as the order id, most promising first. */
export function candidatesOf(rows: readonly Row[]): string[] {
  const fields = distinct(rows.flatMap(idFieldsOf));
  const likely = fields.filter((field) => !NOT_AN_ID.test(field));
  return distinct(likely.sort((a, b) => weightOf(b) - weightOf(a)).map(fieldText));
}

/** Whether a field is called just `id` or `key`, so that in other messages it may identify something else. */
export function isBareName(field: Field): boolean {
  return BARE_NAME.test(leafOf(field)) && !/order\/[^/]+$/i.test(field);
}

/** A CloudEvent's subject may already have the prefix that other messages' ids are given. */
function idAt({ values }: Row, field: Field): string {
  const id = values.get(field) ?? "";
  return field === SUBJECT && id.startsWith(PREFIX) ? id.slice(PREFIX.length) : id;
}

/** A CloudEvent's own subject is never replaced, so no other field of it can be the order id. */
function idFieldsOf({ values }: Row): Field[] {
  return values.has(SUBJECT) ? [SUBJECT] : [...values.keys()];
}

function nameOf({ sample, values, cloudEvent, framework }: Row): string {
  const keys = [ROUTING_KEY, framework?.typeField ?? ""].map((field) =>
    values.get(field)?.replace(/[\w-]*\d[\w-]*/g, "*"),
  );
  const types = [...values].filter(
    ([field]) =>
      /(type|typeid__|event|source|service)$/i.test(leafOf(field)) &&
      !field.includes("/0/") &&
      !PARTY.test(field),
  );
  return [sample.address, ...keys, cloudEvent?.type, ...types.map(([, type]) => type)].join(" ");
}

function shapeOf(row: Row): string {
  const isOuter = (field: Field) => field.split("/").length <= 3;
  return `${idFieldsOf(row)
    .filter((field) => ID_NAME.test(field) && isOuter(field))
    .sort()}`;
}

function columnsOf(kind: Kind, subjects: string): Column[] {
  return kind.rows
    .slice(0, 1)
    .flatMap(idFieldsOf)
    .flatMap((field) => {
      if (NOT_AN_ID.test(field) || NOT_AN_ID.test(field.toLowerCase())) return [];
      const rows = kind.rows.filter(({ values }) => values.has(field));
      if (rows.length < 0.9 * kind.rows.length) return [];
      const times = new Map<string, number>();
      for (const row of rows.toReversed()) times.set(idAt(row, field), row.sample.timeMs);
      const values = [...times.keys()];
      const isNamed = ID_NAME.test(leafOf(field)) || field === SUBJECT || field.startsWith("key:");
      const looksLikeId = (value: string) => ID_VALUE.test(value) && (isNamed || /\d/.test(value));
      const isVaried = times.size * 10 >= kind.rows.length || ORDER_NAME.test(field);
      if (!isVaried || !values.every(looksLikeId)) return [];
      const isSerial = values.every((value) => SERIAL.test(value));
      const startMs = Math.min(...times.values());
      return [{ field, kind, times, startMs, isSerial, weight: weightOf(field, subjects) }];
    });
}

/** @param subjects - the names of all kinds of message */
function weightOf(field: Field, subjects = ""): number {
  if (ORDER_NAME.test(field)) return field.startsWith("/") ? 8 : 7;
  if (field === SUBJECT) return 2;
  if (TRACING.test(field) || field.startsWith("key:") || PARTY.test(field)) return 0.5;
  if (BARE_NAME.test(leafOf(field))) return field.includes("/0/") ? 0.5 : 1;
  if (!ID_NAME.test(field)) return 0.7;
  return isAbout(subjects, field) ? 1.2 : 0.8;
}

/** Whether the text names the thing that a field such as `bookingId` identifies. */
function isAbout(text: string, field: Field): boolean {
  const noun = squash(leafOf(field).replace(ID_NAME, ""));
  return noun !== "" && text.includes(noun);
}

/** Whether a column holds the same ids as the seed. */
function matches(seed: Column, column: Column): boolean {
  const leaf = leafOf(column.field);
  const isBare = isBareName(column.field);
  const isNamesake = squash(leaf) === squash(leafOf(seed.field));
  if (column.kind === seed.kind) return column.field === seed.field;
  if (isNamesake && !isBare) return true;
  if (ORDER_NAME.test(seed.field) && ORDER_NAME.test(column.field)) return true;
  if (column.isSerial && !isNamesake) {
    // `/id` is the booking's id only in a message about a booking.
    const isAboutSeed = isAbout(column.kind.name + squash(column.field), seed.field);
    const isKey = leaf === "key" || column.field === SUBJECT;
    if (!isKey && !(isBare && isAboutSeed)) return false;
  }
  // Each topic's sample covers its own period, so compare only the period that both cover.
  const since = ({ times }: Column, { startMs }: Column) =>
    [...times.values()].filter((timeMs) => timeMs >= startMs).length;
  const shared = sharedOf(seed, column);
  return shared > 0 && shared * 2 >= Math.min(since(seed, column), since(column, seed));
}

function sharedOf(seed: Column, column: Column): number {
  return [...column.times.keys()].filter((value) => seed.times.has(value)).length;
}

function squash(name: string): string {
  return name.toLowerCase().replace(/[\W_]/g, "");
}
