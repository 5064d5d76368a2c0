import type { UseQueryResult } from "@tanstack/react-query";
import { useState } from "react";

/** The state that `<HeldList>` needs to freeze a list's rows and offer a refresh when there are changes. */
export interface Hold {
  /** The number of rows in the latest result that are not shown yet. */
  readonly newCount: number;
  /** Whether every row of the latest page is new and more pages follow, so that `newCount` is a lower bound. */
  readonly hasMoreNew: boolean;
  /** The ids of rows that are still shown but no longer belong to the list. */
  readonly removedIds: ReadonlySet<string>;
  /** Show the latest result. Selected rows that new rows pushed off the page are kept at the end of the list. */
  readonly refresh: () => void;
  /** Report whether the pointer or the focus is in the list. */
  readonly setInUse: (isInUse: boolean) => void;
}

export interface HeldListOptions<Data, Row> {
  readonly rowsOf: (data: Data) => readonly Row[];
  /** Returns a row's id, which must match its `data-row` attribute. */
  readonly idOf: (row: Row) => string;
  /** Whether more rows follow this page. */
  readonly hasMore: (data: Data) => boolean;
  readonly isSelected?: (id: string) => boolean;
}

type ListQuery<Data> = Pick<
  UseQueryResult<Data, unknown>,
  "data" | "isPlaceholderData" | "isFetchedAfterMount"
>;

/**
 * The rows to show for a live list. While the list is hovered, focused or has a selection, rows keep their positions
 * and only their contents update. A change of filter or page always applies at once, as does the fetch that replaces
 * cached rows. Render the rows inside `<HeldList hold={hold}>`.
 */
export function useHeldList<Data, Row>(
  query: ListQuery<Data>,
  { rowsOf, idOf, hasMore, isSelected = () => false }: HeldListOptions<Data, Row>,
): { readonly rows: readonly Row[]; readonly hold: Hold } {
  const { data } = query;
  const isCurrent = query.isFetchedAfterMount && !query.isPlaceholderData;
  const latest = data === undefined ? [] : rowsOf(data);
  const [isInUse, setInUse] = useState(false);
  const [shown, setShown] = useState({ data, isCurrent, isHeld: false, rows: latest });
  const isHeld =
    isCurrent &&
    shown.isCurrent &&
    shown.rows.length > 0 &&
    (isInUse || shown.rows.some((row) => isSelected(idOf(row))));
  const latestById = new Map(latest.map((row) => [idOf(row), row]));
  const rows = isHeld ? shown.rows.map((row) => latestById.get(idOf(row)) ?? row) : latest;
  if (shown.data !== data || shown.isCurrent !== isCurrent || shown.isHeld !== isHeld) {
    setShown({ data, isCurrent, isHeld, rows });
  }
  const ids = new Set(rows.map(idOf));
  const latestIds = [...latestById.keys()];
  const isCut = data !== undefined && hasMore(data);
  const newCount = latestIds.filter((id) => !ids.has(id)).length;
  const removedIds = findRemoved([...ids], latestIds, isCut);
  const isPushedOff = (id: string): boolean => !latestById.has(id) && !removedIds.has(id);
  const refresh = (): void => {
    const kept = rows.filter((row) => isSelected(idOf(row)) && isPushedOff(idOf(row)));
    setShown({ data, isCurrent, isHeld, rows: [...latest, ...kept] });
  };
  const hasMoreNew = isCut && newCount === latest.length;
  return { rows, hold: { newCount, hasMoreNew, removedIds, refresh, setInUse } };
}

/**
 * The ids of shown rows that certainly left the list. Excludes rows that may only have been pushed to the next page by
 * new rows.
 */
function findRemoved(
  shown: readonly string[],
  latest: readonly string[],
  isCut: boolean,
): ReadonlySet<string> {
  const present = new Set(latest);
  const covered = isCut ? shown.indexOf(latest.at(-1) ?? "") : shown.length;
  // If the last row of the latest page is not shown yet, rows were either pulled up from the next page or pushed off by
  // new rows. In that case, a missing row is certainly removed only if a later shown row is still present.
  const end = covered >= 0 ? covered : shown.findLastIndex((id) => present.has(id)) + 1;
  return new Set(shown.slice(0, end).filter((id) => !present.has(id)));
}
