import { engineTimeReads } from "../kernel/engine-time.ts";
import type { JsonObject } from "../kernel/json.ts";
import { observedContexts } from "../kernel/own-copy.ts";
import { watchAmbientReads } from "./ambient-reads.ts";
import { shapeOf } from "./code-shape.ts";

/**
 * Marks data that the search cannot know. An object with this key may have any other field, and a string that contains
 * this text is unknown.
 */
export const UNKNOWN = "sagascope$unknown";

/** Maximum reads of unknown data in one run of user code, which stops a loop that would follow such data forever. */
const READS_MAX = 10_000;

/**
 * A placeholder for an input, an event's data or a call's result. It is JSON, so the engine stores it like any value.
 */
export function unknownValue(): JsonObject {
  return { [UNKNOWN]: true };
}

/** What happened when user code ran on partly unknown arguments. */
export interface Observation {
  /**
   * The code's result, with {@link unknownValue} for the unknown parts that it copied. Undefined if it threw on unknown
   * data.
   */
  readonly result: unknown;
  /**
   * How the code depended on unknown data. `copied`: every unknown value that it read is in its result. `used`: it may
   * have computed with an unknown value, or it read a changing value such as the time.
   */
  readonly unknown: "none" | "copied" | "used";
  /** The top-level context fields that the code read. */
  readonly fields: readonly string[];
  /** The context fields that the code copied with `...context`. */
  readonly spread: readonly string[];
  readonly hasReadEvent: boolean;
  readonly hasReadData: boolean;
  /** Whether the code read the time, a random number, the environment or an actor's snapshot. */
  readonly hasReadChanging: boolean;
  /** Whether the code spawned an actor whose id or logic is unknown. */
  readonly hasSpawnedUnknown: boolean;
}

interface Watch {
  /** The unknown values that the code read, excluding those it only passed through to reach one of their fields. */
  readonly leaves: Set<object>;
  reads: number;
  /** The step's event and its view, if the code also gets it through `params`. Its type is known, unlike its data. */
  forwarded?: { readonly event: unknown; readonly view: unknown };
}

/** The value behind each proxy; undefined for a proxy of an unknown value. */
const originals = new WeakMap<object, object | undefined>();

/**
 * Run a guard, assigner or delay, and record what it reads.
 *
 * @param allowsSpread - whether `{ ...context }` counts as a plain copy instead of a read of every field
 * @throws the code's own error, if it threw without having read unknown data
 */
export function observe(
  code: (args: object, params?: unknown) => unknown,
  args: object,
  params: unknown,
  allowsSpread = false,
): Observation {
  const watch: Watch = { leaves: new Set(), reads: 0 };
  const facts = {
    fields: [] as string[],
    spread: [] as string[],
    hasReadEvent: false,
    hasSpawnedUnknown: false,
  };
  const seen: Record<string, unknown> = { ...args };
  const onField = (key: string) => facts.fields.push(key);
  const onEvent = () => Object.assign(facts, { hasReadEvent: true });
  if (isData(seen.context))
    seen.context = viewOf(seen.context, watch, onField, allowsSpread ? facts.spread : undefined);
  const { event } = seen;
  if (isData(event)) {
    seen.event = viewOf(event, watch, onEvent);
    if (params === event || (isData(params) && Object.values(params).includes(event)))
      watch.forwarded = { event, view: seen.event };
  }
  const { input } = seen;
  if ("input" in seen) Object.defineProperty(seen, "input", { get: () => read(input, watch) });
  const timeReads = engineTimeReads();
  let hasReadAmbient = shapeOf(code).readsOutside;
  const isChanging = () => hasReadAmbient || engineTimeReads() !== timeReads;
  const { spawn } = seen;
  if (typeof spawn === "function") {
    seen.spawn = (logic: unknown, given: unknown) => {
      const options = { ...(settle(given) as Record<string, unknown> | undefined) };
      if (watch.reads > 0 || isChanging()) {
        const names = [settle(logic), options.id, options.systemId];
        facts.hasSpawnedUnknown ||= names.some(isUnknown);
        if (isUnknown(options.id)) options.id = "unknown";
        const { input: own } = options;
        if (own !== undefined)
          options.input = isData(own) ? mapValues(own, toUnknown) : toUnknown(own);
      }
      return spawn(logic, options);
    };
  }
  const onAmbient = () => {
    hasReadAmbient = true;
  };
  try {
    const returned = watchAmbientReads(onAmbient, () => code(seen, read(params, watch)));
    const result = settle(returned, watch.leaves);
    const hasReadChanging = isChanging();
    const isUsed = watch.leaves.size > 0 || hasReadChanging;
    const hasReadData = watch.reads > 0;
    const unknown = isUsed ? "used" : hasReadData ? "copied" : "none";
    return { ...facts, result, unknown, hasReadData, hasReadChanging };
  } catch (error) {
    const hasReadChanging = isChanging();
    const hasReadData = watch.reads > 0;
    if (!hasReadData && !hasReadChanging) throw error;
    return { ...facts, result: undefined, unknown: "used", hasReadData, hasReadChanging };
  }
}

/** Replace a value with an unknown one. Actor references are kept, because the machine sends events to them. */
export function toUnknown(value: unknown, key?: string): unknown {
  const isActor = typeof value === "object" && value !== null && "sessionId" in value;
  return isActor || key === UNKNOWN ? value : unknownValue();
}

/** Map an object's values, keeping its keys. */
export function mapValues<Value>(
  record: Readonly<Record<string, unknown>> | undefined,
  map: (value: unknown, key: string) => Value,
): Record<string, Value> {
  return Object.fromEntries(Object.entries(record ?? {}).map(([key, one]) => [key, map(one, key)]));
}

/**
 * Replace each proxy in a value with its original or with {@link unknownValue}, and remove it from `leaves`. Parts
 * without a proxy keep their identity.
 */
export function settle(value: unknown, leaves?: Set<object>): unknown {
  if (Object(value) !== value) return value;
  if (originals.has(value as object)) {
    leaves?.delete(value as object);
    const original = originals.get(value as object);
    return original === undefined ? unknownValue() : settle(original, leaves);
  }
  if (!isData(value)) return value;
  const entries = Object.entries(value).map(([key, part]) => [key, settle(part, leaves)] as const);
  if (entries.every(([key, part]) => Object.is(part, value[key]))) return value;
  return Array.isArray(value) ? entries.map(([, part]) => part) : Object.fromEntries(entries);
}

/** Whether a value is a plain object or array, as opposed to an actor reference or a class instance. */
export function isData(value: unknown): value is Record<string, unknown> {
  if (typeof value !== "object" || value === null) return false;
  return Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
}

/**
 * Whether a value is unknown. An error with an unknown message is unknown as a whole, because the search also made up
 * its name and code.
 */
export function isUnknown(value: unknown): boolean {
  if (typeof value === "string") return value.includes(UNKNOWN);
  if (typeof value !== "object" || value === null) return false;
  return UNKNOWN in value || ("message" in value && value.message === UNKNOWN);
}

function read(value: unknown, watch: Watch): unknown {
  if (watch.forwarded !== undefined && value === watch.forwarded.event) return watch.forwarded.view;
  if (isUnknown(value)) return anything(watch);
  return isData(value) ? viewOf(value, watch) : value;
}

function viewOf(
  data: Record<string, unknown>,
  watch: Watch,
  onRead?: (key: string) => unknown,
  spread?: string[],
): object {
  // Copy frozen data, because a proxy of a frozen target must return that target's own values.
  const copy = () => (Array.isArray(data) ? [...data] : { ...data });
  const target: object = Object.isFrozen(data) ? copy() : data;
  const spreading = new Set<string>();
  const isHidden = (key: string) => UNKNOWN in target && !(key in target);
  const view = new Proxy(target, {
    get(_target, key) {
      const value: unknown = Reflect.get(target, key);
      if (typeof key === "symbol" || spreading.delete(key)) return value;
      onRead?.(key);
      return isHidden(key) ? anything(watch) : read(value, watch);
    },
    has(_target, key) {
      if (typeof key === "string") onRead?.(key);
      if (typeof key === "string" && isHidden(key)) anything(watch);
      return key in target;
    },
    ownKeys() {
      if (spread === undefined && UNKNOWN in target) anything(watch);
      spread?.push(...Object.keys(target));
      for (const key of spread ?? []) spreading.add(key);
      return Reflect.ownKeys(target);
    },
  });
  originals.set(view, target);
  observedContexts.add(view);
  return view;
}

/** A proxy that permits every operation, so that the code runs to its end and shows which fields it writes. */
function anything(watch: Watch): object {
  watch.reads += 1;
  if (watch.reads > READS_MAX) throw new RangeError("endless loop over unknown data");
  const part = (): object => {
    watch.leaves.delete(self);
    return anything(watch);
  };
  const convert = (hint: string) => {
    // Record another unknown read, so that the conversion counts as a computation even if the value is also copied.
    anything(watch);
    return hint === "string" ? UNKNOWN : 1;
  };
  const self: object = new Proxy(() => undefined, {
    get(_target, key) {
      if (key === UNKNOWN) return true;
      if (key === Symbol.toPrimitive) return convert;
      if (key === Symbol.iterator) return () => [anything(watch)].values();
      return typeof key === "symbol" ? undefined : key === "toJSON" ? unknownValue : part();
    },
    apply: part,
    has: () => true,
    ownKeys: () => [UNKNOWN],
    getOwnPropertyDescriptor: () => ({ value: true, enumerable: true, configurable: true }),
  });
  originals.set(self, undefined);
  watch.leaves.add(self);
  return self;
}
