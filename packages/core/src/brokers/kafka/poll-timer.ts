import type { Inflow } from "../broker-driver.ts";

/** The wait between two polls, which ends early when there is something to poll for. */
export interface PollTimer {
  /** Wait, unless the source has stopped or `wake` was called since the last wait. */
  wait(ms: number): Promise<void>;
  wake(): void;
  /** Call `wake` when the buffer next has room. */
  wakeOnRoom(): void;
}

export function createPollTimer(
  inflow: Pick<Inflow, "room" | "changed">,
  signal: AbortSignal,
): PollTimer {
  let isWoken = false;
  let isWatchingRoom = false;
  let endWait = (): void => undefined;
  const wake = (): void => {
    isWoken = true;
    endWait();
  };
  const watchRoom = async (): Promise<void> => {
    isWatchingRoom = true;
    do await inflow.changed();
    while (inflow.room() === 0 && !signal.aborted);
    isWatchingRoom = false;
    wake();
  };
  signal.addEventListener("abort", wake);
  return {
    async wait(ms) {
      if (ms > 0 && !isWoken && !signal.aborted) {
        let timer: NodeJS.Timeout | undefined;
        await new Promise<void>((resolve) => {
          endWait = resolve;
          timer = setTimeout(resolve, ms);
        });
        clearTimeout(timer);
      }
      isWoken = false;
    },
    wake,
    wakeOnRoom() {
      if (!isWatchingRoom) void watchRoom();
    },
  };
}
