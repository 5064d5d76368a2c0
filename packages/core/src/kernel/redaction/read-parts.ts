const UNREADABLE = "[unreadable]";

export type Property = readonly [key: string, value: unknown];

/** An object's own properties. A getter that throws yields a placeholder. */
export function ownProperties(part: object): Property[] {
  return Object.keys(part).map((key) => [key, read(part, key)]);
}

/** An error's name, message, own properties and cause. The stack is omitted. */
export function errorProperties(error: Error): Property[] {
  const own = Object.keys(error).filter((key) => key !== "name" && key !== "message");
  const cause = error.cause === undefined ? [] : (["cause"] as const);
  return ["name", "message", ...own, ...cause].map((key) => [key, read(error, key)] as const);
}

/** A map's entries, with keys converted to strings. */
export function mapEntries(map: ReadonlyMap<unknown, unknown>): Property[] {
  return Array.from(map, ([key, value]) => [typeof key === "string" ? key : String(key), value]);
}

/** Read a property, or return a placeholder if its getter throws. */
export function read(from: object, key: string): unknown {
  try {
    return (from as Readonly<Record<string, unknown>>)[key];
  } catch {
    return UNREADABLE;
  }
}

/** Call a method without arguments, or return a placeholder if it throws. */
export function resultOf(part: object, method: CallableFunction): unknown {
  try {
    return Reflect.apply(method, part, []);
  } catch {
    return UNREADABLE;
  }
}
