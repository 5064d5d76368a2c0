/** An undo log, so that a transaction can be rolled back. */
export interface Journal {
  beforeWrite(undo: () => void): void;
}

/** Rows by key. Rows are immutable: an update stores a new row under the same key. */
export interface Table<Row> {
  get(key: string): Row | undefined;
  /** Insert or replace a row. */
  put(key: string, row: Row): void;
  /** @returns whether the row existed */
  remove(key: string): boolean;
  /** All rows in insertion order, unless a rollback has reordered some. Sort if the order matters. */
  rows(): Row[];
  entries(): Iterable<readonly [key: string, row: Row]>;
}

/** A table that records every change in the journal, so that it can be rolled back. */
export function createTable<Row>(journal: Journal): Table<Row> {
  const rows = new Map<string, Row>();
  const restore = (key: string, before: Row | undefined) => () => {
    if (before === undefined) rows.delete(key);
    else rows.set(key, before);
  };
  return {
    get: (key) => rows.get(key),
    put(key, row) {
      journal.beforeWrite(restore(key, rows.get(key)));
      rows.set(key, row);
    },
    remove(key) {
      const before = rows.get(key);
      if (before === undefined) return false;
      journal.beforeWrite(restore(key, before));
      return rows.delete(key);
    },
    rows: () => [...rows.values()],
    entries: () => rows.entries(),
  };
}

/** A composite key. NUL is a safe separator, because envelopes reject control characters. */
export function keyOf(...parts: readonly (string | number)[]): string {
  return parts.join("\0");
}
