interface Reading {
  readonly topic: string;
  readonly group: string;
}

/**
 * Remembers which groups may still skip a topic's existing records. A group without offsets is not always new: deleting
 * a topic also deletes its offsets.
 */
export interface GroupStarts {
  /** Whether the group starts at the topic's end if it has no offsets. */
  isAtEnd(of: Reading): boolean;
  noteStarted(of: Reading): void;
  /** Record that a topic does not exist. If it appears later, all its records are new. */
  noteMissing(topic: string): void;
}

/** @param skipsExisting - whether the user asked for new records only */
export function createGroupStarts(skipsExisting: boolean): GroupStarts {
  const started = new Set<string>();
  const missing = new Set<string>();
  const keyOf = ({ topic, group }: Reading) => `${topic} ${group}`;
  return {
    isAtEnd: (of) => skipsExisting && !missing.has(of.topic) && !started.has(keyOf(of)),
    noteStarted: (of) => void started.add(keyOf(of)),
    noteMissing(topic) {
      if (skipsExisting) missing.add(topic);
    },
  };
}
