import { estimateBytes } from "../kernel/estimate-bytes.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { toJsonValue } from "../kernel/to-json-value.ts";

const GROUPS_MAX = 200;
const MASKED_ENTRIES_MAX = 100;

/** The instance context that a `forEach` passes to the calls of its items. */
export interface GroupContext {
  /** The whole context, frozen because all items share it. */
  readonly whole: JsonObject;
  /**
   * The context without its large collections. An item's errors are masked using the secrets found in this reduced
   * context and in the item itself.
   */
  readonly forMasking: JsonObject;
}

interface Entry {
  readonly context: Promise<GroupContext>;
  /** Zero until the context has been read. */
  bytes: number;
}

/**
 * Caches the contexts of recently used groups, so that a worker reads each once rather than once per item.
 *
 * @param bytesMax - the memory that they may take together. The most recent one is kept whatever its size.
 */
export function createGroupContexts(
  read: (groupId: string) => Promise<JsonObject | undefined>,
  bytesMax: number,
) {
  const entries = new Map<string, Entry>();
  const evict = (): void => {
    let total = [...entries.values()].reduce((sum, { bytes }) => sum + bytes, 0);
    for (const [groupId, { bytes }] of entries) {
      if (entries.size === 1 || (entries.size <= GROUPS_MAX && total <= bytesMax)) return;
      entries.delete(groupId);
      total -= bytes;
    }
  };
  const load = async (groupId: string): Promise<GroupContext> => {
    try {
      const whole = toJsonValue((await read(groupId)) ?? {}) as JsonObject;
      const entry = entries.get(groupId);
      if (entry !== undefined) entry.bytes = estimateBytes(whole);
      evict();
      return { whole, forMasking: withoutLargeParts(whole) as JsonObject };
    } catch (error) {
      entries.delete(groupId);
      throw error;
    }
  };
  return {
    get(groupId: string): Promise<GroupContext> {
      const entry = entries.get(groupId) ?? { context: load(groupId), bytes: 0 };
      entries.delete(groupId);
      entries.set(groupId, entry);
      return entry.context;
    },
    delete: (groupId: string): void => void entries.delete(groupId),
  };
}

function withoutLargeParts(value: JsonValue): JsonValue {
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value);
  if (entries.length > MASKED_ENTRIES_MAX) return null;
  if (Array.isArray(value)) return value.map(withoutLargeParts);
  return Object.fromEntries(entries.map(([key, part]) => [key, withoutLargeParts(part)]));
}
