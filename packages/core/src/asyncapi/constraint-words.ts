import type { JsonObject, JsonValue } from "../kernel/json.ts";

const VALUES_MAX = 8;

/** JSON Schema keywords that are displayed verbatim. */
const KEYWORDS = [
  "minLength",
  "maxLength",
  "pattern",
  "minItems",
  "maxItems",
  "minProperties",
  "maxProperties",
];

/** The constraints that a JSON Schema puts on one value, in words. */
export function constraintWords(schema: JsonObject): string[] {
  const { enum: values, const: constant, multipleOf, uniqueItems } = schema;
  return [
    Array.isArray(values) && valueWords(values),
    !Array.isArray(values) && constant !== undefined && `always ${JSON.stringify(constant)}`,
    ...boundWords(schema.minimum, schema.exclusiveMinimum, "minimum", "greater than"),
    ...boundWords(schema.maximum, schema.exclusiveMaximum, "maximum", "less than"),
    typeof multipleOf === "number" && `multiple of ${multipleOf}`,
    ...KEYWORDS.map((name) => schema[name] !== undefined && `${name} ${String(schema[name])}`),
    uniqueItems === true && "no duplicates",
  ].filter((words) => words !== false);
}

function valueWords(values: readonly JsonValue[]): string {
  const shown = values.slice(0, VALUES_MAX).map((value) => JSON.stringify(value));
  return `${shown.join(", ")}${values.length > VALUES_MAX ? ", …" : ""}`;
}

/**
 * Describe a minimum or maximum. In JSON Schema draft 4, `exclusive` is a boolean that modifies `bound`; later it is a
 * number. A bound at the safe integer limit is omitted, because Zod adds it to every integer.
 */
function boundWords(
  bound: JsonValue | undefined,
  exclusive: JsonValue | undefined,
  inclusiveWords: string,
  exclusiveWords: string,
): (string | false)[] {
  return [
    typeof bound === "number" &&
      Math.abs(bound) !== Number.MAX_SAFE_INTEGER &&
      `${exclusive === true ? exclusiveWords : inclusiveWords} ${bound}`,
    typeof exclusive === "number" && `${exclusiveWords} ${exclusive}`,
  ];
}
