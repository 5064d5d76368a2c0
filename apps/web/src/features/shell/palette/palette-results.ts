import type { PaletteGroup, PaletteItem, PaletteResults } from "../../../ui/palette-types.ts";

export const NO_RESULTS: PaletteResults = { groups: [], found: 0 };

/** The non-empty groups, or only the group selected with Tab. */
export function visibleGroups(
  results: PaletteResults,
  only: string | undefined,
): readonly PaletteGroup[] {
  const groups = results.groups.filter((group) => group.items.length > 0);
  return only === undefined ? groups : groups.filter((group) => group.title === only);
}

/** The group that Tab selects next; undefined after the last, meaning all groups. */
export function nextGroup(results: PaletteResults, only: string | undefined): string | undefined {
  const titles = visibleGroups(results, undefined).map((group) => group.title);
  return only === undefined ? titles[0] : titles[titles.indexOf(only) + 1];
}

/** The item that an arrow key moves to, wrapping around at both ends. */
export function movedItem(
  groups: readonly PaletteGroup[],
  current: string | undefined,
  step: 1 | -1,
): PaletteItem | undefined {
  const items = groups.flatMap((group) => group.items);
  const at = items.findIndex((item) => item.id === current);
  if (at === -1) return step === 1 ? items[0] : items.at(-1);
  return items[(at + step + items.length) % items.length];
}

/** Split text into pieces and mark the first case-insensitive match of the query. */
export function matchedPieces(
  text: string,
  query: string,
): readonly { readonly text: string; readonly hit: boolean }[] {
  const needle = query.trim().toLowerCase();
  const at = needle === "" ? -1 : text.toLowerCase().indexOf(needle);
  if (at === -1) return [{ text, hit: false }];
  const end = at + needle.length;
  return [
    { text: text.slice(0, at), hit: false },
    { text: text.slice(at, end), hit: true },
    { text: text.slice(end), hit: false },
  ].filter((piece) => piece.text !== "");
}
