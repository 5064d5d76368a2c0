/** Makes each topic once, at its first use, and again after it turned out to be gone. */
export interface MadeTopics {
  ensure(topic: string): Promise<void>;
  forget(topic: string): void;
}

/** @param make - `isRepair` says that the topic was complete before, so missing shards are no sign of another shard count */
export function createMadeTopics(
  make: (topic: string, isRepair: boolean) => Promise<void>,
): MadeTopics {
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
