import type { Change } from "../live/change.ts";
import type { LiveHub } from "../live/live-hub.ts";

/** Wrap a live-update hub so that it reveals only instances of `machines`. */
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
 * Filter a change for a role that is limited to `machines`. Keeps those machines' instances, and conversations that
 * changed together with one of those instances. Also keeps the flags for dead letters, commands and workers, because
 * the refetch that a flag triggers is itself filtered.
 */
export function narrowToMachines(change: Change, machines: readonly string[]): Change {
  const isVisible = (name: string) => machines.some((machine) => name.startsWith(`${machine}/`));
  const instances = change.instances.filter(isVisible);
  const instancePages = change.instancePages.filter(isVisible);
  const correlations = instances.length > 0 ? change.correlations : [];
  return { ...change, instances, instancePages, correlations, audit: false };
}
