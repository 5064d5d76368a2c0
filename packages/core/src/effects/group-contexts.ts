import { estimateBytes } from "../kernel/estimate-bytes.ts";
import type { JsonObject } from "../kernel/json.ts";
import { sharedData } from "../kernel/redaction/known-secrets.ts";
import { toJsonValue } from "../kernel/to-json-value.ts";

const GROUPS_MAX = 200;

/** Returns the instance context that a `forEach` passes to its items, frozen because they all share it. */
type GroupContext = () => JsonObject;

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
      return sharedData(whole);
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
