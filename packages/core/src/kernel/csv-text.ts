/** Leading characters that make a spreadsheet treat a cell as a formula (OWASP, CSV injection). */
const FORMULA = /^[=+\-@\t\r\n＝＋－＠]/;
const NEEDS_QUOTES = /[",\r\n]/;

/**
 * Encode text as a CSV cell (RFC 4180). Text that a spreadsheet would run as a formula is prefixed with an apostrophe.
 */
export function csvText(text: string): string {
  const defused = FORMULA.test(text) ? `'${text}` : text;
  return NEEDS_QUOTES.test(defused) ? `"${defused.replaceAll('"', '""')}"` : defused;
}
