import { readMember, restored, type StoredClass } from "./class-facts.ts";
import { isError, isNativePrototype, isPlainPrototype } from "./realm.ts";

/**
 * Called when code uses a part of a value that was not restored. If the reporter returns instead of throwing, the code
 * continues without that part.
 *
 * - `class`: the code used a method of an unknown class, or tested for that class.
 * - `field`: the code read a field that was left out.
 * - `suspected`: a library may have tested for an unknown class.
 */
export type LossReporter = (loss: "class" | "field" | "suspected", message: string) => void;

/** The dependencies of {@link restoreClass}. */
export interface ClassRestoring {
  readonly classes: KnownClasses;
  readonly report: LossReporter;
}

export type AnyClass = abstract new (...args: never[]) => unknown;

const BUILT_IN = [
  AggregateError,
  ...(typeof DOMException === "undefined" ? [] : [DOMException]), // not every edge runtime has it
  RangeError,
  ReferenceError,
  SyntaxError,
  TypeError,
  URIError,
];
const INSPECT = Symbol.for("nodejs.util.inspect.custom");
/** Properties that loggers, serializers and `await` read on any object. Reading them is never reported as a loss. */
const PROBED = new Set(["constructor", "toJSON", "then", "inspect", "cause", "errors"]);
/** Matches constants, such as the 25 codes of `DOMException`. */
const CONSTANT = /^[A-Z_]+$/;
/** The maximum number of member names recorded for a class instance, to limit the size of snapshots. */
const MEMBERS_MAX = 40;

/** Restored objects whose class this process has not seen. */
const unresolved = new WeakMap<object, ClassRestoring & { readonly isError: boolean }>();
let isErrorHookInstalled = false;

/**
 * The classes that this process can restore for one machine's values: the classes passed to the constructor, and the
 * class of every value that the process has stored since it started.
 */
export class KnownClasses {
  /** The class names that the machine's source tests with `instanceof`. */
  readonly tested = new Set<string>();
  /** Prototypes by their joined class and ancestor names. The value is null if two classes have the same names. */
  readonly #prototypes = new Map<string, object | null>();
  readonly #listed: ReadonlySet<object>;

  constructor(listed: readonly AnyClass[] = []) {
    this.#listed = new Set(listed.map(({ prototype }) => prototype));
    for (const { prototype } of [...BUILT_IN, ...listed]) this.learn(prototype);
  }

  /**
   * Register a prototype, so that stored values of its class can be restored.
   *
   * @returns the names under which {@link find} returns the prototype
   */
  learn(prototype: object): readonly string[] {
    const names = ancestryOf(prototype).map(nameOf);
    const known = this.#prototypes.get(names.join());
    // Another realm's TypeError does not count as a second class with that name.
    if (known && isNativePrototype(prototype, nameOf(known))) return names;
    this.#prototypes.set(
      names.join(),
      known === undefined || known === prototype ? prototype : null,
    );
    return names;
  }

  /**
   * The prototype registered under these class names. Null if the names are ambiguous, undefined if they are unknown.
   */
  find(names: readonly string[]): object | null | undefined {
    return this.#prototypes.get(names.join());
  }

  /** See {@link describeClass}. */
  describe(value: object, data: object, isSummary: boolean): StoredClass | undefined {
    return describeClass(value, data, this, isSummary);
  }

  /** See {@link restoreClass}. */
  restore(value: object, stored: StoredClass, report: LossReporter): void {
    restoreClass(value, stored, { classes: this, report });
  }

  isListed(prototype: object): boolean {
    return this.#listed.has(prototype);
  }
}

/**
 * Describe the class of an object of which only `data` is stored.
 *
 * @returns undefined if JSON loses no information about it
 */
function describeClass(
  value: object,
  data: object,
  classes: KnownClasses,
  isSummary: boolean,
): StoredClass | undefined {
  const prototype: object | null = Object.getPrototypeOf(value);
  const ancestry = ancestryOf(prototype);
  const missing = (keys: readonly string[]) =>
    [...new Set(keys)]
      .filter((key) => !PROBED.has(key) && !CONSTANT.test(key) && !Object.hasOwn(data, key))
      .filter((key) => readMember(value, key) !== undefined)
      .slice(0, MEMBERS_MAX);
  const members = ancestry.flatMap((one) => Object.getOwnPropertyNames(one));
  const inherited = missing(members);
  const omitted = missing(Object.keys(value));
  if (ancestry.length === 0 && omitted.length === 0) return undefined;
  return {
    names: ancestry.length === 0 ? [] : classes.learn(prototype as object),
    ...(inherited.length === 0 ? {} : { inherited }),
    ...(omitted.length === 0 ? {} : { omitted }),
    ...(isSummary || hasPrivateState(value, ancestry) ? { isSummary: true } : {}),
  };
}

/** Restore the class of a revived object. Parts that cannot be restored are reported lazily, when they are used. */
function restoreClass(value: object, stored: StoredClass, restoring: ClassRestoring): void {
  const { names, inherited = [], omitted = [], isSummary } = stored;
  const prototype = restoring.classes.find(names);
  const isErrorValue = value instanceof Error;
  const label = names[0] || (isErrorValue ? "Error" : "object");
  const omit = (key: string): void =>
    defineMissing(value, key, () =>
      restoring.report(
        "field",
        `'${key}' of a stored ${label} was not kept; copy the data that the machine needs into plain fields before returning, throwing or sending it`,
      ),
    );
  restored.set(value, stored);
  for (const key of omitted) omit(key);
  if (names.length === 0) return;
  if (prototype && !isSummary) {
    adopt(value, prototype);
    for (const key of inherited) if (readMember(value, key) === undefined) omit(key);
    return;
  }
  Object.setPrototypeOf(value, standIn(value, stored, restoring));
  if (prototype) return;
  unresolved.set(value, { ...restoring, isError: isErrorValue });
  installErrorHook();
}

/**
 * Give a restored object its class's prototype. The class's serializers are hidden, because they may need private state
 * that the restored object lacks, and would then throw when the object is logged.
 */
function adopt(value: object, prototype: object): void {
  for (const key of [INSPECT, "toJSON"]) {
    if (key in prototype && !Object.hasOwn(value, key)) defineHidden(value, key, undefined);
  }
  Reflect.setPrototypeOf(value, prototype);
}

function hasPrivateState(value: object, ancestry: readonly object[]): boolean {
  if (ancestry.length === 0 || isError(value)) return false;
  const isPrivate = ({ constructor: made }: object) => /this\.#|\[native code]/.test(String(made));
  return Object.getOwnPropertySymbols(value).length > 0 || ancestry.some(isPrivate);
}

/** Create a substitute prototype for an object whose class is unknown, or whose methods cannot be used. */
function standIn(value: object, stored: StoredClass, { classes, report }: ClassRestoring): object {
  const { names, inherited = [], isSummary } = stored;
  const known = classes.find(names);
  const isErrorValue = value instanceof Error;
  const base = Object.create(Object.getPrototypeOf(value));
  const advice = adviceFor(stored, known);
  const memberAdvice = isSummary ? "read it inside the promise and return plain data" : advice;
  const named = Object.defineProperty(() => {}, "name", { value: names[0] });
  defineHidden(base, "constructor", known?.constructor ?? named);
  for (const key of inherited) {
    if (isErrorValue && key === "toString") continue;
    const message = `'${key}' of a stored ${names[0]} was not restored; ${memberAdvice}`;
    defineMissing(base, key, () => report(isSummary ? "field" : "class", message));
  }
  if (isErrorValue) return base;
  defineHidden(base, INSPECT, () => ({ ...value }));
  // `instanceof` triggers the `getPrototypeOf` trap, but the trap cannot see which class is being tested. `for...in`
  // triggers it too, after `ownKeys`. So do many libraries, which test for built-in classes such as `Date`.
  let isEnumerating = false;
  function getPrototypeOf(): object {
    if (known) return known;
    if (isEnumerating) isEnumerating = false;
    else {
      const tested = names.find((name) => classes.tested.has(name));
      const message = `instanceof cannot be decided for a stored ${tested ?? names[0]}, whose class this worker does not know; ${advice}`;
      report(
        tested !== undefined || isCalledByProject(getPrototypeOf) ? "class" : "suspected",
        message,
      );
    }
    return Object.prototype;
  }
  const ownKeys = (target: object): (string | symbol)[] => {
    isEnumerating = true;
    return Reflect.ownKeys(target);
  };
  return new Proxy(base, { getPrototypeOf, ownKeys });
}

/** Whether an operator in the project's own code triggered a trap, rather than a package or a built-in function. */
function isCalledByProject(trap: () => unknown): boolean {
  const trace: { stack?: string } = {};
  Error.captureStackTrace(trace, trap);
  // V8 omits the frame of `Symbol.hasInstance` in optimized code. A built-in function has no line number.
  const [, caller = ""] = String(trace.stack)
    .split("\n")
    .filter((line) => !line.includes("Symbol.hasInstance"));
  return /:\d+\)?$/.test(caller) && !/node_modules|[ (]node:/.test(caller);
}

/**
 * Make `instanceof` work on restored errors whose class is unknown, by overriding `Error[Symbol.hasInstance]`, which
 * every error class inherits. The override is needed because only the right-hand class of `instanceof` can distinguish
 * `instanceof Error`, which is already correct, from `instanceof CardDeclined`. Other values get the default behaviour.
 */
function installErrorHook(): void {
  if (isErrorHookInstalled) return;
  isErrorHookInstalled = true;
  const byDefault = Error[Symbol.hasInstance];
  function hasInstance(this: AnyClass, value: unknown): boolean {
    const restoring = unresolved.get(value as object);
    return restoring === undefined
      ? byDefault.call(this, value)
      : restoring.isError && isInstanceByName(value as object, this.prototype, restoring);
  }
  defineHidden(Error, Symbol.hasInstance, hasInstance);
}

function isInstanceByName(value: object, prototype: object, restoring: ClassRestoring): boolean {
  const stored = restored.get(value) as StoredClass;
  const tested = ancestryOf(prototype).map(nameOf);
  const own = stored.names.slice(stored.names.length - tested.length);
  if (own.join() !== tested.join()) return false;
  if (tested.length < stored.names.length) return true;
  restoring.classes.learn(prototype);
  if (restoring.classes.find(tested) === null) {
    const message = `instanceof ${tested[0]} cannot be decided for a stored error; ${adviceFor(stored, null)}`;
    restoring.report("class", message);
  } else {
    unresolved.delete(value);
    adopt(value, prototype);
  }
  return true;
}

function adviceFor({ names: [name] }: StoredClass, known: object | null | undefined): string {
  return known === null
    ? `two classes are named '${name}', so rename one or test a field instead`
    : `list the class in fromXState(machine, { classes: [${name}] }), or use a plain field instead`;
}

function ancestryOf(prototype: object | null): readonly object[] {
  if (
    prototype === null ||
    isPlainPrototype(prototype) ||
    prototype === Error.prototype ||
    isNativePrototype(prototype, "Error")
  )
    return [];
  return [prototype, ...ancestryOf(Object.getPrototypeOf(prototype))];
}

function nameOf(prototype: object): string {
  return String((prototype.constructor as { readonly name?: unknown } | undefined)?.name ?? "");
}

/**
 * Define a getter that calls `onRead` when code reads a member that was not restored. The getter is not enumerable, so
 * copying or serializing the object does not trigger it.
 */
function defineMissing(target: object, key: string, onRead: () => void): void {
  if (Object.hasOwn(target, key)) return;
  Reflect.defineProperty(target, key, {
    configurable: true,
    get: onRead,
    set(this: object, value: unknown) {
      Reflect.defineProperty(this, key, {
        value,
        writable: true,
        configurable: true,
        enumerable: true,
      });
    },
  });
}

function defineHidden(target: object, key: PropertyKey, value: unknown): void {
  Reflect.defineProperty(target, key, { value, writable: true, configurable: true });
}
