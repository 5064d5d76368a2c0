import { groupBy } from "@sagascope/core/internal/group-by";
import { best, distinct } from "./collections.ts";
import {
  type Field,
  fieldText,
  findNamed,
  leafOf,
  ROUTING_KEY,
  type Row,
  wordsOf,
} from "./fields.ts";
import { PATTERN } from "./frameworks.ts";
import { type IdFields, ordersOf } from "./guess-order-id.ts";

/** How the messages at one address get their event type: its parts, joined by dots. Without any, it is the address. */
export interface TypeRule {
  /** Whether the type begins with the address. */
  readonly isQualified: boolean;
  readonly fields: readonly Field[];
  /** Set if the {@link KEYS} contain ids. Their words are then left out, as are the values of these fields. */
  readonly variables?: readonly Field[] | undefined;
}

/** The fields that are routed by their words, so that senders put ids into them. */
export const KEYS: readonly Field[] = [ROUTING_KEY, PATTERN];

const TYPE_NAME = /^(@|x-)?(event|message|msg|command)[_-]?type$/i;
/** In a body these may also hold a kind of order, a concert or a greeting, so their values decide. */
const VAGUE_TYPE_NAME = /^(@|x-)?((event|message|msg|command)[_-]?(name)?|type|pattern)$/i;
const EVENT_LIKE =
  /[^e]ed(\b|_)|paid|sent|fail|succe|accept|reject|error|event|command|request|reply|response|\w\.\w/i;
const COMPOUND = /^[A-Z][a-z]+[A-Z][a-z]/;
/** A name such as `order.placed` says what happened, but `payment.processed` does not. */
const OUTCOME =
  /(?<!updat|chang|process|check|complet|finish|handl|validat|verifi|e)ed([._-]?(event|v\d+))?$|paid$|sent$/i;
const CLASS_HEADER: Field = "header:__TypeId__";
const STATUS_NAME = /(status|(?<!\be|real_?e)state|stage|step|phase|action|result|outcome)$|^op$/i;
const FLAG_NAME = /^(is_?)?(success(ful)?|approved|accepted|ok)$/i;
const STEP_NAME = /^(source|service|producer|participant|operation|task|activity|kind)(_?name)?$/i;
const SUCCESS = /^(success(ful)?|succeeded|accept(ed)?|approved|ok)$/i;
/** The words of fields that describe a person, a place or goods, and never a step. */
const BUSINESS =
  /^(customer|user|client|buyer|guest|recipient|member|account|tenant|merchant|seller|email|address|city|country|region|warehouse|store|product|sku|item)s?$/;
const ADDRESS_PART = /\/(city|zip|postal|postcode|street|country)[^/]*$/i;
/** The objects in which a message may have its type. In any other, `type` is that object's. */
const WRAPPER =
  /^(\/(payload|data|body|message|event|detail|meta(data)?|headers?|envelope))*\/[^/]+$/i;
const TOKEN = /^[A-Za-z](?!.*\d{3})[\w.:+-]{0,199}$/;
/** A status may be `In progress`. Longer text is a sentence for people. */
const TWO_WORDS = /^[A-Za-z]+ [A-Za-z]+$/;
const VALUES_MAX = 100;
const STEP_VALUES_MAX = 20;

/**
 * Find what distinguishes the steps of an order at each address. A type that would occur at two addresses is qualified
 * with the address, unless its sender is recorded.
 *
 * @param names - the fields that the user has named, which replace the guess where messages have them
 */
export function guessTypes(
  rows: readonly Row[],
  ids: IdFields,
  names: readonly string[] = [],
): Map<string, TypeRule> {
  const orders = ordersOf(ids);
  const orderOf = new Map([...orders].flatMap(([id, own]) => own.map((row) => [row.sample, id])));
  const attributes = attributesOf([...orders.values()]);
  const guesses = [...groupBy(rows, ({ sample }) => sample.address)].map(([address, all]) => {
    const own = all.filter(({ cloudEvent }) => cloudEvent?.type === undefined);
    const variables = variablesOf(own, ids);
    const plain = own.map((row) => ({ ...row, values: valuesWithoutIds(row, variables) }));
    const guess =
      namedRule(own, names) ??
      guessRule(address, plain, (row) => orderOf.get(row.sample), attributes);
    const rule = guess.fields.some((one) => KEYS.includes(one)) ? { ...guess, variables } : guess;
    const isSenderKnown = own.every(({ framework }) => framework?.source !== undefined);
    return { address, rule, isSenderKnown, types: distinct(own.map((row) => typeOf(row, rule))) };
  });
  const senders = groupBy(
    guesses.flatMap(({ types }) => types),
    (type) => type,
  );
  return new Map(
    guesses.map(({ address, rule, types, isSenderKnown }) => {
      if (isSenderKnown || types.every((type) => senders.get(type)?.length === 1))
        return [address, rule];
      // One class that every topic carries says nothing.
      const isConstant = types.length === 1 && rule.fields[0] === CLASS_HEADER;
      return [address, { ...rule, isQualified: true, fields: isConstant ? [] : rule.fields }];
    }),
  );
}

export function typeOf(row: Row, rule: TypeRule): string {
  const { address } = row.sample;
  const parts = rule.fields.flatMap((field) => partOf(row, field, rule.variables) || []);
  const type = [...(rule.isQualified ? [address] : []), ...parts].join(".");
  return row.cloudEvent?.type ?? (type || address);
}

/** A field's text in a type. The configuration's `withoutIds` computes the same. */
export function partOf(
  { values }: Row,
  field: Field,
  variables: TypeRule["variables"],
): string | undefined {
  const text = values.get(field);
  if (text === undefined || variables === undefined || !KEYS.includes(field)) return text;
  return variables
    .reduce((rest, one) => rest.replace(`.${values.get(one)}.`, "."), `.${text}.`)
    .split(".")
    .filter((word) => !isIdWord(word))
    .join(".");
}

/** Whether a word is empty, a number, or has three digits. `v2` and `b2b` are no ids. */
export function isIdWord(word: string): boolean {
  return /^\d*$|\d.*\d.*\d/.test(word);
}

function valuesWithoutIds(row: Row, variables: TypeRule["variables"]): Row["values"] {
  if (variables === undefined) return row.values;
  return new Map(
    [...row.values].map(([field]) => [field, partOf(row, field, variables) ?? ""] as const),
  );
}

/** The order's, customer's and other ids that appear in the keys; undefined if no key contains any. */
export function variablesOf(rows: readonly Row[], ids: IdFields): Field[] | undefined {
  const keysOf = ({ values }: Row) => KEYS.flatMap((field) => values.get(field) ?? []);
  const fields = rows.flatMap((row) => {
    const keys = `.${keysOf(row).join("..")}.`;
    return [...row.values]
      .filter(([field, value]) => !KEYS.includes(field) && keys.includes(`.${value}.`))
      .map(([field]) => field)
      .filter((field) => field === ids.get(row) || wordsOf(field).some((one) => BUSINESS.test(one)))
      .filter((field) => !STATUS_NAME.test(leafOf(field)) && !isTypeName(field));
  });
  const hasIdWord = rows.flatMap(keysOf).some((key) => key.split(".").some(isIdWord));
  // A small serial number equals other fields by chance, and is left out as a number anyway.
  const isNeeded = (field: Field) => rows.some((row) => /\D/.test(row.values.get(field) ?? ""));
  return hasIdWord || fields.length > 0 ? distinct(fields).filter(isNeeded) : undefined;
}

function namedRule(rows: readonly Row[], names: readonly string[]): TypeRule | undefined {
  const all = distinct(rows.flatMap(({ values }) => [...values.keys()]));
  const fields = distinct(names.map((name) => findNamed(all, name)));
  const isQualified = names.some(isAddressName);
  return isQualified || fields.length > 0 ? { isQualified, fields } : undefined;
}

/** The fields that hold one of a few words, for the user to choose from. */
export function typeCandidatesOf(rows: readonly Row[]): string[] {
  const columns = groupBy(
    rows.flatMap(({ values }) => [...values]),
    ([field]) => field,
  );
  return [...columns].flatMap(([field, entries]) => {
    const values = distinct(entries.map(([, value]) => value));
    const isFew = values.length > 1 && values.length <= STEP_VALUES_MAX;
    return isFew && values.every((value) => TOKEN.test(value)) ? fieldText(field) : [];
  });
}

/** Whether a name in `--type` stands for the address. */
export function isAddressName(name: string): boolean {
  return name === "topic" || name === "exchange";
}

function isTypeName(field: Field): boolean {
  return TYPE_NAME.test(leafOf(field)) || VAGUE_TYPE_NAME.test(leafOf(field));
}

/** The fields such as `type: EXPRESS`, which are the same in all messages of an order. */
function attributesOf(orders: readonly (readonly Row[])[]): Field[] {
  const fields = distinct(orders.flat().flatMap(({ values }) => [...values.keys()]));
  return fields.filter(isTypeName).filter((field) => {
    const all = orders.map((rows) => rows.flatMap(({ values }) => values.get(field) ?? []));
    const repeated = all.filter((own) => own.length > 1);
    return (
      repeated.length * 2 > orders.length && repeated.every((own) => distinct(own).length === 1)
    );
  });
}

/** Whether a field belongs to a customer, an address, or one line of an order. */
function isBusinessField(field: Field, all: readonly Field[]): boolean {
  if (!field.startsWith("/")) return false;
  const parent = field.slice(0, field.lastIndexOf("/"));
  const isInAddress = all.some((one) => one.replace(ADDRESS_PART, "") === parent);
  return (
    /\/0(\/|$)/.test(field) ||
    wordsOf(parent).some((word) => BUSINESS.test(word)) ||
    /^(customer|user|client|member|marital|billing_?state|ship\w*state)/i.test(leafOf(field)) ||
    (isInAddress && /^state$/i.test(leafOf(field)))
  );
}

/** A body's field is taken only for its name: a value that merely varies within an order is usually the customer's. */
function guessRule(
  address: string,
  rows: readonly Row[],
  orderOf: (row: Row) => string | undefined,
  attributes: readonly Field[],
): TypeRule {
  const columns = groupBy(
    rows.flatMap(({ values }) => [...values]),
    ([field]) => field,
  );
  const all = [...columns.keys()];
  const valuesAt = (field: Field) => distinct(columns.get(field)?.map(([, value]) => value) ?? []);
  const textOf = (row: Row, fields: readonly Field[]) => fields.map((one) => row.values.get(one));
  const typesWith = (...fields: Field[]) =>
    new Set(rows.map((row) => `${textOf(row, fields)}`)).size;
  const stepsWith = (...fields: Field[]) =>
    new Set(rows.map((row) => `${orderOf(row)} ${textOf(row, fields)}`)).size;
  const scoreWith = (...fields: Field[]) => stepsWith(...fields) + typesWith(...fields);
  const isCommon = (field: Field) => (columns.get(field)?.length ?? 0) >= 0.9 * rows.length;
  const isStatus = (field: Field) =>
    STATUS_NAME.test(leafOf(field)) || (FLAG_NAME.test(leafOf(field)) && typesWith(field) > 1);
  const isWord = (field: Field) => (value: string) =>
    (field === ROUTING_KEY ? !value.includes("@") : TOKEN.test(value)) ||
    (TWO_WORDS.test(value) && /stat(us|e)$/i.test(field));
  const saysOutcome = ({ values }: Row) =>
    [address, values.get(ROUTING_KEY), values.get(CLASS_HEADER)].some((one) =>
      OUTCOME.test(one ?? ""),
    );
  const isAnonymous = !rows.every(saysOutcome);
  const isType = (field: Field) =>
    isTypeName(field) &&
    (!field.startsWith("/") ||
      TYPE_NAME.test(leafOf(field)) ||
      (WRAPPER.test(field) &&
        ((isAnonymous && stepsWith(field) >= 1.2 * stepsWith()) ||
          valuesAt(field).some((value) => EVENT_LIKE.test(value) || COMPOUND.test(value)))));
  const words = all
    .filter((field) => !attributes.includes(field))
    .filter((field) => !field.startsWith("key:") && !/^property:(key|correlationId)$/.test(field))
    .filter((field) => valuesAt(field).length <= VALUES_MAX)
    .filter((field) => valuesAt(field).every(isWord(field)))
    .filter((field) => !isBusinessField(field, all))
    .sort((a, b) => a.split("/").length - b.split("/").length);

  const declared = distinct(rows.map(({ framework }) => framework?.typeField)).find(isCommon);
  const names = [
    ...words.filter(isType),
    ...[ROUTING_KEY, CLASS_HEADER].filter((field) => words.includes(field)),
  ].filter(isCommon);
  const withStatus = (...base: Field[]) =>
    best(words.filter(isStatus), (field) => scoreWith(...base, field));
  const known = distinct([declared ?? best(names, scoreWith)]);
  const label = rows[0]?.values.get(known[0] ?? "") ?? address;
  const isNamed = declared !== undefined || (typesWith(...known) === 1 && OUTCOME.test(label));
  // A field such as a reply's `source` is added if it distinguishes clearly more steps than the known ones.
  const knownWithStatus = [...known, ...distinct([withStatus(...known)])];
  const isStep = (field: Field) =>
    STEP_NAME.test(leafOf(field)) &&
    isCommon(field) &&
    typesWith(field) <= STEP_VALUES_MAX &&
    stepsWith(...knownWithStatus, field) >= 1.2 * stepsWith(...knownWithStatus);
  const other = isNamed || !isAnonymous ? undefined : best(words.filter(isStep), stepsWith);
  const base = distinct([...(typesWith(...known) > 1 || !other ? known : []), other]);
  const [name] = base;
  const status = withStatus(...base);
  if (status === undefined) return { isQualified: false, fields: base };

  // A class or routing key that is always the same is no type. The status may then have values that were not sampled.
  const isBaseIdle = !isNamed && typesWith(...base) === 1 && !isTypeName(name ?? "/");
  // A reply that says SUCCESS can also fail, although a short sample shows no failure.
  const isReply = valuesAt(status).some((value) => SUCCESS.test(value));
  if (!isBaseIdle && !isReply && typesWith(...base, status) === typesWith(...base))
    return { isQualified: false, fields: base };
  if (isNamed) return { isQualified: name === undefined, fields: [...base, status] };
  // YES and NO need a name before them, but the stages of a whole process do not.
  const isEnough =
    isCommon(status) &&
    !FLAG_NAME.test(leafOf(status)) &&
    leafOf(status) !== "op" &&
    typesWith(status) > 2 &&
    typesWith(status) === typesWith(...base, status);
  if (isEnough && (isBaseIdle || stepsWith(status) > stepsWith(...base)))
    return { isQualified: false, fields: [status] };
  return isBaseIdle && name !== ROUTING_KEY
    ? { isQualified: true, fields: [status] }
    : { isQualified: false, fields: [...base, status] };
}
