import { type NextTransition, reachabilityOf } from "../../charts/reachability.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import { SAGA_STATES } from "../../sagas/saga-names.ts";
import { neededEvents } from "./awaited-events.ts";
import type { Exits } from "./explanation.ts";
import type { FollowedCause } from "./follow-causes.ts";
import type { InstanceFacts } from "./subject-facts.ts";

/**
 * Put an instance's deepest wait before its other waits, and name those as its exits. A machine that has not started adds
 * no depth, because it may only serve an exception. Waits of equal depth keep the chart's order, and a timer comes last.
 */
export function deepestWaitFirst(
  { chart, states, timers, timerDueAt }: InstanceFacts,
  causes: readonly FollowedCause[],
): readonly FollowedCause[] {
  const isWait = ({ status, exit }: FollowedCause): boolean =>
    status === "waiting" && exit !== undefined;
  const [deepest, ...others] = causes
    .filter(isWait)
    .sort(
      (one, other) =>
        depthOf(other) - depthOf(one) ||
        (one.exit?.index ?? 0) - (other.exit?.index ?? 0) ||
        Number(isTimer(one)) - Number(isTimer(other)),
    );
  if (deepest === undefined) return causes;
  const events = [...new Set(others.flatMap(({ exit }) => exit?.event ?? []))].filter(
    (event) => event !== deepest.exit?.event,
  );
  const deadline = timers.length > 0 ? timerDueAt?.toISOString() : undefined;
  const { possibleNext } = reachabilityOf(chart, states);
  const isSaga = sagaModelOf(chart) !== undefined;
  const rejection = others.find(({ exit }) =>
    possibleNext.some((next) => isSaga && next.event === exit?.name && failsSaga(next)),
  )?.exit?.event;
  const timeouts = possibleNext.filter(({ kind }) => kind === "after");
  const exits: Exits = {
    events,
    ...(rejection && events.includes(rejection) && { rejection }),
    ...(deadline && { deadline, ...(isSaga ? sagaTimeout(timeouts) : machineTimeout(timeouts)) }),
  };
  const first = events.length > 0 || deadline ? { ...deepest, exits } : deepest;
  return [first, ...others, ...causes.filter((cause) => !isWait(cause))];
}

/** Whether an event only aborts an instance: a saga's rejection, or a chart's exception in every state. */
export function onlyAborts({ chart, states }: InstanceFacts, event: string | undefined): boolean {
  const taken = reachabilityOf(chart, states).possibleNext.filter((next) => next.event === event);
  if (event === undefined || taken.length === 0) return false;
  if (sagaModelOf(chart) !== undefined) return taken.every(failsSaga);
  return taken.every(({ from }) => from === "") && !neededEvents(chart, states).includes(event);
}

function failsSaga({ to }: NextTransition): boolean {
  return to.some(
    (path) => path.split(".")[0] !== SAGA_STATES.steps && path !== SAGA_STATES.completed,
  );
}

/** The earlier transitions of a wait's timer end a round. */
function sagaTimeout(timeouts: readonly NextTransition[]): Pick<Exits, "onTimeout"> {
  const last = timeouts.at(-1);
  return { onTimeout: last && (failsSaga(last) ? "fail" : "continue") };
}

/** The target is certain only for a single timer without a guard. */
function machineTimeout([first, ...others]: readonly NextTransition[]): Pick<Exits, "timerTarget"> {
  const isCertain = others.length === 0 && first?.guard === undefined;
  return isCertain && first?.to.length === 1 ? { timerTarget: first.to[0] } : {};
}

function depthOf({ links, at }: FollowedCause): number {
  return [...links.map((link) => link.at), at].filter(({ isStarted }) => isStarted).length;
}

function isTimer({ problem }: FollowedCause): boolean {
  return problem.kind === "awaits-timer";
}
