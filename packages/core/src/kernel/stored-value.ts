import { SagascopeError } from "./errors.ts";
import { type JsonObject, type JsonValue, MAX_JSON_DEPTH } from "./json.ts";
import { cloneJson, setProperty } from "./to-json-value.ts";

/** Keys and indexes from the root of a value down to one of its parts. */
type ValuePath = readonly (string | number)[];

/** A part that JSON cannot express, and how to get it back: its path, its kind, and for an actor its serial number. */
export type Revival = readonly [
  path: ValuePath,
  kind: "undefined" | "date" | "bigint" | "number" | "bytes" | "error" | "actor",
  serial?: number,
];

/**
 * A value as plain JSON, which the console can show and redact, beside the list of parts that were something else. The list is
 * separate so that no user data can be mistaken for a marker.
 */
export interface StoredValue {
  readonly json: JsonValue;
  readonly revive: readonly Revival[];
}

/** How {@link storeValue} treats what is not plain data. */
export interface StoreOptions {
  /** Starts the path in error messages, for example `machine 'cart'`. */
  readonly owner: string;
  /** Keep only the data of class instances and leave out functions, instead of refusing them. */
  readonly isLenient?: boolean;
  /** The serial number of an actor reference; undefined for any other object. */
  readonly serialOf?: (value: object) => number | undefined;
}

/** Something cannot be stored, so it would not survive a restart. Retrying does not help. */
export class NotDurableError extends SagascopeError {
  readonly code = "NOT_DURABLE";
  readonly fault = "message";
  readonly nonRetryable = true;
}

interface Walk extends StoreOptions {
  readonly path: (string | number)[];
  readonly revive: Revival[];
}

/**
 * Convert a value to JSON without losing anything: dates, bigints, bytes, errors, `undefined`, non-finite numbers and actor
 * references are restored by {@link reviveValue}.
 *
 * @throws {NotDurableError} naming the path of a Map, Set, function, symbol, class instance or cycle
 */
export function storeValue(value: unknown, options: StoreOptions): StoredValue {
  const walk: Walk = { path: [], revive: [], ...options };
  return { json: storePart(value, walk) ?? null, revive: walk.revive };
}

/** A fresh copy of what {@link storeValue} was given. */
export function reviveValue(
  json: JsonValue,
  revive: readonly Revival[] = [],
  actorOf: (serial: number, id: string) => unknown = (_serial, id) => ({ id }),
): unknown {
  const holder: Record<string, unknown> = { root: cloneJson(json) };
  for (const [path, kind, serial = -1] of revive) {
    const keys = ["root", ...path];
    const last = String(keys.pop());
    const parent = keys.reduce<unknown>(ownPart, holder);
    if (typeof parent !== "object" || parent === null) continue; // masked, or edited by an operator
    const stored = ownPart(parent, last) as JsonValue;
    const revived = kind === "actor" ? actorOf(serial, idOf(stored)) : revivePart(kind, stored);
    setProperty(parent as Record<string, JsonValue>, last, revived as JsonValue);
  }
  return holder.root;
}

function ownPart(parent: unknown, key: string | number): unknown {
  const isOwn = typeof parent === "object" && parent !== null && Object.hasOwn(parent, key);
  return isOwn ? (parent as Record<string, unknown>)[key] : undefined;
}

function idOf(stored: JsonValue): string {
  return String(ownPart(stored, "id"));
}

function revivePart(kind: Exclude<Revival[1], "actor">, stored: JsonValue): unknown {
  switch (kind) {
    case "undefined":
      return undefined;
    case "date":
      return new Date(String(stored));
    case "bigint":
      return /^-?\d+$/.test(String(stored)) ? BigInt(String(stored)) : stored;
    case "number":
      return Number(stored);
    case "bytes":
      return Buffer.from(String(stored), "base64");
    case "error":
      return reviveError(stored as JsonObject);
  }
}

function reviveError({ name, message, ...fields }: JsonObject): Error {
  const error = Object.assign(new Error(String(message)), fields);
  return Object.defineProperty(error, "name", { value: name, writable: true, configurable: true });
}

/** `undefined` means that an object leaves the key out and an array holds null. */
function storePart(value: unknown, walk: Walk): JsonValue | undefined {
  switch (typeof value) {
    case "string":
    case "boolean":
      return value;
    case "number":
      return Number.isFinite(value) ? value + 0 : noted(walk, "number", String(value));
    case "bigint":
      return noted(walk, "bigint", value.toString());
    case "undefined":
      return noted(walk, "undefined", undefined);
    case "object":
      return value === null ? null : storeObject(value, walk);
    default:
      return walk.isLenient ? undefined : refuse(walk, `a ${typeof value}`, "data instead");
  }
}

function storeObject(value: object, walk: Walk): JsonValue | undefined {
  if (walk.path.length > MAX_JSON_DEPTH / 2) {
    const start = { ...walk, path: walk.path.slice(0, 4) };
    return refuse(start, "cyclic or nested too deeply", "a flat copy");
  }
  if (Array.isArray(value)) return Array.from(value, (part, at) => within(walk, at, part) ?? null);
  const serial = walk.serialOf?.(value);
  if (serial !== undefined) {
    walk.revive.push([[...walk.path], "actor", serial]);
    return { xstate$$type: 1, id: (value as { readonly id: string }).id };
  }
  const prototype = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) return storeInstance(value, walk);
  return storeFields("_nodes" in value && "machine" in value ? snapshotData(value) : value, walk);
}

/** The data of an XState snapshot, as `onSnapshot` events carry it. */
function snapshotData(snapshot: object): object {
  const { status, value, context, output } = snapshot as Record<string, unknown>;
  return { status, value, context, output };
}

function storeInstance(value: object, walk: Walk): JsonValue | undefined {
  if (value instanceof Date) return noted(walk, "date", value.toJSON() ?? "Invalid Date");
  if (value instanceof Uint8Array)
    return noted(walk, "bytes", Buffer.from(value).toString("base64"));
  if (value instanceof Error) return noted(walk, "error", errorData(value, walk));
  if (value instanceof Map) return refuse(walk, "a Map", "a plain object");
  if (value instanceof Set) return refuse(walk, "a Set", "an array");
  if (value instanceof ArrayBuffer || ArrayBuffer.isView(value)) {
    return refuse(walk, `an instance of ${value.constructor.name}`, "a Buffer or an array");
  }
  if (!walk.isLenient) {
    return refuse(walk, `an instance of ${value.constructor?.name}`, "a plain object");
  }
  const { toJSON } = value as { readonly toJSON?: () => unknown };
  const data = typeof toJSON === "function" ? toJSON.call(value) : withGetters(value);
  return typeof data === "object" && data !== null && !Array.isArray(data)
    ? storeFields(data, walk)
    : storePart(data, walk);
}

/**
 * The own fields of a class instance, and those of its getters that return a primitive. A fetch `Response` has no own fields at all:
 * without its getters, `event.output.ok` would be undefined.
 */
function withGetters(value: object): object {
  const fields: Record<string, JsonValue> = { ...value };
  let prototype = Object.getPrototypeOf(value);
  for (; prototype !== null; prototype = Object.getPrototypeOf(prototype)) {
    for (const [key, { get }] of Object.entries(Object.getOwnPropertyDescriptors(prototype))) {
      if (get === undefined || Object.hasOwn(fields, key)) continue;
      const part = readGetter(value, key);
      if (part !== undefined && Object(part) !== part) setProperty(fields, key, part as JsonValue);
    }
  }
  return fields;
}

/** A getter may throw in the object's present state; the machine may never read it, so that must not fail the call. */
function readGetter(value: object, key: string): unknown {
  try {
    const part: unknown = Reflect.get(value, key);
    if (part instanceof Promise) part.catch(() => undefined); // not stored, and no one else awaits it
    return part;
  } catch {
    return undefined;
  }
}

/** Errors of HTTP clients hold sockets and whole requests: only fields that are plain data are kept. */
function errorData(error: Error, { owner }: Walk): JsonObject {
  const data: Record<string, JsonValue> = { name: error.name, message: error.message };
  for (const [key, field] of Object.entries(error)) {
    if (field === undefined || field instanceof Error) continue;
    try {
      setProperty(data, key, storeValue(field, { owner }).json);
    } catch (refusal) {
      if (!(refusal instanceof NotDurableError)) throw refusal;
    }
  }
  return data;
}

function storeFields(value: object, walk: Walk): JsonObject {
  const fields: Record<string, JsonValue> = {};
  for (const key of Object.keys(value)) {
    const part = within(walk, key, (value as Record<string, unknown>)[key]);
    if (part !== undefined) setProperty(fields, key, part);
  }
  return fields;
}

function within(walk: Walk, key: string | number, part: unknown): JsonValue | undefined {
  walk.path.push(key);
  const json = storePart(part, walk);
  walk.path.pop();
  return json;
}

function noted<Json>(walk: Walk, kind: Revival[1], json: Json): Json {
  walk.revive.push([[...walk.path], kind]);
  return json;
}

function refuse({ owner, path }: Walk, found: string, alternative: string): never {
  const place = path
    .map((key, at) => (typeof key === "number" ? `[${key}]` : at === 0 ? key : `.${key}`))
    .join("");
  throw new NotDurableError(
    `${place || "the value"} of ${owner} is ${found}, which cannot be stored; use ${alternative}`,
  );
}
