import type { PaletteGroup } from "./palette-types.ts";

/**
 * The groups of sibling consoles to list above this console's: those with an exact match, unless this console has one.
 * Otherwise a search for `order-200` would open this console's `order-2001`.
 */
export function leadingGroups(
  own: readonly PaletteGroup[],
  siblings: readonly PaletteGroup[],
): readonly PaletteGroup[] {
  return own.some(({ hasExact }) => hasExact) ? [] : siblings.filter(({ hasExact }) => hasExact);
}
