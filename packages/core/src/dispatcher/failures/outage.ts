const WAIT_MS = 500;

/** A short pause after the store was unreachable. No work starts during it, which avoids a tight retry loop. */
export interface Outage {
  begin(): void;
  isOver(): boolean;
}

/** @param onOver - called just after the pause that each `begin` starts */
export function createOutage(nowMs: () => number, onOver: () => void): Outage {
  let untilMs = 0;
  return {
    begin() {
      untilMs = nowMs() + WAIT_MS;
      setTimeout(onOver, WAIT_MS + 1).unref();
    },
    isOver: () => nowMs() >= untilMs,
  };
}
