import { type CsvValue, csvLine } from "./csv.ts";

export type ExportFormat = "csv" | "json";

/**
 * Stream a paginated list as chunks of a file, with at most one page in memory. A failed read throws, so that an
 * incomplete file cannot be mistaken for a complete one.
 *
 * @param columns - the CSV columns by name; JSON output contains the whole rows instead
 */
export async function* exportPages<Row, Cursor>(
  format: ExportFormat,
  columns: Readonly<Record<string, (row: Row) => CsvValue>>,
  readPage: (
    cursor: Cursor | undefined,
  ) => Promise<{ readonly rows: readonly Row[]; readonly nextCursor?: Cursor }>,
): AsyncGenerator<string> {
  yield format === "csv" ? csvLine(Object.keys(columns)) : "[";
  let cursor: Cursor | undefined;
  let count = 0;
  do {
    const page = await readPage(cursor);
    const lines = page.rows.map((row, at) =>
      format === "csv"
        ? csvLine(Object.values(columns).map((cellOf) => cellOf(row)))
        : `${count + at === 0 ? "" : ","}\n${JSON.stringify(row)}`,
    );
    if (lines.length > 0) yield lines.join("");
    count += lines.length;
    cursor = page.nextCursor;
  } while (cursor);
  if (format === "json") yield "\n]\n";
}
