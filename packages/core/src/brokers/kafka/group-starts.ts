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
  /** Override the connection's setting for one group, until it has started. */
  setAtEnd(of: Reading): void;
  noteStarted(of: Reading): void;
  /** Record that a topic does not exist. If it appears later, all its records are new. */
  noteMissing(topic: string): void;
}

/** @param skipsExisting - whether the user asked for new records only */
export function createGroupStarts(skipsExisting: boolean): GroupStarts {
  const atEnd = new Map<string, boolean>();
  const missing = new Set<string>();
  const keyOf = ({ topic, group }: Reading) => `${topic} ${group}`;
  return {
    isAtEnd: (of) => atEnd.get(keyOf(of)) ?? (skipsExisting && !missing.has(of.topic)),
    setAtEnd: (of) => void atEnd.set(keyOf(of), true),
    noteStarted: (of) => void atEnd.set(keyOf(of), false),
    noteMissing(topic) {
      if (skipsExisting) missing.add(topic);
    },
  };
}
