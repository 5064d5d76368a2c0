/** The list's optional columns. The subject is always shown first. */
export const COLUMNS = [
  { id: "fields", label: "Fields" },
  { id: "machine", label: "Machine" },
  { id: "is", label: "Status" },
  { id: "state", label: "State" },
  { id: "step", label: "Revision", end: true },
  { id: "due", label: "Next timer" },
  { id: "letters", label: "Dead letters" },
  { id: "started", label: "Started", end: true },
  { id: "updated", label: "Last activity", end: true },
  { id: "took", label: "Duration", end: true },
  { id: "correlation", label: "Correlation" },
] as const satisfies readonly {
  readonly id: string;
  readonly label: string;
  readonly end?: boolean;
}[];

/** A column's id, as used in the URL. */
export type ColumnId = (typeof COLUMNS)[number]["id"];

const DEFAULT: readonly ColumnId[] = [
  "fields",
  "machine",
  "is",
  "state",
  "due",
  "letters",
  "started",
  "took",
];

/** Parse the URL parameter into columns, in table order. Returns the defaults if it is absent. */
export function columnsOf(text: string | undefined): readonly ColumnId[] {
  if (text === undefined) return DEFAULT;
  const requested = new Set(text.split("."));
  return COLUMNS.map(({ id }) => id).filter((id) => requested.has(id));
}

/** Columns hidden in narrow windows, unless the user has customized the columns. */
const HIDDEN_WHEN_NARROW: ReadonlySet<ColumnId> = new Set(["fields", "took"]);

export function isHiddenWhenNarrow(id: ColumnId, columns: readonly ColumnId[]): boolean {
  return writeColumns(columns) === undefined && HIDDEN_WHEN_NARROW.has(id);
}

/** Serialize columns as a URL parameter; undefined for the defaults. */
export function writeColumns(columns: readonly ColumnId[]): string | undefined {
  const text = (ids: readonly ColumnId[]) =>
    COLUMNS.flatMap(({ id }) => (ids.includes(id) ? [id] : [])).join(".");
  if (text(columns) === text(DEFAULT)) return undefined;
  return text(columns) || "none";
}
