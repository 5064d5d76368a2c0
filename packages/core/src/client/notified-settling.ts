import { StoreClosedError } from "../kernel/store-closed.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import type { HandOver } from "../ports/hand-over.ts";
import { createAnswerPoller, TIMER_MAX_MS } from "./answer-poller.ts";
import { createChangeWaiters } from "./change-waiters.ts";
import {
  type ClientStore,
  type InstanceReading,
  isSettled,
  type Settling,
} from "./client-store.ts";
import { followCommits } from "./local-worker.ts";
import { isOutage } from "./waits.ts";

/**
 * The fallback polling interval. Polling is needed because notifications can be lost, and do not pass through a
 * connection pooler in transaction mode.
 */
const POLL_MS = 1_000;

/**
 * Subscribe to instance changes. `onChange` receives the changed instances as `<machine>/<subject>`, or undefined if
 * any instance may have changed.
 */
export type Subscribe = (
  onChange: (names?: readonly string[]) => void,
) => Promise<{ close(): Promise<void> }>;

interface Waiter {
  readonly key: InstanceKey;
  readonly name: string;
  readonly isEnough: ((reading: InstanceReading) => Promise<boolean>) | undefined;
  isOverdue: boolean;
  end(outcome: { readonly reading: InstanceReading } | { readonly error: unknown }): void;
}

/**
 * A {@link Settling} that is woken by notifications. All waiting callers share one subscription and one poll, and one read at a time for each kind of wait.
 * A read that fails because the database is unavailable is retried until the caller's timeout.
 */
export function notifiedSettling(
  store: Pick<ClientStore, "read" | "readProgress" | "readAnswers">,
  subscribe: Subscribe,
  handOver?: HandOver,
): Settling {
  const waiters = new Map<string, Set<Waiter>>();
  const due = new Set<Waiter>();
  let subscription: Promise<{ close(): Promise<void> } | undefined> | undefined;
  let poll: NodeJS.Timeout | undefined;
  let isReading = false;
  let isClosed = false;

  const all = (): Waiter[] => [...waiters.values()].flatMap((group) => [...group]);

  const readDue = async (): Promise<void> => {
    const batch = [...due];
    const last = new Set(batch.filter(({ isOverdue }) => isOverdue));
    due.clear();
    try {
      const readings = await store.read(
        batch.map(({ key }) => key),
        last.size === 0 && batch.every(({ isEnough }) => isEnough === undefined),
      );
      const judge = async (waiter: Waiter, at: number): Promise<void> => {
        const reading = readings[at] as InstanceReading;
        const isEnough = waiter.isEnough !== undefined && (await waiter.isEnough(reading));
        if (isEnough || isSettled(reading) || last.has(waiter)) waiter.end({ reading });
      };
      await Promise.all(batch.map(judge));
    } catch (error) {
      for (const waiter of isOutage(error) ? last : batch) waiter.end({ error });
    }
  };

  const check = (chosen: Iterable<Waiter>): void => {
    for (const waiter of chosen) due.add(waiter);
    if (isReading || due.size === 0) return;
    isReading = true;
    setImmediate(async () => {
      while (due.size > 0) await readDue();
      isReading = false;
    });
  };

  const local =
    handOver &&
    followCommits(
      handOver,
      (name, read) => {
        const group = [...(waiters.get(name) ?? [])];
        if (read === undefined) check(group);
        else for (const waiter of group) waiter.end({ reading: read() });
      },
      (name) => check([...(waiters.get(name) ?? [])].filter(({ isEnough }) => isEnough)),
    );

  const checkUnlessRunning = (chosen: readonly Waiter[]): void =>
    check(chosen.filter(({ name, isEnough }) => isEnough || !local?.isRunning(name)));

  const listen = (): void => {
    subscription ??= subscribe((names) => {
      checkUnlessRunning(names?.flatMap((name) => [...(waiters.get(name) ?? [])]) ?? all());
      // A busy worker omits the names many times per second, so watchers leave those changes to the poll.
      watchers.check(names ?? []);
    }).catch(() => {
      subscription = undefined; // polling continues, and retries the subscription
      return undefined;
    });
  };

  /** Listen and poll while any caller waits. */
  const keepAwake = (): void => {
    if (waiters.size === 0 && watchers.isEmpty()) {
      clearInterval(poll);
      poll = undefined;
    } else if (poll === undefined) {
      listen();
      poll = setInterval(() => {
        listen();
        checkUnlessRunning(all());
        watchers.check();
      }, POLL_MS);
    }
  };

  const watchers = createChangeWaiters(store, keepAwake);
  const answers = createAnswerPoller(store);

  const remove = (waiter: Waiter): void => {
    const group = waiters.get(waiter.name);
    due.delete(waiter);
    if (group?.delete(waiter) && group.size === 0) waiters.delete(waiter.name);
    keepAwake();
  };

  return {
    wait: (key, timeoutMs, signal, isEnough) =>
      new Promise((resolve, reject) => {
        signal?.throwIfAborted();
        if (isClosed) throw new StoreClosedError("wait for a result");
        const onAbort = (): void => waiter.end({ error: signal?.reason });
        const timer = setTimeout(
          () => {
            waiter.isOverdue = true;
            check([waiter]);
          },
          Math.min(timeoutMs, TIMER_MAX_MS),
        );
        const waiter: Waiter = {
          key,
          name: `${key.machineId}/${key.subject}`,
          isEnough,
          isOverdue: false,
          end(outcome) {
            clearTimeout(timer);
            signal?.removeEventListener("abort", onAbort);
            remove(waiter);
            if ("error" in outcome) reject(outcome.error);
            else resolve(outcome.reading);
          },
        };
        signal?.addEventListener("abort", onAbort);
        waiters.set(waiter.name, (waiters.get(waiter.name) ?? new Set()).add(waiter));
        keepAwake();
        checkUnlessRunning([waiter]);
      }),

    waitForChange: watchers.wait,
    waitForAnswer: answers.waitForAnswer,

    async close() {
      isClosed = true;
      local?.close();
      watchers.close();
      answers.close();
      for (const waiter of all()) waiter.end({ error: new StoreClosedError("wait for a result") });
      await (await subscription)?.close();
    },
  };
}
