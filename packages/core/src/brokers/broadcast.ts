/** A change signal: `notify` resolves every promise returned by `next`. */
export interface Broadcast {
  notify(): void;
  next(): Promise<void>;
}

export function createBroadcast(): Broadcast {
  let wake: () => void = () => undefined;
  let waiting: Promise<void> | undefined;
  return {
    notify() {
      waiting = undefined;
      wake();
    },
    next() {
      waiting ??= new Promise((resolve) => {
        wake = resolve;
      });
      return waiting;
    },
  };
}
