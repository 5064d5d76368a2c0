import type { Priority } from "../kernel/priority.ts";
import type { Project } from "./define-project.ts";
import { ANY_TYPE } from "./names.ts";
import type { Route } from "./project.ts";

/** Assigns the events of one topic and type to a consumer. */
export interface Subscription {
  readonly topic: string;
  /** An exact envelope type, or {@link ANY_TYPE}. */
  readonly type: string;
  /** The name of the consumer: a machine, a relay, or the project itself. */
  readonly sink: string;
  readonly kind: "queue" | "relay";
  /** The chart event to send; null means the default event name for the envelope type. */
  readonly event: string | null;
  /** The route's `keyFrom`, if it sets one. */
  readonly keyFrom?: string;
  /** The route's priority, which replaces that of its events. */
  readonly priority?: Priority;
}

/** A project's subscriptions: one per route and relay type, and the project's own for types that match no route. */
export function subscriptionsOf(project: Project): readonly Subscription[] {
  const routes = project.routes.map((route) => ({
    topic: route.topic,
    type: route.type,
    sink: route.machine,
    kind: "queue" as const,
    event: route.event ?? null,
    ...(route.keyFrom === undefined ? {} : { keyFrom: route.keyFrom }),
    ...(route.priority && { priority: route.priority }),
  }));
  const unknown = project.topics
    .filter((topic) => topic.onUnknown === "dead_letter")
    .map((topic) => ({
      topic: topic.name,
      type: ANY_TYPE,
      sink: project.name,
      kind: "queue" as const,
      event: null,
    }));
  const relays = (project.relays ?? []).flatMap((relay) =>
    (relay.types ?? [ANY_TYPE]).map((type) => ({
      topic: relay.topic,
      type,
      sink: relay.name,
      kind: "relay" as const,
      event: null,
    })),
  );
  return [...routes, ...unknown, ...relays];
}

/** Whether an envelope of this type on this topic may create an instance of a machine. */
export type MayStart = (machine: string, topic: string, type: string) => boolean;

/** Build a {@link MayStart} check from routes. Every route may start an instance, unless it sets `starts: false`. */
export function mayStartOf(routes: readonly Route[]): MayStart {
  const keyOf = (...names: readonly string[]): string => JSON.stringify(names);
  const never = new Set(
    routes
      .filter(({ starts }) => starts === false)
      .map(({ machine, topic, type }) => keyOf(machine, topic, type)),
  );
  return (machine, topic, type) => never.size === 0 || !never.has(keyOf(machine, topic, type));
}

/** The priority that the route of a machine, topic and event type sets. */
export type RoutePriority = (machine: string, topic: string, type: string) => Priority | undefined;

export function routePriorityOf(routes: readonly Route[]): RoutePriority {
  const prioritized = routes.filter(({ priority }) => priority !== undefined);
  return (machine, topic, type) =>
    prioritized.find((one) => one.type === type && one.machine === machine && one.topic === topic)
      ?.priority;
}

/** A question about the route of a machine, topic and event type. */
export type RouteTest = (machine: string, topic: string, type: string) => boolean;

/** Whether an event's route has `onEarly: "ignore"`. */
export function ignoresEarlyOf(routes: readonly Route[]): RouteTest {
  const ignoring = routes.filter(({ onEarly }) => onEarly === "ignore");
  return (machine, topic, type) =>
    ignoring.some((one) => one.type === type && one.machine === machine && one.topic === topic);
}
