import { database } from "../database/database.ts";
import { env } from "../env.ts";
import { NO_CHANGE } from "./change.ts";
import { readInstanceDigests } from "./instance-digests.ts";
import { createInstanceWatch, type InstanceWatch } from "./instance-watch.ts";
import { type ChangeListening, listenForChanges } from "./listen-for-changes.ts";
import { createLiveHub, type LiveHub } from "./live-hub.ts";
import { createReadCache, type ReadCache } from "./read-cache.ts";

/** This process's change stream and the read cache that it invalidates. */
export interface ProcessHub {
  readonly hub: LiveHub;
  readonly instanceWatch: InstanceWatch;
  readonly reads: ReadCache;
  readonly listening: ChangeListening;
}

/** The hub is stored on the global object, so that a hot reload does not open a second listening connection. */
const holder = globalThis as typeof globalThis & { sagascopeHub?: ProcessHub };

/** This process's hub. The first call starts listening. */
export function liveHub(): ProcessHub {
  holder.sagascopeHub ??= startHub();
  return holder.sagascopeHub;
}

/**
 * How often all browsers refetch, in case a notification was lost. They refetch at the same time and share one read.
 */
const REFETCH_INTERVAL_MS = 15_000;

function startHub(): ProcessHub {
  const hub = createLiveHub();
  const reads = createReadCache();
  const instanceWatch = createInstanceWatch({
    readDigests: (names) => readInstanceDigests(database().pool, names),
    onChecked(instancePages) {
      reads.clear();
      if (instancePages.length > 0) hub.publish({ ...NO_CHANGE, instancePages });
    },
  });
  const url = env().SAGASCOPE_DIRECT_DATABASE_URL ?? env().DATABASE_URL;
  const listening = listenForChanges(url, (change) => {
    reads.clear(); // invalidate before any browser refetches
    hub.publish(change);
    void instanceWatch.check();
  });
  setInterval(() => {
    reads.clear();
    hub.askAgain();
    void instanceWatch.check();
  }, REFETCH_INTERVAL_MS).unref();
  return { hub, instanceWatch, reads, listening };
}
