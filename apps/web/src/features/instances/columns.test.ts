import { describe, expect, it } from "vitest";
import { COLUMNS, type ColumnId, columnsOf, writeColumns } from "./columns.ts";

describe("the instance list's selected columns", () => {
  it.each<ColumnId[]>([[], ["took"], ["machine", "correlation"], COLUMNS.map(({ id }) => id)])(
    "round-trip through the URL: %j",
    (...columns) => {
      const text = writeColumns(columns);
      expect(columnsOf(text)).toEqual(columns);
    },
  );

  it("need no URL parameter when they are the defaults", () => {
    expect(writeColumns(columnsOf(undefined))).toBeUndefined();
  });

  it("are read from the URL in the table's order, ignoring unknown column ids", () => {
    expect(columnsOf("took.nonsense.machine")).toEqual(["machine", "took"]);
  });
});
