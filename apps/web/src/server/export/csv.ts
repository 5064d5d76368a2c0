import { csvText } from "@sagascope/core/internal";

/** `undefined` is written as an empty cell. */
export type CsvValue = string | number | Date | undefined;

/**
 * One line of a CSV file (RFC 4180). Text that a spreadsheet would run as a formula is prefixed with an apostrophe;
 * numbers are not.
 */
export function csvLine(values: readonly CsvValue[]): string {
  return `${values.map(csvCell).join(",")}\r\n`;
}

function csvCell(value: CsvValue): string {
  if (value === undefined) return "";
  if (typeof value === "number") return String(value);
  if (value instanceof Date) return value.toISOString();
  return csvText(value);
}
