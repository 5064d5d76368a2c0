// Members whose values are made when they are first read. Logs, spreads, clones and comparisons see plain values.

import type { JsonValue } from "./json.ts";

/** Supplies an object's lazy members. It must return the same value for a key each time. */
export interface MemberSource {
  read(key: string): JsonValue | undefined;
}

const SOURCE = Symbol("source of the lazy members");
const INSPECT = Symbol.for("nodejs.util.inspect.custom");
/** Keys come from users' data, so their accessors cannot be kept without a limit. */
const ACCESSORS_MAX = 2_000;

/**
 * Objects share the accessors of a key. V8 allocates accessors in the old generation, so an object's own would keep its
 * values alive until the next full garbage collection.
 */
const accessors = new Map<string, PropertyDescriptor>();

/** An empty object, to which {@link addLazyMember} can add. */
export function lazyObject(source: MemberSource): Record<string, JsonValue> {
  const object = Object.defineProperty({}, SOURCE, { value: source });
  return Object.defineProperty(object, INSPECT, { value: spread });
}

export function addLazyMember(object: object, key: string): void {
  Object.defineProperty(object, key, accessors.get(key) ?? createAccessors(key));
}

function createAccessors(key: string): PropertyDescriptor {
  const descriptor = {
    enumerable: true,
    configurable: true,
    get(this: { readonly [SOURCE]: MemberSource }) {
      return this[SOURCE].read(key);
    },
    set(this: object, value: unknown) {
      Object.defineProperty(this, key, { value, writable: true, enumerable: true });
    },
  };
  if (accessors.size >= ACCESSORS_MAX) accessors.clear();
  accessors.set(key, descriptor);
  return descriptor;
}

/** What `console.log` prints, which would otherwise be `[Getter]`. */
function spread(this: object): object {
  return { ...this };
}
