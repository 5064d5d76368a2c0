/** Lets callers wait for predicates to become true. */
export interface Conditions {
  /** Resolves when `predicate` returns true. It is evaluated immediately and on every `check`. */
  until(predicate: () => boolean): Promise<void>;
  /** Re-evaluate all pending predicates. */
  check(): void;
}

export function createConditions(): Conditions {
  const waiting = new Set<() => void>();
  return {
    until: (predicate) =>
      new Promise((resolve) => {
        const evaluate = () => {
          if (!predicate()) return;
          waiting.delete(evaluate);
          resolve();
        };
        waiting.add(evaluate);
        evaluate();
      }),
    check() {
      for (const evaluate of waiting) evaluate();
    },
  };
}
