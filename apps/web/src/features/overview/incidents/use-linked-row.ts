import { useState } from "react";
import type { Situation } from "../overview.ts";

type Rows = Pick<Situation, "incidents" | "quiet">;

/** What a notification's link leads to. */
export interface LinkedRow {
  readonly id: string;
  /** `same-step`: the linked row is gone, and `id` is that of another one at its step. */
  readonly match: "exact" | "same-step" | "none";
}

/** The row is chosen when the list first loads, so that the focus does not move while someone reads. */
export function useLinkedRow(
  id: string | undefined,
  rows: Rows | undefined,
): LinkedRow | undefined {
  const [first, setFirst] = useState<{ readonly of: string; readonly row: LinkedRow }>();
  if (!id || rows === undefined) return undefined;
  if (first?.of === id && !(first.row.match === "none" && isListed(id, rows))) return first.row;
  const row = findRow(id, rows);
  setFirst({ of: id, row });
  return row;
}

/** An outage is announced for its first cause, which is usually folded with others by the time that someone follows the link. */
function findRow(id: string, rows: Rows): LinkedRow {
  if (isListed(id, rows)) return { id, match: "exact" };
  const alike = rows.incidents.filter((one) => placeOf(one.id) === placeOf(id));
  const row = alike.find(({ parts }) => parts.some(({ fold }) => fold)) ?? alike[0];
  return row ? { id: row.id, match: "same-step" } : { id, match: "none" };
}

function isListed(id: string, { incidents, quiet }: Rows): boolean {
  return [...incidents, ...quiet].some((one) => one.id === id);
}

function placeOf(id: string): string | undefined {
  return id.split("-")[0];
}
