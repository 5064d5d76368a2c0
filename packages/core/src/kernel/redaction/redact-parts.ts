import { type JsonObject, type JsonValue, setProperty } from "../json.ts";
import { escapePointerName } from "../json-pointer.ts";
import { taggedDigits } from "../json-text.ts";
import { isBytes, isDate, isError, isMap, isSet } from "../realm.ts";
import { isCachedResult } from "../result-texts.ts";
import type { Holder } from "./declared-names.ts";
import { UnredactableError } from "./errors.ts";
import { EMBEDDED_JSON, hasNothingToMask, INDEX } from "./has-nothing-to-mask.ts";
import { isErrorKey } from "./known-secrets.ts";
import { MASK } from "./mask.ts";
import { nameOfItem, namesOfProperty } from "./named-values.ts";
import type { PartRules } from "./part-rules.ts";
import { errorProperties, mapEntries, ownProperties, read, resultOf } from "./read-parts.ts";

/** Maximum traversal depth; real snapshots are far shallower. */
export const DEPTH_MAX = 200;
/**
 * Maximum number of values to visit; a 1 MiB envelope has at most half as many. Stops the exponential blow-up caused by
 * shared references.
 */
export const PARTS_MAX = 1_000_000;

const CIRCULAR = "[circular]";

/** A redacted copy that is safe to display. */
export interface Redacted {
  /** Always JSON, because it will be stored or displayed. Non-JSON values are replaced by a description. */
  readonly value: JsonValue;
  /** JSON Pointers (RFC 6901) to the masked parts of `value`, in document order. Empty if nothing was masked. */
  readonly paths: readonly string[];
}

interface Walk {
  readonly rules: PartRules;
  readonly paths: string[];
  /** Keys from the root to the current part. */
  readonly keys: string[];
  /** Ancestors of the current part, for cycle detection. */
  readonly above: Set<object>;
  readonly isInError?: true;
  readonly ordinaryKeys: Set<string>;
  readonly budget: { partsLeft: number };
}

/**
 * Copy a value to JSON with its secrets masked, and list the masked paths. A cached result without secrets is shared.
 *
 * @throws {UnredactableError} if the value is too deep or too large, or its keys cannot be listed
 */
export function redactParts(value: unknown, rules: PartRules): Redacted {
  const walk: Walk = {
    rules,
    paths: [],
    keys: [],
    above: new Set(),
    ordinaryKeys: new Set(),
    budget: { partsLeft: PARTS_MAX },
  };
  const copy = redactPart(value, walk) ?? null;
  return { value: copy, paths: walk.paths };
}

/** Returns `undefined` for a value with no JSON form, which arrays and objects handle differently. */
function redactPart(part: unknown, walk: Walk): JsonValue | undefined {
  walk.budget.partsLeft -= 1;
  if (walk.budget.partsLeft < 0) throw new UnredactableError(`it has more than ${PARTS_MAX} parts`);
  switch (typeof part) {
    case "string":
      return redactString(part, walk);
    case "bigint":
      return redactString(part.toString(), walk);
    case "number":
      return redactNumber(part, walk);
    case "boolean":
      return part;
    case "object":
      return part === null ? null : redactObject(part, walk);
    default:
      return undefined;
  }
}

function redactString(text: string, walk: Walk): string {
  const { maskQuoted } = walk.rules;
  const plain = redactEmbeddedJson(text, walk) ?? walk.rules.maskText(text, fieldOf(walk));
  const masked = walk.isInError && maskQuoted ? maskQuoted(plain) : plain;
  if (masked !== text) recordMaskedPath(walk);
  return masked;
}

/**
 * A string that contains a JSON document is parsed and redacted by key, which is more reliable than matching patterns.
 */
function redactEmbeddedJson(text: string, walk: Walk): string | undefined {
  if (!EMBEDDED_JSON.test(text)) return undefined;
  let inner: unknown;
  try {
    inner = JSON.parse(text);
  } catch {
    return undefined;
  }
  const inside: Walk = { ...walk, paths: [], keys: [...walk.keys] };
  const holder = {};
  enter(holder, inside);
  const copy = redactPart(inner, inside);
  inside.above.delete(holder);
  return inside.paths.length === 0 ? text : JSON.stringify(copy);
}

/** JSON has no NaN or Infinity, so they become strings. */
function redactNumber(number: number, walk: Walk): JsonValue {
  if (!Number.isFinite(number)) return String(number);
  if (!walk.rules.isSecretNumber(number, fieldOf(walk))) return number;
  recordMaskedPath(walk);
  return MASK;
}

function redactObject(part: object, walk: Walk): JsonValue | undefined {
  if (walk.above.has(part)) return CIRCULAR;
  enter(part, walk);
  try {
    return isCachedResult(part) && isUnchanged(part, walk) ? part : redactContents(part, walk);
  } catch (error) {
    if (error instanceof UnredactableError) throw error;
    throw new UnredactableError("a part of it cannot be read", { cause: error });
  } finally {
    walk.above.delete(part);
  }
}

function isUnchanged(result: JsonObject, walk: Walk): boolean {
  const place = [walk.keys.at(-1), fieldOf(walk)] as const;
  return !walk.isInError && hasNothingToMask(result, place, walk.rules, walk.ordinaryKeys);
}

function redactContents(part: object, walk: Walk): JsonValue | undefined {
  const digits = taggedDigits(part);
  if (digits !== undefined) return redactString(digits, walk) === digits ? { ...part } : MASK;
  if (isDate(part)) return Number.isNaN(part.getTime()) ? null : part.toISOString();
  if (isBytes(part)) {
    recordMaskedPath(walk);
    return `[${part.byteLength} bytes]`;
  }
  if (isError(part)) {
    const rules = { ...walk.rules, maskText: walk.rules.maskMessage };
    return redactProperties(errorProperties(part), { ...walk, rules, isInError: true });
  }
  if (isMap(part)) return redactProperties(mapEntries(part), walk);
  if (isSet(part)) return redactItems([...part], walk);
  const toJson = read(part, "toJSON");
  if (typeof toJson === "function") return redactPart(resultOf(part, toJson), walk);
  return Array.isArray(part)
    ? redactItems(part, walk)
    : redactProperties(ownProperties(part), walk);
}

function redactItems(items: readonly unknown[], walk: Walk): JsonValue {
  return Array.from(items, (item, index) => {
    const name = walk.rules.readsNamedValues && nameOfItem(items, index, walk.keys.at(-1));
    const isSecret = name && walk.rules.isSecretKey(name, item);
    walk.keys.push(String(index));
    const copy = isSecret ? maskPart(item, walk) : redactPart(item, walk);
    walk.keys.pop();
    return copy ?? null;
  });
}

function redactProperties(
  entries: readonly (readonly [string, unknown])[],
  walk: Walk,
): JsonObject {
  const copy: Record<string, JsonValue> = {};
  let nameFor: ((name: string) => string) | undefined;
  const holder: Holder = { key: walk.keys.at(-1), entries };
  for (const [key, part] of entries) {
    let name = walk.rules.maskText(key);
    if (Object.hasOwn(copy, name)) {
      nameFor ??= createKeyDeduplicator(copy);
      name = nameFor(name);
    }
    walk.keys.push(name);
    const value = redactProperty(key, name, part, holder, walk);
    walk.keys.pop();
    if (value !== undefined) setProperty(copy, name, value);
  }
  return copy;
}

function redactProperty(
  key: string,
  name: string,
  part: unknown,
  holder: Holder,
  walk: Walk,
): JsonValue | undefined {
  const { readsNamedValues, isSecretKey } = walk.rules;
  const isNamedSecret =
    readsNamedValues &&
    namesOfProperty(key, holder.entries).some((label) => isSecretKey(label, part));
  if (!isNamedSecret && (part === undefined || typeof part === "function")) return undefined;
  const isSecret = isNamedSecret || isSecretKey(key, part, holder);
  if (name !== key || (isSecret && part !== MASK)) recordMaskedPath(walk);
  if (isSecret) return MASK;
  return redactPart(part, isErrorKey(key) ? { isInError: true, ...walk } : walk);
}

/**
 * Create a function that keeps keys unique, since two keys may be equal once masked. A duplicate gets a numeric suffix,
 * continuing from the last suffix used.
 */
function createKeyDeduplicator(taken: object): (name: string) => string {
  const counts = new Map<string, number>();
  return (name) => {
    let free = name;
    let count = counts.get(name) ?? 1;
    while (Object.hasOwn(taken, free)) {
      count += 1;
      free = `${name}#${count}`;
    }
    counts.set(name, count);
    return free;
  };
}

function enter(part: object, walk: Walk): void {
  if (walk.above.size >= DEPTH_MAX)
    throw new UnredactableError(`it is nested deeper than ${DEPTH_MAX}`);
  walk.above.add(part);
}

function recordMaskedPath(walk: Walk): void {
  const pointer = walk.keys.map((key) => `/${escapePointerName(key)}`);
  walk.paths.push(pointer.join(""));
}

function maskPart(part: unknown, walk: Walk): string {
  if (part !== MASK) recordMaskedPath(walk);
  return MASK;
}

/** The nearest key that is not an array index. */
function fieldOf(walk: Walk): string | undefined {
  return walk.keys.findLast((key) => !INDEX.test(key));
}
