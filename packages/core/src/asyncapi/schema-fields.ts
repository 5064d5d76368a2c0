import type { JsonObject } from "../kernel/json.ts";
import { constraintWords } from "./constraint-words.ts";
import {
  declaringParts,
  findMember,
  ITEMS,
  isRequired,
  KEYS,
  keywordsOf,
  type Member,
  membersOf,
  type ReadShape,
  type Shape,
  type Variant,
  variantsWith,
  withVariants,
} from "./schema-shape.ts";

/** One field of a message's data, in reading order. */
export interface DataField {
  /** The field's path, in the notation used by document changes: `data.lines[].price`. */
  readonly path: string;
  readonly name: string;
  /** The nesting depth; 0 for top-level fields. */
  readonly depth: number;
  readonly type: string;
  readonly isRequired: boolean;
  /** The field's description and constraints as text; may be empty. */
  readonly meaning: string;
}

/** The rows for a schema, and whether further ones were left out. */
export interface FieldTable {
  readonly fields: readonly DataField[];
  readonly isCut: boolean;
}

/** A value at one path. */
interface Place {
  readonly path: string;
  readonly shape: Shape;
  readonly parts: ReadonlySet<JsonObject>;
}

/** A row's value, followed by its items if it is a list, and by theirs. */
interface Levels {
  readonly places: readonly Place[];
  /** Why the last of them is not expanded. */
  readonly stop?: string;
}

type Row = Omit<DataField, "type" | "meaning"> & {
  readonly onlyIn?: readonly string[] | undefined;
};

const FIELDS_MAX = 300;
const DEPTH_MAX = 16;

/**
 * Flatten a schema into a table. Every field has a row, unless the table is cut or the row above it says why not.
 *
 * @param path - the path of the value itself; empty for a whole payload
 * @param omitted - the path of a field that has a table of its own
 */
export function fieldTable(
  read: ReadShape,
  shape: Shape,
  path: string,
  omitted?: string,
): FieldTable {
  function* rowsOf(row: Row, value: Shape, above: readonly Place[]): Generator<DataField> {
    const { onlyIn = [], ...field } = row;
    const isRoot = above.length === 0;
    const { places, stop } = levelsOf(read, isRoot ? path : row.path, value, above);
    const gaps = places.flatMap((one) => withVariants(one.shape)).flatMap((one) => one.gaps);
    const hasRow = !isRoot || gaps.length > 0 || !isPlainObject(value);
    const meaning = [
      onlyIn.length > 0 && `in ${onlyIn.join(" or ")}`,
      !isRoot && descriptionOf(value),
      ...meaningOf(read, value, places.length),
      ...new Set(gaps),
      stop,
    ];
    const type = typeWords(read, value, places.length);
    if (hasRow) yield { ...field, type, meaning: meaning.filter(Boolean).join("; ") };
    const depth = row.depth + Number(hasRow);
    for (const [level, place] of (stop === undefined ? places : places.slice(0, -1)).entries()) {
      for (const member of membersOf(place.shape)) {
        const inner = memberRow(place, member, depth);
        if (member.kind === "items" || member.kind === "keys" || inner.path === omitted) continue;
        const found = findMember(read, place.shape, member);
        if (found) yield* rowsOf(inner, found, [...above, ...places.slice(0, level + 1)]);
      }
    }
  }
  const name = path || "(payload)";
  const fields: DataField[] = [];
  for (const field of rowsOf({ path: name, name, depth: 0, isRequired: true }, shape, []))
    if (fields.push(field) > FIELDS_MAX) break;
  return { fields: fields.slice(0, FIELDS_MAX), isCut: fields.length > FIELDS_MAX };
}

function memberRow({ path, shape }: Place, member: Member, depth: number): Row {
  const { kind, name } = member;
  return {
    path: path === "" || kind === "position" ? `${path}${name}` : `${path}.${name}`,
    name,
    depth,
    isRequired: isRequired(shape, member),
    onlyIn: variantsWith(shape, member),
  };
}

function levelsOf(read: ReadShape, path: string, shape: Shape, above: readonly Place[]): Levels {
  const place = { path, shape, parts: declaringParts(shape) };
  const places = [place];
  if (place.parts.size === 0) return { places };
  const same = above.find(
    ({ parts }) =>
      parts.size === place.parts.size && [...parts].every((one) => place.parts.has(one)),
  );
  if (same) return { places, stop: `${path} has the same fields as ${same.path || "the payload"}` };
  if (above.length >= DEPTH_MAX) return { places, stop: "deeper fields are not shown" };
  const items = findMember(read, shape, ITEMS);
  if (items === undefined) return { places };
  const inner = levelsOf(read, `${path}[]`, items, [...above, place]);
  return { ...inner, places: [place, ...inner.places] };
}

/** Whether the rows of its fields say all about a value. */
function isPlainObject(shape: Shape): boolean {
  return (
    membersOf(shape).every(({ kind }) => kind === "property" || kind === "values") &&
    withVariants(shape)
      .flatMap(({ parts }) => parts)
      .every(
        ({ type = "object", ...rest }) => type === "object" && !("enum" in rest || "const" in rest),
      )
  );
}

/** The items of a list that is no union, within `levels` of nested lists. */
function findItems(read: ReadShape, shape: Shape, levels: number): Shape | undefined {
  return levels > 1 ? findMember(read, { ...shape, unions: [] }, ITEMS) : undefined;
}

function typeWords(read: ReadShape, shape: Shape, levels: number): string {
  const { type, format, enum: values, $ref } = keywordsOf(shape);
  if (Array.isArray(values)) return "enum";
  const members = membersOf({ ...shape, unions: [] });
  const items = findItems(read, shape, levels);
  const itemWords = items && typeWords(read, items, levels - 1);
  const others = [type ?? []].flat().filter((one) => one !== "array" && one !== "object");
  const or = others.map((one) => `${one} or `).join("");
  if (members.some(({ kind }) => kind === "position"))
    return `${or}tuple${itemWords ? `, then ${itemWords}` : ""}`;
  if (itemWords) return `${or}array of ${itemWords}`;
  if (shape.unions.some(isChoice)) return "one of several";
  const kinds = new Set(members.map(({ kind }) => kind));
  if (kinds.has("values") && !kinds.has("property")) return `${or}map`;
  if (type === "string" && typeof format === "string") return format;
  if (type !== undefined) return [type].flat().join(" or ");
  return shape.gaps.length > 0 && $ref !== undefined ? "unknown" : "any";
}

function descriptionOf(shape: Shape): string | undefined {
  const { description, title } = keywordsOf(shape);
  return [description, title].find((words) => typeof words === "string");
}

/** A value's constraints, those of its items and keys, and the options of each union. */
function meaningOf(read: ReadShape, shape: Shape, levels: number): string[] {
  const items = findItems(read, shape, levels);
  const keys = findMember(read, { ...shape, unions: [] }, KEYS);
  const each = (what: string, words: readonly string[]) =>
    words.length === 0 ? [] : [`each ${what}: ${words.join(", ")}`];
  const wordsOf = (option: Shape): string => {
    const type = typeWords(read, option, levels);
    const details = meaningOf(read, option, levels);
    if (details.length === 0) return type;
    return type === "any" ? details.join(", ") : `${type} (${details.join(", ")})`;
  };
  const unions = shape.unions.flatMap((variants) =>
    isChoice(variants)
      ? [...new Set(variants.map((one) => wordsOf(one.shape)))].join(" or ")
      : variants.flatMap((one) =>
          isOpen(one.shape) ? [] : `in ${one.name}: ${wordsOf(one.shape)}`,
        ),
  );
  return [
    ...constraintWords(keywordsOf(shape)),
    ...each("item", items ? meaningOf(read, items, levels - 1) : []),
    ...each("key", keys ? constraintWords(keywordsOf(keys)) : []),
    ...new Set(unions),
  ];
}

/** Whether a union chooses the value's type, instead of adding rules in some cases. */
function isChoice(variants: readonly Variant[]): boolean {
  return variants.every(({ shape }) => !isOpen(shape));
}

/** Whether a shape says nothing about the value itself. */
function isOpen(shape: Shape): boolean {
  const keywords = keywordsOf(shape);
  return (
    (keywords.type ?? keywords.items) === undefined &&
    constraintWords(keywords).length + shape.gaps.length === 0 &&
    shape.unions.flat().every((one) => isOpen(one.shape))
  );
}
