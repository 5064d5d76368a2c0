import type { Change } from "../live/change.ts";
import type { LiveHub } from "../live/live-hub.ts";

/** Wrap a hub so that it reveals no instances of other machines. */
export function narrowHub(hub: LiveHub, machines: readonly string[]): LiveHub {
  return {
    get epoch() {
      return hub.epoch;
    },
    get newest() {
      return hub.newest;
    },
    publish: (change) => hub.publish(change),
    askAgain: () => hub.askAgain(),
    since: (number) => {
      const change = hub.since(number);
      return change && narrowToMachines(change, machines);
    },
    subscribe: (listener) =>
      hub.subscribe((news) =>
        listener({ ...news, change: narrowToMachines(news.change, machines) }),
      ),
  };
}

/**
 * Filter a change for a role that is limited to `machines`. It keeps their instances, and conversations that changed
 * together with one of them. The flags for dead letters, commands and workers are kept, because the refetch that they
 * trigger is itself filtered.
 */
export function narrowToMachines(change: Change, machines: readonly string[]): Change {
  const isVisible = (name: string) => machines.some((machine) => name.startsWith(`${machine}/`));
  const instances = change.instances.filter(isVisible);
  const instancePages = change.instancePages.filter(isVisible);
  const correlations = instances.length > 0 ? change.correlations : [];
  return { ...change, instances, instancePages, correlations, audit: false };
}
