import type { Project } from "../projects/define-project.ts";
import { publishersOf, routedSourceOf, routesOf } from "./event-sources.ts";
import type { Model } from "./model.ts";
import { type Edge, type Node, reachableFrom } from "./search.ts";

/** What an ignored event costs, and whether deferring it is a fix. */
export interface Sender {
  /**
   * `once`: another party sends the event once, so an ignored one is lost. `repeatedly`: it is used like a button, which
   * is pressed again.
   */
  readonly sends: "once" | "repeatedly" | "unknown";
  /** Whether no path handles the event twice. Otherwise, a deferred duplicate would repeat what the event triggers. */
  readonly canDefer: boolean;
}

/** Classify an event by the machine's settings, the project's routes, and how often one path can handle it. */
export function senderOf(
  project: Project,
  { runtime, declared, choices }: Model,
  nodes: readonly Node[],
  event: string,
): Sender {
  const handling = nodes
    .flatMap(({ edges = [] }) => edges)
    .filter(({ stimulus }) => stimulus.kind === "event" && stimulus.name === event)
    .filter(({ transitions }) => transitions.length > 0);
  const canDefer = choices.bounds.size === 0 && !canRepeat(handling);
  const source = routedSourceOf(project, runtime.definition, event);
  const isPublished = routesOf(project, runtime.machineId, event).some(
    (route) => publishersOf(project, route).length > 0,
  );
  if (isPublished || declared.settings.oneTimeEvents?.includes(event))
    return { sends: "once", canDefer };
  // A handler without a target, such as one that logs a webhook's duplicate, does not make a button of the event.
  const moving = handling.filter(({ entered }) => entered.length > 0);
  const isButton = canRepeat(moving.length > 0 ? moving : handling);
  if (source === "outside") return { sends: isButton ? "unknown" : "once", canDefer };
  return { sends: isButton ? "repeatedly" : "unknown", canDefer };
}

function canRepeat(edges: readonly Edge[]): boolean {
  const after = reachableFrom(edges.map(({ to }) => to));
  return edges.some(({ from }) => after.has(from));
}

/** The advice for an event that is ignored if it arrives early or late. */
export function lostEventFix({ sends, canDefer }: Sender, arrival: "early" | "late"): string {
  if (sends !== "once")
    return "if another system sends it only once, list it in 'verify.oneTimeEvents'; if it is a button, accept the finding";
  if (arrival === "late")
    return "handle it there: undo what it stands for, or enter a state tagged 'dead-letter'";
  return canDefer
    ? "list it in the chart's 'meta.defer', so that it is kept until the instance can use it"
    : "handle it where it can arrive early, with a guard that ignores duplicates; do not defer it, because a deferred duplicate would be handled too";
}
