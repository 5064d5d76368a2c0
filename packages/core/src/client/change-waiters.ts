import { StoreClosedError } from "../kernel/store-closed.ts";
import { sleep } from "../kernel/wait.ts";
import type { ClientStore, ProgressReading, ProgressRequest, Settling } from "./client-store.ts";
import { isOutage } from "./waits.ts";

export const closedWatchError = (): Error =>
  new StoreClosedError("watch an instance", { problem: "the client was closed" });

/** The pause after a read, which bounds the rate of reads however many instances change. */
const READ_GAP_MS = 50;

interface Waiter {
  readonly request: ProgressRequest;
  end(outcome: { readonly reading: ProgressReading } | { readonly error: unknown }): void;
}

/** The watchers of a client that wait for a change. They share one read at a time. */
export interface ChangeWaiters {
  readonly wait: Settling["waitForChange"];
  /** Read these instances, which are named `<machine>/<subject>`, or else all. */
  check(names?: readonly string[]): void;
  isEmpty(): boolean;
  close(): void;
}

/** @param onWaiters - called after a waiter has come or gone */
export function createChangeWaiters(
  store: Pick<ClientStore, "readProgress">,
  onWaiters: () => void,
): ChangeWaiters {
  const waiters = new Map<string, Set<Waiter>>();
  const due = new Set<Waiter>();
  let isReading = false;
  let isClosed = false;

  const named = (names: Iterable<string> = waiters.keys()): Waiter[] =>
    [...names].flatMap((name) => [...(waiters.get(name) ?? [])]);

  /** A waiter gets only the result of a read that began after it came. The next poll repeats a read that met an outage. */
  const readDue = async (): Promise<void> => {
    const batch = [...due];
    due.clear();
    try {
      const readings = await store.readProgress(batch.map(({ request }) => request));
      for (const [at, reading] of readings.entries()) if (reading) batch[at]?.end({ reading });
    } catch (error) {
      if (!isOutage(error)) for (const waiter of batch) waiter.end({ error });
    }
  };

  const check = (chosen: readonly Waiter[]): void => {
    for (const waiter of chosen) due.add(waiter);
    if (isReading || due.size === 0) return;
    isReading = true;
    setImmediate(async () => {
      while (due.size > 0) {
        await readDue();
        await sleep(READ_GAP_MS, { ref: false });
      }
      isReading = false;
    });
  };

  return {
    wait: (request, signal) =>
      new Promise((resolve, reject) => {
        signal.throwIfAborted();
        if (isClosed) throw closedWatchError();
        const name = `${request.key.machineId}/${request.key.subject}`;
        const onAbort = (): void => waiter.end({ error: signal.reason });
        const waiter: Waiter = {
          request,
          end(outcome) {
            signal.removeEventListener("abort", onAbort);
            due.delete(waiter);
            const group = waiters.get(name);
            if (group?.delete(waiter) && group.size === 0) waiters.delete(name);
            onWaiters();
            if ("error" in outcome) reject(outcome.error);
            else resolve(outcome.reading);
          },
        };
        signal.addEventListener("abort", onAbort);
        waiters.set(name, (waiters.get(name) ?? new Set()).add(waiter));
        onWaiters();
        check([waiter]);
      }),
    check: (names) => check(named(names)),
    isEmpty: () => waiters.size === 0,
    close() {
      isClosed = true;
      for (const waiter of named()) waiter.end({ error: closedWatchError() });
    },
  };
}
