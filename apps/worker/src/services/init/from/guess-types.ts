import { best, distinct, groupBy } from "./collections.ts";
import { type Field, leafOf, ROUTING_KEY, type Row } from "./fields.ts";
import { type IdFields, ordersOf } from "./guess-order-id.ts";

/** How the messages at one address get their event type: its parts, joined by dots. Without any, it is the address. */
export interface TypeRule {
  /** Whether the type begins with the address. */
  readonly isQualified: boolean;
  readonly fields: readonly Field[];
}

const TYPE_NAME = /^(@|x-)?((event|message|msg|command)[_-]?(type|name)?|type|pattern)$/i;
const CLASS_HEADER: Field = "header:__TypeId__";
const STATUS_NAME = /(status|state|stage|step|phase|action|result|outcome)$|^op$/i;
const FLAG_NAME = /^(is_?)?(success(ful)?|approved|accepted|ok)$/i;
const SUCCESS = /^(success(ful)?|succeeded|accept(ed)?|approved|ok)$/i;
const WORD = /^[A-Za-z](?!.*\d{3})[\w.:+ -]{0,199}$/;
const VALUES_MAX = 100;
const UNNAMED_VALUES_MAX = 20;

/**
 * Find what distinguishes the steps of an order at each address. A type that would occur at two addresses is qualified
 * with the address, so that each type has one sender.
 */
export function guessTypes(rows: readonly Row[], ids: IdFields): Map<string, TypeRule> {
  const orders = ordersOf(ids);
  const orderOf = new Map([...orders].flatMap(([id, own]) => own.map((row) => [row, id])));
  const attributes = attributesOf([...orders.values()]);
  const guesses = [...groupBy(rows, ({ sample }) => sample.address)].map(([address, all]) => {
    const own = all.filter(({ cloudEvent }) => cloudEvent === undefined);
    const rule = guessRule(own, orderOf, attributes);
    return { address, rule, types: distinct(own.map((row) => typeOf(row, rule))) };
  });
  const senders = groupBy(
    guesses.flatMap(({ types }) => types),
    (type) => type,
  );
  return new Map(
    guesses.map(({ address, rule, types }) => {
      if (types.every((type) => senders.get(type)?.length === 1)) return [address, rule];
      // One class that every topic carries says nothing.
      const isConstant = types.length === 1 && rule.fields[0] === CLASS_HEADER;
      return [address, { isQualified: true, fields: isConstant ? [] : rule.fields }];
    }),
  );
}

export function typeOf({ sample, values, cloudEvent }: Row, rule: TypeRule): string {
  const parts = rule.fields.flatMap((field) => values.get(field) ?? []);
  const type = [...(rule.isQualified ? [sample.address] : []), ...parts].join(".");
  return cloudEvent?.type ?? (type || sample.address);
}

/** The fields such as `type: EXPRESS`, which are the same in all messages of an order. */
function attributesOf(orders: readonly (readonly Row[])[]): Field[] {
  const fields = distinct(orders.flat().flatMap(({ values }) => [...values.keys()]));
  return fields
    .filter((field) => TYPE_NAME.test(leafOf(field)))
    .filter((field) => {
      const all = orders.map((rows) => rows.flatMap(({ values }) => values.get(field) ?? []));
      const repeated = all.filter((own) => own.length > 1);
      return (
        repeated.length * 2 > orders.length && repeated.every((own) => distinct(own).length === 1)
      );
    });
}

function guessRule(
  rows: readonly Row[],
  orderOf: ReadonlyMap<Row, string>,
  attributes: readonly Field[],
): TypeRule {
  const columns = groupBy(
    rows.flatMap(({ values }) => [...values]),
    ([field]) => field,
  );
  const valuesAt = (field: Field) => distinct(columns.get(field)?.map(([, value]) => value) ?? []);
  const textOf = (row: Row, fields: readonly Field[]) => fields.map((one) => row.values.get(one));
  const typesWith = (...fields: Field[]) =>
    new Set(rows.map((row) => `${textOf(row, fields)}`)).size;
  const stepsWith = (...fields: Field[]) =>
    new Set(rows.map((row) => `${orderOf.get(row)} ${textOf(row, fields)}`)).size;
  const isCommon = (field: Field) => (columns.get(field)?.length ?? 0) >= 0.9 * rows.length;
  const words = [...columns.keys()]
    .filter((field) => !attributes.includes(field))
    .filter((field) => !field.startsWith("key:") && !/^property:(key|correlationId)$/.test(field))
    .filter((field) => valuesAt(field).length <= VALUES_MAX)
    .filter((field) => valuesAt(field).every((value) => WORD.test(value)))
    .sort((a, b) => a.split("/").length - b.split("/").length);

  const names = [
    ...words.filter((field) => TYPE_NAME.test(leafOf(field))),
    ...[ROUTING_KEY, CLASS_HEADER].filter((field) => words.includes(field)),
  ].filter(isCommon);
  const isStatus = (field: Field) =>
    STATUS_NAME.test(leafOf(field)) || (FLAG_NAME.test(leafOf(field)) && typesWith(field) > 1);
  const statuses = words.filter(isStatus);
  const withStatus = (...base: Field[]) =>
    best(statuses, (field) => stepsWith(...base, field) + typesWith(...base, field));
  // A field with any name will do, such as a reply's `source`, if it distinguishes clearly more steps than the known ones.
  const known = distinct([best(names, stepsWith)]);
  const knownWithStatus = [...known, ...distinct([withStatus(...known)])];
  const isStep = (field: Field) =>
    isCommon(field) &&
    !isStatus(field) &&
    typesWith(field) <= UNNAMED_VALUES_MAX &&
    stepsWith(...knownWithStatus, field) >= 1.2 * stepsWith(...knownWithStatus);
  const other = best(words.filter(isStep), stepsWith);
  const base = distinct([...(typesWith(...known) > 1 || !other ? known : []), other]);
  const [name] = base;
  const status = withStatus(...base);
  if (status === undefined) return { isQualified: false, fields: base };

  // A class or routing key that is always the same is no type. The status may then have values that were not sampled.
  const isBaseIdle = typesWith(...base) === 1 && !TYPE_NAME.test(leafOf(name ?? "/"));
  // A reply that says SUCCESS can also fail, although a short sample shows no failure.
  const isReply = valuesAt(status).some((value) => SUCCESS.test(value));
  if (!isBaseIdle && !isReply && typesWith(...base, status) === typesWith(...base))
    return { isQualified: false, fields: base };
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
