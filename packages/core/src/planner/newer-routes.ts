import { groupBy } from "../kernel/group-by.ts";
import type { ChartStore } from "../ports/engine-store.ts";
import type { Project } from "../projects/define-project.ts";
import { ANY_TYPE, machineOfTopic } from "../projects/names.ts";
import { type Subscription, subscriptionsOf } from "../projects/subscriptions.ts";
import type { PreparedWork } from "./work/work.ts";

/** Marks deliveries whose route is registered but unknown to this worker. Reads the store only if it sees an unknown route. */
export type MarkNewerRoutes = (
  prepared: readonly PreparedWork[],
) => readonly PreparedWork[] | Promise<readonly PreparedWork[]>;

/**
 * Create a {@link MarkNewerRoutes}. During a rolling deploy, an old worker reads deliveries for routes that only the
 * new revision has. Unless they are marked, its old charts would dead-letter or ignore them. Deliveries of a route that
 * is no longer registered are not marked, because no other worker would handle them.
 */
export function createNewerRoutes(
  project: Project,
  store: Pick<ChartStore, "listSubscriptions">,
): MarkNewerRoutes {
  const isOwn = routedBy(subscriptionsOf(project));
  const isUnknown = (item: PreparedWork): boolean =>
    item.work.kind === "delivery" &&
    item.work.delivery.sink !== project.name &&
    // Skip a machine's direct topic: no revision can declare it, so no revision has a route for it.
    machineOfTopic(item.work.delivery.topic) === undefined &&
    !isOwn(item);
  return (prepared) => {
    if (!prepared.some(isUnknown)) return prepared;
    return store.listSubscriptions().then((registered) => {
      const isRegistered = routedBy(registered);
      return prepared.map((item) =>
        isUnknown(item) && isRegistered(item) ? { ...item, hasNewerRoute: true } : item,
      );
    });
  };
}

function routedBy(subscriptions: readonly Subscription[]): (item: PreparedWork) => boolean {
  const byType = groupBy(subscriptions, ({ type }) => type);
  return ({ work, decoded }) => {
    if (work.kind !== "delivery" || decoded?.kind !== "decoded") return false;
    const { topic, sink, event = null } = work.delivery;
    const matches = (one: Subscription): boolean =>
      one.sink === sink && one.topic === topic && one.event === event;
    return Boolean(
      byType.get(decoded.envelope.type)?.some(matches) || byType.get(ANY_TYPE)?.some(matches),
    );
  };
}
