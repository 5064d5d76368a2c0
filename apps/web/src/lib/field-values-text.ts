import { formatCount } from "./format-number.ts";

/** The values of a searchable field: `tea, cup, pot and 2 more`. */
export function fieldValuesText(field: {
  readonly values: readonly string[];
  readonly more: number;
}): string {
  return field.values.join(", ") + (field.more > 0 ? ` and ${formatCount(field.more)} more` : "");
}
