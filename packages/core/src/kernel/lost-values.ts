// Warns of class instances whose data JSON does not keep. Only a call's result that would lose all of its data is refused.

import { InvalidJsonError } from "./errors.ts";
import { type JsonValue, MAX_JSON_DEPTH } from "./json.ts";
import { isDate, isPlainPrototype, isStream } from "./realm.ts";
import { copySafely } from "./to-json-value.ts";

/** The `code` field of the warning's log line. */
export const VALUE_LOST = "VALUE_LOST";
/** The most warnings that a log remembers. Beyond that, the oldest can be repeated. */
export const LOSSES_MAX = 1_000;
/** Two levels fewer than other JSON, because a saga's context holds a result without checking it again. */
export const RESULT_DEPTH_MAX: number = MAX_JSON_DEPTH - 2;
const MESSAGE =
  "a class instance was stored as JSON without its private fields and getters; use plain data, or give the class a toJSON method";
/** In a class's source: a private field that is not a method, also as TypeScript, Babel, SWC and esbuild compile it, or a built-in's. */
const PRIVATE_STATE =
  /this\.#[\w$]+(?![\w$(])|_classPrivateField(Set|Init)|_class_private_field_init|__privateGet|\[native code]/;

/** The machine, and the step if it is known, whose code produced a value. */
interface Owner {
  readonly machineId?: string;
  readonly step?: string;
}

/** The part of a `Logger` that is needed here. That module depends on this one. */
interface Warnings {
  warn(message: string, fields?: Readonly<Record<string, unknown>>): void;
}

/** @param place - the value that holds the instance, such as `result` */
export type LossLog = (owner: Owner, place: string, className: string) => void;

/** Logs once for each owner, place and class. */
export function createLossLog(logger: Warnings): LossLog {
  const logged = new Set<string>(); // oldest first
  return ({ machineId, step }, place, className) => {
    const key = [machineId, step, place, className].join("\0");
    if (logged.has(key)) return;
    const [oldest = key] = logged.add(key);
    if (logged.size > LOSSES_MAX) logged.delete(oldest);
    const owner = { ...(machineId && { machineId }), ...(step && { step }) };
    logger.warn(MESSAGE, { code: VALUE_LOST, className, place, ...owner });
  };
}

/** For code that has no logger. Not `process.emitWarning`, which edge runtimes lack. */
export const consoleWarnings: Warnings = {
  warn: (message, fields) => console.warn(`sagascope: ${message} ${JSON.stringify(fields)}`),
};

let current: { readonly log: LossLog | undefined; readonly owner: Owner } = {
  log: createLossLog(consoleWarnings),
  owner: {},
};

/** Run synchronous code, and send its warnings to `log` instead of the console. Without a log, they are dropped. */
export function loggingLosses<Result>(
  log: LossLog | undefined,
  owner: Owner,
  run: () => Result,
): Result {
  const outer = current;
  current = { log, owner };
  try {
    return run();
  } finally {
    current = outer;
  }
}

/**
 * `toJsonValue` for a user's value. It warns of each class whose data the copy lacks.
 *
 * @param place the value's name in that warning
 */
export function toStoredJson(
  value: unknown,
  place: string,
  maxDepth: number = MAX_JSON_DEPTH,
): JsonValue {
  return copySafely(value, maxDepth, (instance) => warnIfLossy(instance, place)) ?? null;
}

/**
 * {@link toStoredJson} for a value that steps read with its stored type, in which a `Date` is a string.
 *
 * @throws {InvalidJsonError} also for an invalid `Date`, which JSON would write as `null`
 */
export function toTypedJson(value: unknown, place: string): JsonValue {
  const onInstance = (instance: object): undefined =>
    refuseInvalidDate(instance) ?? warnIfLossy(instance, place);
  return copySafely(value, MAX_JSON_DEPTH, onInstance) ?? null;
}

function refuseInvalidDate(instance: object): undefined {
  if (isDate(instance))
    throw new InvalidJsonError("value", "an invalid Date cannot be written as JSON");
}

/**
 * {@link toTypedJson} for a call's result. Of a fetch `Response`, it keeps `ok` and `status`.
 *
 * @throws {InvalidJsonError} also for a stream, or an instance whose data is all private
 */
export function toStoredResult(result: unknown): JsonValue {
  return copySafely(result, RESULT_DEPTH_MAX, storedPartOf) ?? null;
}

function storedPartOf(instance: object): object | undefined {
  refuseInvalidDate(instance);
  const { [Symbol.toStringTag]: tag } = instance as { [Symbol.toStringTag]?: string };
  if (tag === "Response")
    return { ok: (instance as Response).ok, status: (instance as Response).status };
  if (isStream(instance)) throw new InvalidJsonError("value", "a stream cannot be written as JSON");
  const isAllPrivate =
    (tag !== undefined || hidesData(Object.getPrototypeOf(instance))) &&
    Object.values(instance).every((field) => typeof field === "function");
  if (!isAllPrivate) return warnIfLossy(instance, "result");
  const name = instance.constructor?.name || tag;
  throw new InvalidJsonError("value", `an instance of ${name} has no public fields`);
}

/** Warn if an object has data besides its own properties. Only its class is inspected, so no getter runs. */
export function warnIfLossy(value: object, place: string): undefined {
  const { log, owner } = current;
  const prototype: object | null = Object.getPrototypeOf(value);
  if (log !== undefined && !isDate(value) && hidesData(prototype))
    log(owner, place, String(prototype?.constructor?.name || "anonymous"));
}

const verdicts = new WeakMap<object, boolean>();

function hidesData(prototype: object | null): boolean {
  if (prototype === null) return false;
  const verdict =
    verdicts.get(prototype) ??
    (!isPlainPrototype(prototype) &&
      (declaresHiddenData(prototype) || hidesData(Object.getPrototypeOf(prototype))));
  verdicts.set(prototype, verdict);
  return verdict;
}

function declaresHiddenData(prototype: object): boolean {
  return Object.entries(Object.getOwnPropertyDescriptors(prototype)).some(
    ([key, { get, value }]) =>
      key === "constructor" && typeof value === "function"
        ? PRIVATE_STATE.test(Function.prototype.toString.call(value))
        : get !== undefined,
  );
}
