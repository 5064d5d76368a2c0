import { CommitConflictError } from "../../../ports/errors.ts";

/**
 * Apply `act` to every item; it returns whether the item's row was found.
 *
 * @throws {CommitConflictError} if any row was not found
 */
export function requireAll<Item>(
  what: string,
  items: readonly Item[],
  act: (item: Item) => boolean,
): void {
  const found = items.filter((item) => act(item)).length;
  if (found !== items.length) throw new CommitConflictError(what, items.length, found);
}
