/** Creates each topic once, on first use, and again after it is found missing. */
export interface TopicCache {
  ensure(topic: string): Promise<void>;
  forget(topic: string): void;
}

/**
 * @param make - `isRepair` is true if the topic was complete before, so missing shards do not indicate a different
 *   shard count
 */
export function createTopicCache(
  make: (topic: string, isRepair: boolean) => Promise<void>,
): TopicCache {
  const completed = new Set<string>();
  const made = new Map<string, Promise<void>>();
  return {
    ensure(topic) {
      const known = made.get(topic);
      if (known !== undefined) return known;
      const making = make(topic, completed.has(topic));
      made.set(topic, making);
      making.then(
        () => completed.add(topic),
        () => made.delete(topic),
      );
      return making;
    },
    forget: (topic) => void made.delete(topic),
  };
}
