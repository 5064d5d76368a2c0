import { AGAIN, type Change, EVERYTHING, mergeChanges } from "./change.ts";

/** A change with its sequence number in this process. */
export interface NumberedChange {
  readonly number: number;
  readonly change: Change;
}

export type ChangeListener = (numbered: NumberedChange) => void;

/** Broadcasts one process's changes to its listeners. */
export interface LiveHub {
  /** Distinguishes this process's sequence numbers from an earlier process's. */
  readonly epoch: string;
  /** The sequence number of the latest change. */
  readonly newest: number;
  publish(change: Change): void;
  /** Ask every listener to refetch. This is not a change, so it is not replayed to clients that reconnect. */
  askAgain(): void;
  /** @returns an idempotent function that unsubscribes */
  subscribe(listener: ChangeListener): () => void;
  /** All changes after a sequence number, merged; `EVERYTHING` if they are no longer buffered. */
  since(number: number): Change | undefined;
}

const BUFFER_SIZE = 1_000; // at 200 notifications per second, covers a browser that reconnects within a few seconds

/** Create a hub that is not connected to the database. Feed it with `listenForChanges`. */
export function createLiveHub(epoch: string = crypto.randomUUID().slice(0, 8)): LiveHub {
  const listeners = new Set<ChangeListener>();
  const buffer: NumberedChange[] = [];
  let newest = 0;

  return {
    epoch,
    get newest() {
      return newest;
    },
    publish(change) {
      newest += 1;
      const numbered = { number: newest, change };
      buffer.push(numbered);
      if (buffer.length > BUFFER_SIZE) buffer.shift();
      for (const listener of listeners) listener(numbered);
    },
    askAgain() {
      for (const listener of listeners) listener({ number: newest, change: AGAIN });
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    since(number) {
      if (number === newest) return undefined;
      const oldest = buffer[0]?.number ?? newest + 1;
      if (number > newest || number + 1 < oldest) return EVERYTHING;
      const missed = buffer.filter((each) => each.number > number);
      return missed.map((each) => each.change).reduce(mergeChanges);
    },
  };
}
