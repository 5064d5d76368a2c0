/** Limits how many keys a relay publishes at once, across its rounds. Work starts in the order of the calls. */
export interface PublishSlots {
  run(work: () => Promise<void>): Promise<void>;
  /** Run work with nothing else in flight. */
  runAlone(work: () => Promise<void>): Promise<void>;
  /** Whether some slots are in use, while others have no work. */
  isPartlyIdle(): boolean;
}

/** @param onChange - called when `isPartlyIdle` changes */
export function createPublishSlots(count: number, onChange: () => void): PublishSlots {
  const waiting: { readonly slots: number; readonly start: () => void }[] = [];
  let used = 0;
  let isPartlyIdle = false;

  const startWaiting = (): void => {
    for (let next = waiting[0]; next && used + next.slots <= count; next = waiting[0]) {
      waiting.shift();
      used += next.slots;
      next.start();
    }
    const before = isPartlyIdle;
    isPartlyIdle = used > 0 && used < count && waiting.length === 0;
    if (isPartlyIdle !== before) onChange();
  };
  const runIn = (slots: number, work: () => Promise<void>) =>
    new Promise<void>((resolve, reject) => {
      const release = (): void => {
        used -= slots;
        startWaiting();
      };
      waiting.push({ slots, start: () => void work().then(resolve, reject).then(release) });
      startWaiting();
    });

  return {
    run: (work) => runIn(1, work),
    runAlone: (work) => runIn(count, work),
    isPartlyIdle: () => isPartlyIdle,
  };
}
