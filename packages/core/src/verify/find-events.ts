import { deferredEventsOf } from "../instances/deferred-events.ts";
import { findPausedRequest } from "../planner/saga/paused-request.ts";
import type { Project } from "../projects/define-project.ts";
import { completedBy } from "../sagas/saga-graph.ts";
import { type Causality, causalityOf, type Exchanged } from "./causality.ts";
import { lostEventFix, type Sender, senderOf } from "./event-senders.ts";
import { type EventSource, sourceOf } from "./event-sources.ts";
import { type Defect, idOf, quoted } from "./findings.ts";
import { type Alphabet, accepts } from "./list-moves.ts";
import type { Model } from "./model.ts";
import type { Pausable } from "./pausable.ts";
import { isResting } from "./resting.ts";
import { type Edge, isWaiting, type Node, statesOf } from "./search.ts";

/**
 * A search node reached on a path that the other machines' events allow, with the events exchanged and the phase
 * tracked along that path.
 */
interface Visit<Phase> {
  readonly node: Node;
  readonly exchanged: Exchanged;
  readonly phase: Phase;
  readonly via?: { readonly edge: Edge; readonly from: Visit<Phase> };
}

interface Scope {
  readonly model: Model;
  readonly root: Node;
  readonly follows?: (edge: Edge) => boolean;
  readonly causality: Causality;
  readonly sources: ReadonlyMap<string, EventSource>;
}

/**
 * Find waits that no event can end, and events that arrive too early or too late.
 *
 * @param isEvident - whether a step needs no assumption
 */
export function* findEventDefects(
  project: Project,
  model: Model,
  nodes: readonly Node[],
  { events }: Alphabet,
  isEvident: (edge: Edge) => boolean,
): Pausable<{ readonly defects: readonly Defect[]; readonly notes: readonly string[] }> {
  const { definition } = model.runtime;
  const awaited = events.filter((event) => event !== definition.logic.startEvent);
  const [root] = nodes;
  if (root === undefined || awaited.length === 0) return { defects: [], notes: [] };
  const sources = new Map(awaited.map((event) => [event, sourceOf(project, definition, event)]));
  const scope = { model, root, sources, causality: causalityOf(project, definition) };
  const defects = [...(yield* withEvidentPaths(scope, isEvident, unansweredWaits))];
  const buttons = new Set<string>();
  for (const event of awaited) {
    const sender = senderOf(project, model, nodes, event);
    for (const defect of yield* withEvidentPaths(scope, isEvident, (one) =>
      lostEvent(one, event, sender),
    )) {
      if (sender.sends === "repeatedly" && defect.severity !== "dead_letter") buttons.add(event);
      else defects.push(defect);
    }
  }
  const note = `some states ignore ${quoted([...buttons])}, which is harmless for a button: list an event that is not sent again in 'verify.oneTimeEvents'`;
  return { defects, notes: buttons.size === 0 ? [] : [note] };
}

/** Run `find`, and add the evident paths to any silent defect that it reached through an assumption. */
function* withEvidentPaths(
  scope: Scope,
  isEvident: (edge: Edge) => boolean,
  find: (scope: Scope) => Pausable<readonly Defect[]>,
): Pausable<readonly Defect[]> {
  const defects = yield* find(scope);
  const doubtful = new Set(
    defects
      .filter(({ severity, path }) => severity === "silent" && !path().every(isEvident))
      .map(idOf),
  );
  if (doubtful.size === 0) return defects;
  const evident = yield* find({ ...scope, follows: isEvident });
  return [...defects, ...evident.filter((defect) => doubtful.has(idOf(defect)))];
}

/** Walk the searched states breadth-first. `next` returns the phase after an edge, or undefined to skip the edge. */
function* walk<Phase extends string>(
  { root, causality, follows }: Scope,
  phase: Phase,
  next: (visit: Visit<Phase>, edge: Edge) => Phase | undefined,
): Pausable<readonly Visit<Phase>[]> {
  const visits: Visit<Phase>[] = [{ node: root, exchanged: [], phase }];
  const seen = new Map<Node, Set<string>>();
  for (const from of visits) {
    for (const edge of from.node.edges ?? []) {
      if (follows?.(edge) === false) continue;
      const event = eventOf(edge);
      if (event !== undefined && !causality.canArrive(event, from.exchanged)) continue;
      const phase = next(from, edge);
      if (phase === undefined) continue;
      const exchanged = causality.after(from.exchanged, event, edge.published);
      const keys = seen.get(edge.to) ?? new Set();
      const key = `${phase} ${exchanged}`;
      if (keys.has(key)) continue;
      seen.set(edge.to, keys.add(key));
      visits.push({ node: edge.to, exchanged, phase, via: { edge, from } });
    }
    yield;
  }
  return visits;
}

function eventOf({ stimulus }: Edge): string | undefined {
  return stimulus.kind === "event" ? stimulus.name : undefined;
}

function pathOf<Phase>(visit: Visit<Phase>): readonly Edge[] {
  const path: Edge[] = [];
  for (let { via } = visit; via !== undefined; via = via.from.via) path.push(via.edge);
  return path.reverse();
}

function* unansweredWaits(scope: Scope): Pausable<readonly Defect[]> {
  const { model, sources, causality } = scope;
  const waits = new Map<string, Visit<"">[]>();
  for (const visit of yield* walk(scope, "", () => "")) {
    if (!isWaiting(visit.node) || isResting(model, visit.node)) continue;
    // A paused request waits for the same replies as before its pause.
    const { instance } = visit.node.world;
    if (instance && findPausedRequest(model.runtime, instance)) continue;
    const state = statesOf(visit.node).join("+");
    waits
      .set(state, waits.get(state) ?? [])
      .get(state)
      ?.push(visit);
  }
  return [...waits].flatMap(([state, visits]): Defect[] => {
    const [first] = visits;
    if (first === undefined) return [];
    const { node } = first;
    const awaited = [...sources.keys()].filter((event) => accepts(model, statesOf(node), event));
    // Ignore whether the event has already been received on this path: an event that can arrive early is reported as
    // lost instead.
    const canCome = (event: string) =>
      ["outside", "machines"].includes(sources.get(event) ?? "") &&
      visits.some(({ exchanged }) =>
        causality.canArrive(
          event,
          exchanged.filter((mark) => !isMarkOf(scope, event, mark)),
        ),
      );
    const missing = awaited.filter((event) => !canCome(event));
    const isForever = missing.length === awaited.length && node.world.timers.length === 0;
    const needed = missing.filter((event) => isForever || continuesSaga(model, node, event));
    // Unless the instance needs them, do not report events from other machines: an event ruled out on one path may
    // still arrive on another.
    const reported =
      needed.length > 0 ? needed : missing.filter((one) => sources.get(one) !== "machines");
    if (reported.length === 0) return [];
    const isDefault = reported.some((event) => sources.get(event) === "default");
    const why = reported.every((event) => sources.get(event) === "machines")
      ? "no machine can publish at that point"
      : "no machine, observer or intake of the project sends";
    return [
      {
        kind: "unanswered_wait",
        name: state,
        path: () => pathOf(first),
        severity: needed.length > 0 && !isDefault ? "silent" : "warning",
        message: `${quoted(statesOf(node)) || "the machine"} waits for ${quoted(reported)}, which ${why}`,
        fix: "route it from its producer; if a client or another system sends it, list it in the machine's 'verify.externalEvents'",
      },
    ];
  });
}

function isMarkOf({ causality }: Scope, event: string, mark: string): boolean {
  return causality.after([], event, []).includes(mark);
}

/** Whether a saga needs this event to continue its steps or their compensation. */
function continuesSaga({ saga }: Model, { edges = [] }: Node, event: string): boolean {
  const isSuccess = ({ transitions: [first] }: Edge) =>
    completedBy(first?.actions ?? []) !== undefined;
  return saga !== undefined && edges.some((edge) => eventOf(edge) === event && isSuccess(edge));
}

/**
 * The phase of a path relative to an event's first arrival.
 *
 * Before the arrival, the phase is `expected`. Once the wait for the event has ended, it is `overdue` if the wait was
 * for this event alone, and `unwanted` otherwise.
 *
 * After the arrival, it is `deferred` if the event was deferred. If the event was ignored, it is `missed` while the
 * instance advances only by itself, and `overtaken` once there were failures or other events too.
 */
type Course = "expected" | "overdue" | "unwanted" | "deferred" | "missed" | "overtaken";

function* lostEvent(scope: Scope, event: string, sender: Sender): Pausable<readonly Defect[]> {
  const { model, sources } = scope;
  const isPeers = sources.get(event) === "machines";
  const isSentOnce = sender.sends === "once";
  const takes = (node: Node, name = event) => accepts(model, statesOf(node), name);
  const isKept = ({ world }: Node) =>
    deferredEventsOf(world.instance?.snapshot ?? null).some(({ type }) => type === event);
  const defects: Defect[] = [];
  const report = (
    visit: Visit<Course>,
    edge: Edge,
    facts: Pick<Defect, "severity" | "message" | "fix">,
  ) => {
    defects.push({
      kind: "lost_event",
      name: event,
      ...facts,
      path: () => [...pathOf(visit), edge],
    });
    return undefined;
  };
  const deadLetter = (visit: Visit<Course>, edge: Edge, message: string) =>
    report(visit, edge, {
      severity: "dead_letter",
      message,
      fix: "undo what the event stands for, and resolve the dead letter",
    });

  const arrive = (visit: Visit<Course>, edge: Edge): Course | undefined => {
    const { phase, node } = visit;
    const isLate = phase !== "expected";
    if (edge.transitions.length === 0 && edge.letters.length > 0) {
      const message = `'${event}' can arrive after its wait has ended`;
      return isLate ? deadLetter(visit, edge, message) : undefined;
    }
    if (isKept(edge.to)) return "deferred";
    if (takes(node) || edge.transitions.length > 0 || takes(edge.to)) return undefined;
    if (!isLate) return "missed";
    return report(visit, edge, {
      severity: isSentOnce && phase === "overdue" && !isPeers ? "silent" : "warning",
      message: `'${event}' is ignored in ${quoted(statesOf(node))} if it arrives after its wait has ended`,
      fix: lostEventFix(sender, "late"),
    });
  };

  const proceed = (visit: Visit<Course>, edge: Edge): Course | undefined => {
    const { phase, node } = visit;
    const { stimulus, timer, to } = edge;
    if (phase === "deferred") {
      const isUnused = edge.letters.some(
        (one) =>
          ["unused_event", "unknown_outcome"].includes(one.reason) && one.eventType === event,
      );
      if (isUnused) return deadLetter(visit, edge, `'${event}' is deferred and never used`);
      return isKept(to) ? phase : undefined;
    }
    if (phase !== "missed" && phase !== "overtaken") {
      if (takes(to)) return "expected";
      if (timer === undefined || !takes(node)) return phase;
      const own = model.runtime.graph.transitions.filter(
        (one) => one.kind === "event" && one.from === timer.state,
      );
      if (!own.some((one) => one.event === event)) return phase;
      return own.every((one) => one.event === event) ? "overdue" : "unwanted";
    }
    const isByItself =
      stimulus.kind === "call"
        ? stimulus.result === "success"
        : timer !== undefined &&
          edge.interrupted.length === 0 &&
          ![...sources.keys()].some((name) => takes(node, name));
    const next = isByItself ? phase : "overtaken";
    if (!isWaiting(to) || !takes(to)) return next;
    return report(visit, edge, {
      severity: isSentOnce && (next === "missed" || isPeers) ? "silent" : "warning",
      message: `'${event}' is ignored or dead-lettered if it arrives early and has no id or expires, and ${quoted(statesOf(to))} then waits for it`,
      fix: lostEventFix(sender, "early"),
    });
  };

  yield* walk<Course>(scope, "expected", (visit, edge) => {
    if (eventOf(edge) !== event) return proceed(visit, edge);
    return ["expected", "overdue", "unwanted"].includes(visit.phase)
      ? arrive(visit, edge)
      : undefined;
  });
  return defects;
}
