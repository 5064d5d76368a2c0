import { canonicalJson } from "../kernel/canonical-json.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { type Comparison, describeDifference } from "./find-difference.ts";
import { isNames, type SchemaParts } from "./schema-parts.ts";

/**
 * How a change affects the set of valid values: `narrower` rejects some that were valid, `wider` accepts some that were
 * not, and `both` does both. `added` and `removed` are fields that consumers may or may not use.
 */
export type SchemaEffect = "narrower" | "wider" | "both" | "added" | "removed" | "same" | "unknown";

/** One difference between two schemas. */
export interface SchemaChange {
  /** The path of the changed field, such as `data.lines[].price`; empty for the root. */
  readonly path: string;
  readonly effect: SchemaEffect;
  readonly what: string;
  readonly before: JsonValue | undefined;
  readonly after: JsonValue | undefined;
}

const LOWER_BOUNDS = ["minimum", "exclusiveMinimum", "minLength", "minItems", "minProperties"];
const UPPER_BOUNDS = ["maximum", "exclusiveMaximum", "maxLength", "maxItems", "maxProperties"];
/** Keywords that narrow a schema when they are added, but whose changes cannot be classified. */
const RESTRICTIONS =
  "pattern format oneOf anyOf not if then else multipleOf patternProperties dependencies propertyNames contains uniqueItems".split(
    " ",
  );
/** Keywords that do not affect validation. */
const ANNOTATIONS =
  "title description examples example default deprecated externalDocs $comment $schema x-inferred".split(
    " ",
  );

/**
 * Compare the keywords that do not describe fields or items. A keyword that has no rule here, or a value that its rule
 * cannot read, is compared structurally, and a difference has the effect `unknown`.
 *
 * @param compared - keywords whose last values the caller has compared
 */
export function* compareKeywords(
  comparison: Comparison,
  [before, after]: readonly [SchemaParts, SchemaParts],
  path: string,
  compared: readonly string[],
): Generator<SchemaChange> {
  const [one, other] = [readableOf(before), readableOf(after)];
  yield* compareTypes(one, other, path);
  yield* compareValues(one, other, path);
  yield* compareBounds(one, other, path);
  for (const word of new Set([...before.keywords.keys(), ...after.keywords.keys()])) {
    const unread = ({ keywords }: SchemaParts, readable: JsonObject) => {
      const values = keywords.get(word) ?? [];
      const isRead = Object.hasOwn(readable, word) || compared.includes(word);
      const overridden = values.slice(0, -1).filter((value) => value !== values.at(-1));
      const rest = isRead ? overridden : [...overridden, ...values.slice(-1)];
      return rest.length > 1 ? rest : rest[0];
    };
    const [was, is] = [unread(before, one), unread(after, other)];
    const found = comparison.findDifference(was, is);
    if (found === undefined) continue;
    const isRestriction = RESTRICTIONS.includes(word);
    if (ANNOTATIONS.includes(word)) yield change(path, "same", `changed its '${word}'`, was, is);
    else if (!after.keywords.has(word))
      yield change(path, isRestriction ? "wider" : "unknown", `no longer has '${word}'`, was, is);
    else if (!before.keywords.has(word))
      yield change(path, isRestriction ? "narrower" : "unknown", `now has '${word}'`, was, is);
    else yield change(path, "unknown", describeDifference(word, found), found.before, found.after);
  }
}

/** The last value of each keyword that has a rule, if it has the form that the rule expects. */
function readableOf({ keywords }: SchemaParts): JsonObject {
  const isReadable = (word: string, value: JsonValue | undefined): boolean => {
    if (word === "type") return typeof value === "string" || isNames(value);
    if (word === "enum") return Array.isArray(value);
    if (word === "const") return !keywords.has("enum");
    return typeof value === "number" && [...LOWER_BOUNDS, ...UPPER_BOUNDS].includes(word);
  };
  const last = [...keywords].map(([word, values]) => [word, values.at(-1) ?? null] as const);
  return Object.fromEntries(last.filter(([word, value]) => isReadable(word, value)));
}

function* compareTypes(one: JsonObject, other: JsonObject, path: string): Generator<SchemaChange> {
  const before = typesOf(one);
  const after = typesOf(other);
  if (before === undefined && after === undefined) return;
  const of = (effect: SchemaEffect, what: string) =>
    change(path, effect, what, one.type, other.type);
  if (before === undefined) yield of("narrower", "now has a type");
  else if (after === undefined) yield of("wider", "now allows any type");
  else {
    const lost = before.filter((type) => !isAmong(type, after));
    const won = after.filter((type) => !isAmong(type, before));
    if (lost.length > 0 && won.length > 0)
      yield of("both", `changed type from ${before.join(" or ")} to ${after.join(" or ")}`);
    else if (lost.length > 0) yield of("narrower", `no longer allows type ${lost.join(" or ")}`);
    else if (won.length > 0) yield of("wider", `now allows type ${won.join(" or ")}`);
  }
}

function* compareValues(one: JsonObject, other: JsonObject, path: string): Generator<SchemaChange> {
  const before = valuesOf(one);
  const after = valuesOf(other);
  if (before === undefined && after === undefined) return;
  const of = (effect: SchemaEffect, what: string) =>
    change(path, effect, what, one.enum ?? one.const, other.enum ?? other.const);
  if (before === undefined) yield of("narrower", "is now restricted to an enum");
  else if (after === undefined) yield of("wider", "is no longer restricted to an enum");
  else {
    const lost = before.filter((value) => !after.includes(value));
    const won = after.filter((value) => !before.includes(value));
    if (lost.length > 0) yield of("narrower", `no longer allows ${lost.join(", ")}`);
    if (won.length > 0) yield of("wider", `now allows ${won.join(", ")}`);
  }
}

function* compareBounds(one: JsonObject, other: JsonObject, path: string): Generator<SchemaChange> {
  for (const word of [...LOWER_BOUNDS, ...UPPER_BOUNDS]) {
    const before = one[word];
    const after = other[word];
    if (before === after) continue;
    const sign = LOWER_BOUNDS.includes(word) ? 1 : -1;
    const isTighter =
      after !== undefined && (before === undefined || sign * (Number(after) - Number(before)) > 0);
    const what =
      after === undefined ? `no longer has '${word}'` : `now has '${word}' ${String(after)}`;
    yield change(path, isTighter ? "narrower" : "wider", what, before, after);
  }
}

/** Build a {@link SchemaChange}. */
export function change(
  path: string,
  effect: SchemaEffect,
  what: string,
  before: JsonValue | undefined,
  after: JsonValue | undefined,
): SchemaChange {
  return { path, effect, what, before, after };
}

function typesOf({ type }: JsonObject): readonly string[] | undefined {
  return type === undefined ? undefined : [type].flat().map(String);
}

/** Whether `types` allows `type`; `number` also allows `integer`. */
function isAmong(type: string, types: readonly string[]): boolean {
  return types.includes(type) || (type === "integer" && types.includes("number"));
}

function valuesOf(schema: JsonObject): readonly string[] | undefined {
  if (Array.isArray(schema.enum)) return schema.enum.map((value) => canonicalJson(value));
  return schema.const === undefined ? undefined : [canonicalJson(schema.const)];
}
