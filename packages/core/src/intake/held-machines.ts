// A timer waits for an intake while its instance is in a state that an event of that intake could affect. In any other
// state, the instance would only defer, keep or ignore the event, so the timer fires either way.

import type { Chart } from "../charts/chart.ts";
import { consumedEventsOf } from "../charts/consumed-events.ts";
import { chartGraph } from "../charts/graph.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { hasEffectIn } from "../charts/reachability.ts";
import { ancestorsOf, indexStates } from "../charts/state-index.ts";
import { CANCEL_EVENT, defaultEventName } from "../envelope/event-names.ts";
import type { HeldMachine } from "../ports/intake-store.ts";
import type { Project } from "../projects/define-project.ts";
import { type IntakeDefinition, intakeTopic } from "../projects/intake.ts";
import { machineIdOf } from "../projects/machine-names.ts";
import { versionsOf } from "../projects/machine-versions.ts";
import { childrenByCall, childSagasOf } from "../sagas/chart-children.ts";
import { sagaModelOf } from "../sagas/saga-model.ts";
import { SAGA_STATES } from "../sagas/saga-names.ts";

const ROOT = "";

/** The machines whose timers may wait for an intake. With `holdTimersMs`, every timer of the machines that it feeds waits. */
export function heldMachinesOf(project: Project, intake: IntakeDefinition): readonly HeldMachine[] {
  if (intake.holdTimersMs === 0) return [];
  const routed = new Map<string, readonly string[]>();
  for (const { topic, type, machine, event = defaultEventName(type) } of project.routes)
    if (topic === intakeTopic(intake)) routed.set(machine, [...(routed.get(machine) ?? []), event]);
  if (intake.holdTimersMs !== undefined || routed.size === 0)
    return [...routed.keys()].map((machineId) => ({ machineId, exceptStates: [] }));

  const charts = new Map(
    project.machines.map((machine, at) => [
      machineIdOf(machine, at),
      versionsOf(machine).map(({ chart }) => parseChart(chart)),
    ]),
  );
  const chartsOf = (machineId: string): readonly Chart[] => charts.get(machineId) ?? [];
  const received = withEventsFromParents(routed, chartsOf);
  /** The states that take one of `events`, or that run a child which a routed event could move. */
  const affectedIn = (chart: Chart, events: readonly string[], parents: readonly string[]) => [
    ...events.flatMap((event) => statesAffectedBy(chart, event)),
    ...childSagasOf(chart)
      .filter((child) => !parents.includes(child) && canMove(child, [...parents, child]))
      .flatMap((child) => statesRunning(chart, child)),
  ];
  const canMove = (child: string, parents: readonly string[]): boolean =>
    chartsOf(child)
      .flatMap((chart) => affectedIn(chart, routed.get(child) ?? [], parents))
      .some((state) => state !== SAGA_STATES.idle);

  return [...charts].flatMap(([machineId, versions]) => {
    const events = [...(received.get(machineId) ?? [])];
    const affected = new Set(versions.flatMap((chart) => affectedIn(chart, events, [])));
    // A routed machine is always listed, because its start prevents the expiry of the events that came before it.
    if (affected.size === 0 && !routed.has(machineId)) return [];
    const unaffected = versions
      .flatMap((chart) => indexStates(chart).all)
      .filter((state) => ![state, ...ancestorsOf(state)].some(({ path }) => affected.has(path)));
    return { machineId, exceptStates: [...new Set(unaffected.map(({ path }) => path))] };
  });
}

/** A saga passes only its cancellation to a child. Any transition of another machine may stop a child, or send it an event. */
function withEventsFromParents(
  routed: ReadonlyMap<string, readonly string[]>,
  chartsOf: (machineId: string) => readonly Chart[],
): ReadonlyMap<string, ReadonlySet<string>> {
  const received = new Map<string, Set<string>>();
  const receive = (machineId: string, event: string): void => {
    const events = received.get(machineId) ?? new Set();
    if (events.has(event)) return;
    received.set(machineId, events.add(event));
    for (const chart of chartsOf(machineId)) {
      const isSaga = sagaModelOf(chart) !== undefined;
      if (isSaga ? event !== CANCEL_EVENT : statesAffectedBy(chart, event).length === 0) continue;
      for (const child of childSagasOf(chart))
        for (const one of [
          CANCEL_EVENT,
          ...(isSaga ? [] : chartsOf(child).flatMap(consumedEventsOf)),
        ])
          receive(child, one);
    }
  };
  for (const [machineId, events] of routed) for (const event of events) receive(machineId, event);
  return received;
}

/**
 * Cancellation is a special case, because a saga's chart has no transitions for it. It ends a wait or a sleep before the pivot,
 * but not a call or a request, which runs until its timeout. A retry delay is not a step, so its timer is never held.
 */
function statesAffectedBy(chart: Chart, event: string): readonly string[] {
  const saga = event === CANCEL_EVENT ? sagaModelOf(chart) : undefined;
  if (saga !== undefined)
    return saga.steps
      .filter(({ kind, isAfterPivot }) => (kind === "wait" || kind === "sleep") && !isAfterPivot)
      .map(({ state }) => state);
  const index = indexStates(chart);
  return index.all
    .filter((state) => hasEffectIn(chart, index, state, event))
    .map(({ path }) => path);
}

/** A child that no state invokes is spawned, so it may run in any state. */
function statesRunning(chart: Chart, child: string): readonly string[] {
  const children = childrenByCall(chart);
  const states = chartGraph(chart).states.filter(({ invokes }) =>
    invokes.some(({ id, src }) => (children.get(id) ?? children.get(src)) === child),
  );
  return states.length === 0 ? [ROOT] : states.map(({ path }) => path);
}
