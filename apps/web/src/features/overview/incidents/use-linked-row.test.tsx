import { cleanup, renderHook } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import type { Incident } from "../overview.ts";
import { useLinkedRow } from "./use-linked-row.ts";

const row = (id: string): Incident =>
  ({ id, parts: [{ fold: id.endsWith("many") ? {} : undefined }] }) as unknown as Incident;
const listOf = (...ids: string[]) => ({ incidents: ids.map(row), quiet: [row("charge-declined")] });

afterEach(cleanup);

it.each([
  ["charge-ann", ["charge-many", "charge-ann"], "charge-ann", "exact"],
  ["charge-declined", ["charge-many"], "charge-declined", "exact"],
  ["charge-ann", ["ship-many", "charge-503", "charge-many"], "charge-many", "same-step"],
  ["charge-many", ["ship-503", "charge-ann", "charge-bob"], "charge-ann", "same-step"],
  ["charge-ann", ["ship-many"], "charge-ann", "none"],
])("the link to %s among %j opens %s", (linked, ids, id, match) => {
  const { result } = renderHook(() => useLinkedRow(linked, listOf(...ids)));
  expect(result.current).toEqual({ id, match });
});

it("waits for a row that is not listed yet, and does not move on when it ends", () => {
  const { result, rerender } = renderHook((ids) => useLinkedRow("charge-ann", listOf(...ids)), {
    initialProps: ["ship-503"],
  });
  rerender(["charge-bob"]);
  expect(result.current?.match).toBe("none");
  for (const ids of [["charge-ann"], ["charge-bob"]]) {
    rerender(ids);
    expect(result.current).toEqual({ id: "charge-ann", match: "exact" });
  }
});
