import { setTimeout as sleep } from "node:timers/promises";
import { closedWatchError } from "../../client/change-waiters.ts";
import type { ClientStore, Settling } from "../../client/client-store.ts";
import { DEFAULT_RESULT_TIMEOUT_MS } from "../../client/requests.ts";
import { progressOf } from "../../ledger/entries/saga-progress.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { DrivenEngine } from "./driven-engine.ts";

/** How often, in real time, a watch that cannot continue checks whether the test has acted. */
const IDLE_POLL_MS = 5;

/**
 * {@link Settling.waitForChange} for an in-memory engine, which it runs one pass at a time. Simulated time advances through
 * retries and sleeps. Otherwise it advances no further than for `result`, so that a wait does not time out before the test
 * has sent its event.
 */
export function drivenChanges(
  engine: DrivenEngine,
  store: ClientStore,
): Pick<Settling, "waitForChange" | "close"> {
  // Closing ends only the waits in progress, because an engine's one client stays usable.
  let closings = 0;
  const waitForChange: Settling["waitForChange"] = async (request, signal) => {
    const closingsBefore = closings;
    const untilMs = engine.clock.now().getTime() + DEFAULT_RESULT_TIMEOUT_MS;
    for (;;) {
      signal.throwIfAborted();
      if (closings > closingsBefore) throw closedWatchError();
      const [change] = await store.readProgress([request]);
      if (change !== undefined) return change;
      if (await engine.runPass()) continue;
      const limitMs = (await needsOnlyTime(store, request.key)) ? Infinity : untilMs;
      // In real time, so that the test and callback actors get their turn before the clock moves.
      await sleep(IDLE_POLL_MS);
      if (!signal.aborted && !(await engine.runPass()) && !(await store.readProgress([request]))[0])
        engine.skipToNextWork(limitMs);
    }
  };
  return {
    waitForChange,
    async close() {
      closings += 1;
    },
  };
}

/** Whether an instance, or a child saga that it waits for, is retrying or sleeping. */
async function needsOnlyTime(store: ClientStore, key: InstanceKey): Promise<boolean> {
  const { instance, shownStatus, saga, ledger = [] } = (await store.readState(key)) ?? {};
  if (instance?.status !== "active") return false;
  const isSleeping = saga?.steps.some(
    (step) =>
      progressOf(step, instance).isAtStep &&
      (step.kind === "sleep" || (step.kind === "wait" && step.events.length === 0)),
  );
  if (isSleeping || shownStatus === "retrying") return true;
  const children = ledger.flatMap(({ child }) => child ?? []);
  return (await Promise.all(children.map((child) => needsOnlyTime(store, child)))).includes(true);
}
