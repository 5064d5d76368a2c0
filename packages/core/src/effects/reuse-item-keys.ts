import { canonicalJson } from "../kernel/canonical-json.ts";
import type { JsonValue } from "../kernel/json.ts";
import type { ItemRecord, ItemStore } from "../ports/item-groups.ts";
import type { PlannedItem } from "./plan-group.ts";

/**
 * Give the items of a restarted `forEach` the keys that the restart carries over. An earlier step may have loaded the
 * list again, and another item's key would make the service skip this one. So a key follows an equal item to any index.
 * It stays at its index with a changed item, such as one with a new timestamp, only if the list has kept its length and
 * no item has moved.
 *
 * @param records - the calls of the step's items in all runs, oldest first
 */
export async function withReusedKeys(
  store: Pick<ItemStore, "findGroupProgress">,
  items: readonly JsonValue[],
  records: readonly ItemRecord[],
  keys: readonly string[] = [],
): Promise<readonly PlannedItem[]> {
  if (keys.length === 0) return items.map((item, index) => ({ index, item }));
  const texts = items.map((item) => canonicalJson(item));
  const latest = new Map(records.map((record) => [record.idempotencyKey, record]));
  const unplaced = new Set(keys.flatMap((key) => latest.get(key) ?? []).reverse());
  const placed = new Map<number, string>();
  const place = (indexOf: (record: ItemRecord) => number | undefined): void => {
    for (const record of unplaced) {
      const index = indexOf(record);
      if (index === undefined || placed.has(index)) continue;
      placed.set(index, record.idempotencyKey);
      unplaced.delete(record);
    }
  };
  const isInPlace = ({ index, item }: ItemRecord): boolean => texts[index] === canonicalJson(item);

  place((record) => (isInPlace(record) ? record.index : undefined));
  const free = new Map(texts.map((text): [string, number[]] => [text, []]));
  for (const [index, text] of texts.entries()) if (!placed.has(index)) free.get(text)?.push(index);
  place(({ item }) => free.get(canonicalJson(item))?.pop());

  const moved = records.filter((one) => !isInPlace(one) && free.has(canonicalJson(one.item)));
  for (const groupId of new Set([...unplaced].flatMap((record) => record.groupId ?? []))) {
    if (moved.some((record) => record.groupId === groupId)) continue;
    if ((await store.findGroupProgress(groupId))?.total !== items.length) continue;
    place((record) => (record.groupId === groupId ? record.index : undefined));
  }
  return items.map((item, index) => ({ index, item, reusedKey: placed.get(index) }));
}
