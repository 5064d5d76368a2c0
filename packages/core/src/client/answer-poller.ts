import { sleep } from "../kernel/wait.ts";
import type { StoredAnswer } from "../ports/stored-answer.ts";
import type { AnswerRequest, AnswerStore } from "./answer-store.ts";
import type { Settling } from "./client-store.ts";

/** The polling interval starts at the minimum whenever a caller begins to wait, and grows to the maximum. */
const POLL_MIN_MS = 10;
const POLL_MAX_MS = 100;
const POLL_GROWTH = 1.5;

/** The longest delay of a Node timer. */
export const TIMER_MAX_MS = 2 ** 31 - 1;

interface Waiter {
  readonly request: AnswerRequest;
  end(answer?: StoredAnswer): void;
}

/**
 * Waits for answers, with one query at a time for all callers. It polls, because a wait is short, and because notifications
 * need a connection of their own, are sent in batches, and do not pass through a pooler.
 */
export function createAnswerPoller(
  store: Pick<AnswerStore, "readAnswers">,
): Pick<Settling, "waitForAnswer"> & { close(): void } {
  const waiters = new Set<Waiter>();
  let intervalMs = POLL_MIN_MS;
  let isPolling = false;
  let isClosed = false;

  const poll = async (): Promise<void> => {
    isPolling = true;
    while (waiters.size > 0) {
      await sleep(intervalMs, { ref: false });
      intervalMs = Math.min(intervalMs * POLL_GROWTH, POLL_MAX_MS);
      const batch = [...waiters];
      if (batch.length === 0) break;
      // A failed read is repeated and never thrown: the events are stored, and a caller who got an error would send them again.
      const answers = await store.readAnswers(batch.map(({ request }) => request)).catch(() => []);
      for (const [at, answer] of answers.entries()) if (answer) batch[at]?.end(answer);
    }
    isPolling = false;
  };

  return {
    waitForAnswer: (request, waitMs, signal) =>
      new Promise((resolve) => {
        if (isClosed || signal?.aborted) return resolve(undefined);
        const stop = (): void => waiter.end();
        const timer = setTimeout(stop, Math.min(waitMs, TIMER_MAX_MS));
        const waiter: Waiter = {
          request,
          end(answer) {
            clearTimeout(timer);
            signal?.removeEventListener("abort", stop);
            waiters.delete(waiter);
            resolve(answer);
          },
        };
        signal?.addEventListener("abort", stop);
        waiters.add(waiter);
        intervalMs = POLL_MIN_MS;
        if (!isPolling) void poll();
      }),
    close() {
      isClosed = true;
      for (const waiter of waiters) waiter.end();
    },
  };
}
