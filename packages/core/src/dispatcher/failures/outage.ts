const WAIT_MS = 500;

/** A short pause after the store was unreachable. No work starts during it, which avoids a tight retry loop. */
export interface Outage {
  begin(): void;
  isOver(): boolean;
}

/** @param onOver - called when a pause ends. A `begin` during a pause extends it. */
export function createOutage(onOver: () => void): Outage {
  let pause: NodeJS.Timeout | undefined;
  return {
    begin() {
      clearTimeout(pause);
      pause = setTimeout(() => {
        pause = undefined;
        onOver();
      }, WAIT_MS).unref();
    },
    isOver: () => pause === undefined,
  };
}
