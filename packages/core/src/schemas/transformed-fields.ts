/** What zod passes to the `override` option of its conversion, for each part of a schema. */
export interface ConvertedPart {
  readonly path?: readonly (string | number)[];
  readonly zodSchema?: Internals<{
    readonly type?: string;
    readonly checks?: readonly Internals<{ readonly check?: string }>[];
  }>;
}

interface Internals<Definition> {
  readonly _zod?: { readonly def?: Definition };
}

/** The field that one part of a zod schema transforms, such as `data.amount`; undefined if it transforms nothing. */
export function transformedFieldIn({ zodSchema, path = [] }: ConvertedPart): string | undefined {
  const { type, checks = [] } = zodSchema?._zod?.def ?? {};
  if (type !== "pipe" && !checks.some(({ _zod }) => _zod?.def?.check === "overwrite"))
    return undefined;
  const fields = ["data"];
  for (let at = 0; at < path.length; at += 1) {
    if (path[at] !== "properties") continue;
    at += 1;
    fields.push(String(path[at]));
  }
  return fields.join(".");
}
