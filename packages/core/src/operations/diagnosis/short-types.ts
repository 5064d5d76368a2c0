// Shows class names such as `com.example.shop.OrderPlaced` without their package. Stored types and filters keep it.
// The console imports this file, so it must not use Node's modules.

/** At least two names, each followed by a separator, before a class name. `order.placed` has no package. */
const PACKAGE = /^(?:[\w-]+[.:\\]){2,}(?=[A-Z][A-Za-z\d]*[a-z])/;
/** The fields of a diagnosis or comparison that hold event types. */
const TYPE_FIELDS = ["event", "work", "endedBy", "undocumented"];

/** The package that all the types are in, with its last separator, or else "". The rest of each type is still unique. */
function sharedPackageOf(types: readonly string[]): string {
  const [first = "", ...others] = types.map((type) => PACKAGE.exec(type)?.[0] ?? "");
  let shared = first;
  for (const other of others)
    while (!other.startsWith(shared)) shared = shared.replace(/[\w-]+.$/, "");
  return shared;
}

/** The package that the known types share with those in `value`. */
export function packageIn(value: unknown, known: readonly string[] = []): string {
  const types = [...known];
  mapTypes(value, (type) => {
    types.push(type);
    return type;
  });
  return sharedPackageOf(types.filter(Boolean));
}

/** A copy of `value` for display, with the package prefix removed from its event types. */
export function withoutPackage<Value>(value: Value, name: string): Value {
  return name === "" ? value : (mapTypes(value, (type) => type.slice(name.length)) as Value);
}

/** A copy of a cause for display, with `typePackage` removed from its event types. Idempotent. */
export function withShortTypes<Cause extends { readonly typePackage?: string }>(
  cause: Cause,
): Cause {
  const { typePackage } = cause;
  return typePackage ? { ...withoutPackage(cause, typePackage), typePackage: "" } : cause;
}

function mapTypes(value: unknown, map: (type: string) => string, field = ""): unknown {
  if (typeof value === "string") return TYPE_FIELDS.includes(field) ? map(value) : value;
  if (Array.isArray(value)) return value.map((item) => mapTypes(item, map, field));
  if (typeof value !== "object" || value === null || value instanceof Date) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [name, mapTypes(member, map, name)]),
  );
}
