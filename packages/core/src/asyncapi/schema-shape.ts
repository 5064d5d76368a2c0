import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { findTarget, flattened, listOf, partOf } from "../schemas/resolve-schema.ts";
import { isDisplayable } from "./self-contained.ts";

/** Everything that a schema says about one value. Unlike `flattened`, it keeps every union and condition. */
export interface Shape {
  /** The schemas that always apply. A later one overrides the keywords of an earlier one. */
  readonly parts: readonly JsonObject[];
  readonly unions: readonly (readonly Variant[])[];
  /** Why a part of the schema could not be read. */
  readonly gaps: readonly string[];
}

/** One option of a union, or one branch of a condition. */
export interface Variant {
  readonly name: string;
  readonly shape: Shape;
}

/** A place inside a value: a property, a map's keys or values, a tuple's position, or a list's items. */
export interface Member {
  readonly kind: "property" | "values" | "keys" | "position" | "items";
  /** The name in a path: `price`, `*`, `/^x-/`, `[0]` or `[]`. */
  readonly name: string;
}

export const ITEMS: Member = { kind: "items", name: "[]" };
export const KEYS: Member = { kind: "keys", name: "" };

/** Reads the shape of one schema of a document. */
export type ReadShape = (schema: JsonValue | undefined) => Shape;

/** References can make a small schema exponentially large, or very deep. */
const READS_MAX = 5_000;
const HOPS_MAX = 64;
const TOO_LARGE = "parts of the schema are not shown: it is too large";
const ANY: Shape = { parts: [], unions: [], gaps: [] };

/** A reader with one budget for all the schemas that it reads. */
export function createShapeReader(document: JsonObject): ReadShape {
  let reads = 0;
  const read = (schema: JsonValue | undefined, above: readonly unknown[]): Shape => {
    if (schema === false) return { ...ANY, parts: [{ type: "not allowed" }] };
    if (!isJsonObject(schema) || above.includes(schema)) return ANY;
    reads += 1;
    if (reads > READS_MAX || above.length > HOPS_MAX) return { ...ANY, gaps: [TOO_LARGE] };
    const inner: ReadShape = (one) => read(one, [...above, schema]);
    const { $ref, schemaFormat, allOf } = schema;
    if (typeof schemaFormat === "string" && isDisplayable(schemaFormat))
      return inner(schema.schema);
    const target = typeof $ref === "string" ? findTarget(document, $ref) : undefined;
    const own = {
      parts: [schema],
      unions: unionsOf(document, schema, inner),
      gaps: gapsOf(schema, target),
    };
    return allOfShapes([inner(target), own, ...listOf(allOf).map(inner)]);
  };
  return (schema) => numbered(read(schema, []));
}

function gapsOf(schema: JsonObject, target: JsonValue | undefined): string[] {
  const format = schema["x-schema-format"] ?? schema.schemaFormat;
  const missing = schema["x-not-fetched"] ?? (target === undefined ? schema.$ref : undefined);
  return [
    typeof format === "string" && `fields are not shown: the schema's format is ${format}`,
    typeof missing === "string" && `${missing} is not shown: the document does not contain it`,
    Object.keys(partOf(schema.not)).length > 0 && "its 'not' rule is not shown",
  ].filter((gap) => gap !== false);
}

/** A condition is a union too: of the values that meet it, and of the others. */
function unionsOf(document: JsonObject, schema: JsonObject, read: ReadShape): Variant[][] {
  const variantOf = (one: JsonValue | undefined): Variant => ({
    name: variantName(document, one),
    shape: read(one),
  });
  const { oneOf, anyOf, if: test, then: met, else: unmet } = schema;
  const dependent = ["dependencies", "dependentSchemas", "dependentRequired"]
    .flatMap((word) => Object.entries(partOf(schema[word])))
    .map(([name, one]) => [
      { name: `objects with ${name}`, shape: read(Array.isArray(one) ? { required: one } : one) },
      { name: `objects without ${name}`, shape: ANY },
    ]);
  const branches = (): Variant[] => [
    {
      name: variantName(document, test) || "the 'then' case",
      shape: allOfShapes([read(test), read(met)]),
    },
    { name: "the 'else' case", shape: read(unmet) },
  ];
  return [
    ...[oneOf, anyOf].map((options) => listOf(options).map(variantOf)),
    (met ?? unmet) === undefined ? [] : branches(),
    ...dependent,
  ].filter((variants) => variants.length > 0);
}

/** A variant's title, or else its first constant field, as in `objects whose kind is "card"`; empty if it has neither. */
function variantName(document: JsonObject, variant: JsonValue | undefined): string {
  const { title, properties } = flattened(document, variant, 2);
  if (typeof title === "string") return title;
  for (const [name, field] of Object.entries(partOf(properties))) {
    const { const: constant } = flattened(document, field, 2);
    if (constant !== undefined) return `objects whose ${name} is ${JSON.stringify(constant)}`;
  }
  return "";
}

/** Name each remaining variant by its position. */
function numbered(shape: Shape): Shape {
  const unions = shape.unions.map((variants, union) => {
    const suffix = shape.unions.length > 1 ? ` of union ${union + 1}` : "";
    return variants.map((one, at) => ({
      name: one.name || `variant ${at + 1}${suffix}`,
      shape: numbered(one.shape),
    }));
  });
  return { ...shape, unions };
}

function allOfShapes(shapes: readonly Shape[]): Shape {
  return {
    parts: [...new Set(shapes.flatMap(({ parts }) => parts))],
    unions: shapes.flatMap(({ unions }) => unions),
    gaps: [...new Set(shapes.flatMap(({ gaps }) => gaps))],
  };
}

/** A shape, followed by those of its variants at every level. */
export function withVariants(shape: Shape): Shape[] {
  return [shape, ...shape.unions.flat().flatMap((variant) => withVariants(variant.shape))];
}

/** The keywords that always apply. */
export function keywordsOf({ parts }: Shape): JsonObject {
  return Object.fromEntries(parts.flatMap((part) => Object.entries(part)));
}

type Declared = Member & { readonly schemas: JsonValue[] };

const declarations = new WeakMap<JsonObject, ReadonlyMap<string, Declared>>();
const idOf = ({ kind, name }: Member) => `${kind} ${name}`;

function declaredIn(part: JsonObject): ReadonlyMap<string, Declared> {
  const known = declarations.get(part);
  if (known !== undefined) return known;
  const found = new Map<string, Declared>();
  const add = (member: Member, schema: JsonValue) => {
    if (!found.has(idOf(member))) found.set(idOf(member), { ...member, schemas: [] });
    found.get(idOf(member))?.schemas.push(schema);
  };
  const hasKeywords = (one: JsonValue | undefined): one is JsonObject =>
    Object.keys(partOf(one)).length > 0;
  for (const [name, schema] of Object.entries(partOf(part.properties)))
    add({ kind: "property", name }, schema);
  for (const name of listOf(part.required))
    if (typeof name === "string") add({ kind: "property", name }, true);
  for (const [pattern, schema] of Object.entries(partOf(part.patternProperties)))
    add({ kind: "values", name: `/${pattern}/` }, schema);
  for (const schema of [part.additionalProperties, part.unevaluatedProperties].filter(hasKeywords))
    add({ kind: "values", name: "*" }, schema);
  if (hasKeywords(part.propertyNames)) add(KEYS, part.propertyNames);
  for (const [at, schema] of listOf(part.prefixItems ?? part.items).entries())
    add({ kind: "position", name: `[${at}]` }, schema);
  for (const schema of [part.items, part.additionalItems, part.unevaluatedItems])
    if (isJsonObject(schema)) add(ITEMS, schema);
  if (hasKeywords(part.contains))
    add(ITEMS, { anyOf: [{ title: "at least one item", allOf: [part.contains] }, {}] });
  declarations.set(part, found);
  return found;
}

/** The schemas of a shape and its variants that declare members. Two shapes with the same ones have the same fields. */
export function declaringParts(shape: Shape): Set<JsonObject> {
  const parts = withVariants(shape).flatMap((one) => one.parts);
  return new Set(parts.filter((part) => declaredIn(part).size > 0));
}

/** Each member of a shape and its variants once, in reading order. */
export function membersOf(shape: Shape): Member[] {
  const all = [...declaringParts(shape)].flatMap((part) => [...declaredIn(part)]);
  return [...new Map(all).values()];
}

/** What a shape says about one member; undefined if it does not declare it. */
export function findMember(read: ReadShape, shape: Shape, member: Member): Shape | undefined {
  const own = shape.parts.flatMap((part) => declaredIn(part).get(idOf(member))?.schemas ?? []);
  const unions = shape.unions
    .map((variants) =>
      holders(variants, member).map(({ name, shape: variant }) => ({
        name,
        shape: findMember(read, variant, member),
      })),
    )
    .filter((variants) => variants.some((one) => one.shape !== undefined));
  if (own.length + unions.length === 0) return undefined;
  // A member that only one union declares is described as in the variants that have it.
  const isAlone = own.length === 0 && unions.length === 1;
  const united = unions.map((variants) =>
    unite(
      variants.flatMap(({ name, shape: one }) =>
        one === undefined && isAlone ? [] : { name, shape: one ?? ANY },
      ),
    ),
  );
  return allOfShapes([...own.map(read), ...united]);
}

function unite(variants: readonly Variant[]): Shape {
  const [first = ANY, ...others] = variants.map(({ shape }) => shape);
  if (others.every((shape) => isSame(first, shape))) return first;
  const constants = variants.flatMap(({ shape }) => {
    const { const: constant } = keywordsOf(shape);
    return constant === undefined ? [] : [constant];
  });
  const isEnum = constants.length === variants.length;
  return isEnum
    ? { ...ANY, parts: [{ enum: [...new Set(constants)] }] }
    : { ...ANY, unions: [variants] };
}

/** Equal text suffices, because a shape's references and unions all begin in its parts. */
function isSame(one: Shape, other: Shape): boolean {
  const [ours, theirs] = [withVariants(one), withVariants(other)].map((all) =>
    all.flatMap(({ parts }) => parts),
  );
  return (
    ours?.length === theirs?.length &&
    (ours ?? []).every((part, at) => textOf(part) === textOf(theirs?.[at] ?? {}))
  );
}

const texts = new WeakMap<JsonObject, string>();

function textOf(part: JsonObject): string {
  const text = texts.get(part) ?? JSON.stringify(part);
  texts.set(part, text);
  return text;
}

/** Whether a value that can have the member always has it. */
export function isRequired(shape: Shape, member: Member): boolean {
  const demands = ({ required, minItems }: JsonObject) =>
    member.kind === "position"
      ? Number(minItems) > Number(member.name.slice(1, -1))
      : member.kind === "property" && listOf(required).includes(member.name);
  return (
    shape.parts.some(demands) ||
    shape.unions
      .map((variants) => holders(variants, member))
      .some((all) => all.length > 0 && all.every((one) => isRequired(one.shape, member)))
  );
}

/** The names of the variants that declare a member: none if it is declared in every case, and undefined if in no case. */
export function variantsWith(shape: Shape, member: Member): string[] | undefined {
  if (shape.parts.some((part) => declaredIn(part).has(idOf(member)))) return [];
  const names: string[] = [];
  for (const variants of shape.unions) {
    const found = holders(variants, member).map(({ name, shape: variant }) => ({
      name,
      inner: variantsWith(variant, member),
    }));
    if (found.length > 0 && found.every(({ inner }) => inner?.length === 0)) return [];
    for (const { name, inner } of found) {
      if (inner === undefined) continue;
      // The only variant that can have members, as in a nullable union, needs no name.
      const within = found.length === 1 && shape.unions.length === 1 ? "" : ` within ${name}`;
      names.push(...(inner.length === 0 ? [name] : inner.map((one) => `${one}${within}`)));
    }
  }
  return names.length === 0 ? undefined : [...new Set(names)];
}

/** The variants that can have a member. The `null` of a nullable object does not make its fields optional. */
function holders(variants: readonly Variant[], member: Member): Variant[] {
  const wanted = member.kind === "items" || member.kind === "position" ? "array" : "object";
  return variants.filter(
    ({ shape }) =>
      shape.parts.every(({ type = wanted }) => [type].flat().includes(wanted)) ||
      [...declaringParts(shape)].some((part) => declaredIn(part).has(idOf(member))),
  );
}
