/** Lets a benchmark wait until a handler reports that a named message has arrived. */
export interface Arrivals {
  /** Resolves the next time that `arrived` is called with this name. */
  of(name: string): Promise<void>;
  arrived(name: string): void;
}

export function createArrivals(): Arrivals {
  const waiting = new Map<string, () => void>();
  return {
    of: (name) => new Promise((resolve) => waiting.set(name, resolve)),
    arrived(name) {
      waiting.get(name)?.();
      waiting.delete(name);
    },
  };
}

/** A promise that resolves on the n-th call of `count()`. */
export interface Countdown {
  readonly reached: Promise<void>;
  count(): void;
}

export function createCountdown(from: number): Countdown {
  let left = from;
  let settle = () => {};
  const reached = new Promise<void>((resolve) => {
    settle = resolve;
  });
  return {
    reached,
    count() {
      left -= 1;
      if (left === 0) settle();
    },
  };
}
