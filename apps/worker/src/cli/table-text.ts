const GAP = "  ";
/** The maximum width of a table cell. Longer cells are truncated; `--json` has the full value. */
const CELL_CHARS_MAX = 60;

/**
 * Format an aligned table, or return `none` if there are no rows.
 *
 * @param verbatim - the titles of the columns whose cells are neither truncated nor trimmed
 */
export function tableText(
  heading: readonly string[],
  rows: readonly (readonly string[])[],
  none: string,
  verbatim: readonly string[] = [],
): string {
  if (rows.length === 0) return none;
  const shown = (cell: string, at: number): string =>
    verbatim.includes(heading[at] ?? "") ? cell.replace(/\s/g, " ") : cellText(cell);
  const lines = [heading, ...rows.map((row) => row.map(shown))];
  const widths = heading.map((_title, at) =>
    Math.max(...lines.map((line) => line[at]?.length ?? 0)),
  );
  return lines
    .map((line) =>
      line
        .map((cell, at) => cell.padEnd(widths[at] ?? 0))
        .join(GAP)
        .trimEnd(),
    )
    .join("\n");
}

export function fieldsText(fields: readonly (readonly [string, string])[]): string {
  const width = Math.max(...fields.map(([name]) => name.length));
  return fields.map(([name, value]) => `${name.padEnd(width)}${GAP}${value}`).join("\n");
}

/** A UTC timestamp without milliseconds. */
export function timeText(at: Date | null): string {
  return at === null ? "-" : `${at.toISOString().slice(0, 19)}Z`;
}

/** Some cells contain user input, so replace control characters, which a terminal would interpret. */
function cellText(text: string): string {
  return shortened(text.replace(/[\s\p{Cc}]+/gu, " "));
}

export function shortened(text: string): string {
  return text.length > CELL_CHARS_MAX ? `${text.slice(0, CELL_CHARS_MAX - 1)}…` : text;
}
