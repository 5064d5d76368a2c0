import { setTimeout as pause } from "node:timers/promises";
import { AGAIN, type Change, EVERYTHING, mergeChanges, NO_CHANGE } from "./change.ts";
import type { InstanceWatch } from "./instance-watch.ts";
import {
  isEmptyNotification,
  type LiveFilter,
  type LiveNotification,
  narrowChange,
} from "./live-filter.ts";
import type { LiveHub } from "./live-hub.ts";

/** A notification and the id from which a browser can resume after it. */
export interface IdentifiedHint {
  readonly id: string;
  readonly hint: LiveNotification;
}

const GATHER_MS = 100; // how long to collect a burst of changes into one notification; too short to notice

/** A subscription: its filter and, after a reconnect, the last id that it received. */
export interface Watch {
  readonly filter: LiveFilter;
  readonly instanceWatch: InstanceWatch;
  readonly lastId: string | undefined;
  readonly signal: AbortSignal;
  readonly gatherMs?: number;
}

/**
 * Stream the notifications that match a filter, from now or from `lastId`, without gaps. Changes that the hub no longer
 * buffers are reported as `everything`. The first notification is sent immediately and carries the id to resume from.
 */
export async function* watchChanges(hub: LiveHub, watch: Watch): AsyncGenerator<IdentifiedHint> {
  const { filter, instanceWatch, lastId, signal, gatherMs = GATHER_MS } = watch;
  const gathered = gatherChanges(hub, signal);
  const watched = instanceWatch.watch(filter.instances ?? []);
  try {
    const wereKnown = await watched.wereKnown;
    gathered.take(); // the first notification covers changes published in the meantime
    const missed = changeSince(hub, lastId) ?? NO_CHANGE;
    const resync = !wereKnown || missed.everything || missed.again;
    yield { id: idOf(hub), hint: { ...narrowChange(missed, filter), resync } };
    while (await gathered.arrival()) {
      await pause(gatherMs, undefined, { signal }).catch(() => {});
      const hint = narrowChange(gathered.take(), filter);
      if (!isEmptyNotification(hint)) yield { id: idOf(hub), hint };
    }
  } finally {
    watched.end();
    gathered.end();
  }
}

/** Accumulate a hub's changes until `take` is called. */
function gatherChanges(hub: LiveHub, signal: AbortSignal) {
  let pending: Change | undefined;
  let wake = () => {};
  const unsubscribe = hub.subscribe(({ change }) => {
    pending = pending ? mergeChanges(pending, change) : change;
    wake();
  });
  const onAbort = () => wake();
  signal.addEventListener("abort", onAbort);
  return {
    /** Wait for a pending change. Returns false once the subscriber has disconnected. */
    async arrival(): Promise<boolean> {
      if (!pending && !signal.aborted) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
      return !signal.aborted;
    },
    take(): Change {
      const taken = pending ?? NO_CHANGE;
      pending = undefined;
      return taken;
    },
    end(): void {
      unsubscribe();
      signal.removeEventListener("abort", onAbort);
    },
  };
}

function idOf(hub: LiveHub): string {
  return `${hub.epoch}.${hub.newest}`;
}

/**
 * The changes that a browser missed; `EVERYTHING` if its id is from another process. A new client gets `AGAIN` instead,
 * because its data is not known to have changed. This keeps a paused page from wrongly reporting a change.
 */
function changeSince(hub: LiveHub, lastId: string | undefined): Change | undefined {
  if (lastId === undefined) return AGAIN;
  const [epoch, number] = lastId.split(".");
  return epoch === hub.epoch ? hub.since(Number(number)) : EVERYTHING;
}
