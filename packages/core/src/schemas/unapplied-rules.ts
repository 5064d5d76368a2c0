/** What zod passes to the `override` option of its conversion, for each part of a schema. */
export interface ConvertedPart {
  readonly path?: readonly (string | number)[];
  readonly zodSchema?: Internals<{
    readonly type?: string;
    readonly coerce?: boolean;
    readonly checks?: readonly Internals<{ readonly check?: string }>[];
  }>;
}

interface Internals<Definition> {
  readonly _zod?: { readonly def?: Definition };
}

/** By zod's name for a schema type or a check. */
const RULES = new Map<string | undefined, string>([
  ["custom", "refinement"],
  ["overwrite", "transform"],
  ["pipe", "transform"],
  ["default", "default"],
  ["prefault", "default"],
  ["catch", "fallback"],
]);

/** A rule of a zod schema that validation against its JSON Schema does not apply. */
export interface UnappliedRule {
  readonly rule: string;
  /** Such as `data.amount`. Absent if the rule may be anywhere. */
  readonly field?: string;
}

/** The unapplied rules of one part of a zod schema. */
export function unappliedRulesIn({
  zodSchema,
  path = [],
}: ConvertedPart): readonly UnappliedRule[] {
  const { type, coerce, checks = [] } = zodSchema?._zod?.def ?? {};
  if (type === undefined)
    return [{ rule: "any refinement or transform, which this version of zod hides" }];
  const rules = [type, ...checks.map(({ _zod }) => _zod?.def?.check)].flatMap(
    (name) => RULES.get(name) ?? [],
  );
  if (coerce) rules.push("coercion");
  const fields = ["data"];
  for (let at = 0; at < path.length; at += 1) {
    if (path[at] !== "properties") continue;
    at += 1;
    fields.push(String(path[at]));
  }
  return rules.map((rule) => ({ rule, field: fields.join(".") }));
}
