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

/** Caches the contexts of recently used groups, so that a worker reads each once rather than once per item. */
export function createGroupContexts(read: (groupId: string) => Promise<JsonObject | undefined>) {
  const contexts = new Map<string, Promise<GroupContext>>();
  const load = async (groupId: string): Promise<GroupContext> => {
    try {
      const whole = toJsonValue((await read(groupId)) ?? {}) as JsonObject;
      return { whole, forMasking: withoutLargeParts(whole) as JsonObject };
    } catch (error) {
      contexts.delete(groupId);
      throw error;
    }
  };
  return {
    get(groupId: string): Promise<GroupContext> {
      const context = contexts.get(groupId) ?? load(groupId);
      contexts.delete(groupId);
      contexts.set(groupId, context);
      const [oldest = groupId] = contexts.keys();
      if (contexts.size > GROUPS_MAX) contexts.delete(oldest);
      return context;
    },
    delete: (groupId: string): void => void contexts.delete(groupId),
  };
}

function withoutLargeParts(value: JsonValue): JsonValue {
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value);
  if (entries.length > MASKED_ENTRIES_MAX) return null;
  if (Array.isArray(value)) return value.map(withoutLargeParts);
  return Object.fromEntries(entries.map(([key, part]) => [key, withoutLargeParts(part)]));
}
