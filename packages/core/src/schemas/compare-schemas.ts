import type { JsonValue } from "../kernel/json.ts";
import { pairUp } from "../kernel/pair-up.ts";
import { change, compareKeywords, type SchemaChange } from "./compare-keywords.ts";
import type { Comparison } from "./find-difference.ts";
import { partOf } from "./resolve-schema.ts";
import { type SchemaParts, schemaPartsOf } from "./schema-parts.ts";

const DEPTH_MAX = 24;
const PLACES_MAX = 20_000;

type Both<Value> = readonly [before: Value, after: Value];

/** Bounds the traversal: schemas may be recursive, or crafted to expand exponentially when references are followed. */
interface Walk {
  readonly comparison: Comparison;
  readonly depth: number;
  /** Numbers for the objects seen, from which the keys in `pairs` are built. */
  readonly ids: Map<unknown, number>;
  readonly pairs: Set<string>;
}

/**
 * List every difference between two schemas, with its path; what cannot be classified has the effect `unknown`. Pure,
 * and the cost is bounded even for malicious schemas.
 */
export function compareSchemas(
  comparison: Comparison,
  before: JsonValue = true,
  after: JsonValue = true,
): SchemaChange[] {
  const walk = { comparison, depth: 0, ids: new Map(), pairs: new Set<string>() };
  return [...compare([[before], [after]], "", walk)];
}

function* compare(
  [before, after]: Both<readonly JsonValue[]>,
  path: string,
  outer: Walk,
): Generator<SchemaChange> {
  const { comparison, depth, pairs } = outer;
  if (pairs.size > PLACES_MAX || comparison.findDifference(before, after) === undefined) return;
  const one = schemaPartsOf(comparison.before, before);
  const other = schemaPartsOf(comparison.after, after);
  if (!isNewPair([one, other], outer)) return;
  if (depth === DEPTH_MAX || pairs.size > PLACES_MAX) {
    yield change(path, "unknown", "has a different shape that is too large to compare", null, null);
    return;
  }
  const walk = { ...outer, depth: depth + 1 };
  const anyOf = optionsOf([one, other], "anyOf");
  yield* compareKeywords(comparison, [one, other], path, anyOf ? ["anyOf"] : []);
  if (anyOf) yield* compareOptions(anyOf, "anyOf", path, walk);
  // A changed `oneOf` is also reported as `unknown` above, because a wider option rejects values that now match twice.
  const oneOf = optionsOf([one, other], "oneOf");
  if (oneOf) yield* compareOptions(oneOf, "oneOf", path, walk);
  yield* compareFields([one, other], path, walk);
  yield* compareAdditional([one, other], path, walk);
  yield* compareItems([one.items, other.items], path, walk);
}

/** Each pair of schemas is compared only once, where it is first encountered. */
function isNewPair(both: Both<SchemaParts>, { ids, pairs }: Walk): boolean {
  const idOf = (source: unknown) => ids.get(source) ?? ids.set(source, ids.size).size - 1;
  const key = both.map(({ sources }) => sources.map(idOf).join()).join(" ");
  return !pairs.has(key) && pairs.add(key).size > 0;
}

function optionsOf(both: Both<SchemaParts>, word: string): Both<readonly JsonValue[]> | undefined {
  const [before, after] = both.map(({ keywords }) => keywords.get(word)?.at(-1));
  return Array.isArray(before) && Array.isArray(after) ? [before, after] : undefined;
}

function* compareOptions(
  [before, after]: Both<readonly JsonValue[]>,
  word: "anyOf" | "oneOf",
  path: string,
  walk: Walk,
): Generator<SchemaChange> {
  const { pairs, removed, added } = pairUp(before, after, [
    (was, is) => walk.comparison.findDifference(was, is) === undefined,
    (was, is) => partOf(was).$ref !== undefined && partOf(was).$ref === partOf(is).$ref,
  ]);
  for (const [was, is] of pairs) yield* compare([[was], [is]], path, walk);
  if (removed.length === 1 && added.length === 1) yield* compare([removed, added], path, walk);
  else if (removed.length > 0 && added.length > 0)
    yield change(path, "unknown", `has different options in '${word}'`, removed, added);
  else if (removed.length > 0)
    yield change(path, "narrower", `has fewer options in '${word}'`, removed, undefined);
  else if (added.length > 0)
    yield change(path, "wider", `has more options in '${word}'`, undefined, added);
}

function* compareFields(
  [one, other]: Both<SchemaParts>,
  path: string,
  walk: Walk,
): Generator<SchemaChange> {
  const names = [one.properties, other.properties, one.required, other.required].flatMap((each) => [
    ...each.keys(),
  ]);
  for (const name of new Set(names)) {
    const at = fieldPath(path, name);
    const [was, is] = [one.properties.get(name), other.properties.get(name)];
    const [wasNeeded, isNeeded] = [one.required.has(name), other.required.has(name)];
    if (is && !was) yield fieldAdded(at, isNeeded, shown(is), isClosed(one));
    if (was && !is) yield fieldRemoved(at, wasNeeded, shown(was), isClosed(other));
    if (was && is) yield* compare([was, is], at, walk);
    const isReported = isNeeded ? is && !was : was && !is;
    if (wasNeeded !== isNeeded && !isReported) {
      const what = isNeeded ? "is now required" : "is no longer required";
      yield change(at, isNeeded ? "narrower" : "wider", what, undefined, undefined);
    }
  }
}

function* compareAdditional(
  [one, other]: Both<SchemaParts>,
  path: string,
  walk: Walk,
): Generator<SchemaChange> {
  if (isClosed(one) !== isClosed(other)) {
    const closes = isClosed(other);
    const what = `${closes ? "no longer" : "now"} allows additional properties`;
    const [was, is] = [one.additional.at(-1), other.additional.at(-1)];
    yield change(path, closes ? "narrower" : "wider", what, was, is);
    return;
  }
  yield* compare([one.additional, other.additional], fieldPath(path, "*"), walk);
  const [was, is] = [one.alsoAdditional.toSorted(), other.alsoAdditional.toSorted()];
  if (walk.comparison.findDifference(was, is) !== undefined)
    yield change(path, "unknown", "applies 'additionalProperties' to different fields", was, is);
}

function* compareItems(
  [before, after]: Both<readonly JsonValue[]>,
  path: string,
  walk: Walk,
): Generator<SchemaChange> {
  if (before.length > 0 && after.length > 0) yield* compare([before, after], `${path}[]`, walk);
  else if (before.length > 0)
    yield change(path, "wider", "no longer has an item schema", shown(before), undefined);
  else if (after.length > 0)
    yield change(path, "narrower", "now has an item schema", undefined, shown(after));
}

function fieldAdded(
  path: string,
  isNeeded: boolean,
  is: JsonValue,
  wasClosed: boolean,
): SchemaChange {
  if (!isNeeded) return change(path, "added", "was added", undefined, is);
  return change(path, wasClosed ? "both" : "narrower", "was added and is required", undefined, is);
}

function fieldRemoved(
  path: string,
  wasNeeded: boolean,
  was: JsonValue,
  isNowClosed: boolean,
): SchemaChange {
  if (isNowClosed)
    return change(path, "both", "was removed and is no longer allowed", was, undefined);
  const what = wasNeeded ? "was removed; it was required" : "was removed";
  return change(path, wasNeeded ? "wider" : "removed", what, was, undefined);
}

function fieldPath(path: string, name: string): string {
  return path === "" ? name : `${path}.${name}`;
}

function isClosed({ additional }: SchemaParts): boolean {
  return additional.includes(false);
}

/** Schemas that apply together, as one. */
function shown(schemas: readonly JsonValue[]): JsonValue {
  return schemas.length === 1 ? (schemas[0] ?? null) : { allOf: schemas };
}
