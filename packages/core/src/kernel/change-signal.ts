/** A wake-up signal with many senders and a single waiting loop. */
export interface ChangeSignal {
  raise(): void;
  /** Resolves at the next `raise()`, or immediately if the signal was raised since the last wait. */
  wait(): Promise<void>;
}

export function createChangeSignal(): ChangeSignal {
  let raised = false;
  let wake: (() => void) | undefined;
  return {
    raise() {
      raised = true;
      wake?.();
    },
    async wait() {
      if (!raised) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
      raised = false;
      wake = undefined;
    },
  };
}
