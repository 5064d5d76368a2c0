import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { type Comparison, describeDifference } from "../schemas/find-difference.ts";
import { resolved } from "../schemas/resolve-schema.ts";

/**
 * How a change affects producers and consumers: it breaks them, it does not, or that cannot be determined
 * automatically.
 */
export type ChangeClass = "breaking" | "compatible" | "unclear";

/** One difference between two documents. */
export interface DocumentChange {
  readonly class: ChangeClass;
  /** What changed: a message's type, a server's name or a channel's address; empty for the document itself. */
  readonly about: string;
  readonly direction: "receives" | "sends" | undefined;
  /** The changed field within the item named by `about`, such as `data.total`; empty for the whole item. */
  readonly path: string;
  /** A description, such as `is now required`. */
  readonly what: string;
  readonly before: JsonValue | undefined;
  readonly after: JsonValue | undefined;
}

/** The fields of AsyncAPI objects that only document them. */
const PROSE: readonly string[] =
  "name title summary description tags externalDocs examples deprecated contact license termsOfService".split(
    " ",
  );

/** The class and description of a change, for the fields that have a rule. */
export type FieldRules = Readonly<Record<string, readonly [ChangeClass, string]>>;

/**
 * Compare every field of two objects. A difference in a field that neither has a rule nor is {@link PROSE} is unclear,
 * so a field that this code does not know cannot change unnoticed.
 */
export function* compareFields(
  comparison: Comparison,
  about: string,
  [before, after]: readonly [JsonObject, JsonObject],
  rules: FieldRules = {},
): Generator<DocumentChange> {
  const [one, other] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
  for (const key of new Set([...one.keys(), ...other.keys()])) {
    const absent = key === "bindings" ? {} : undefined;
    const [was = absent, is = absent] = [one.get(key), other.get(key)];
    const found = comparison.findDifference(was, is);
    if (found === undefined) continue;
    const rule = Object.hasOwn(rules, key) ? rules[key] : undefined;
    if (rule !== undefined) yield change(rule[0], about, rule[1], was, is);
    else if (key === "bindings") {
      const [old, now] = [resolved(comparison.before, was), resolved(comparison.after, is)];
      yield change("unclear", about, "has different broker bindings", old, now);
    } else if (PROSE.includes(key))
      yield change("compatible", about, `changed its ${key}`, found.before, found.after);
    else yield change("unclear", about, describeDifference(key, found), found.before, found.after);
  }
}

/** A change of a whole item. */
export function change(
  found: ChangeClass,
  about: string,
  what: string,
  before?: JsonValue,
  after?: JsonValue,
): DocumentChange {
  return { class: found, about, direction: undefined, path: "", what, before, after };
}
