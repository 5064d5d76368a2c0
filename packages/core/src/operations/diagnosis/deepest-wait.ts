import type { Exits } from "./explanation.ts";
import type { FollowedCause } from "./follow-causes.ts";
import type { InstanceFacts } from "./subject-facts.ts";

/**
 * Put an instance's deepest wait before its other waits, and name those as its exits. A machine that has not started adds
 * no depth, because it may only serve an exception. Waits of equal depth keep the chart's order, and a timer comes last.
 */
export function deepestWaitFirst(
  { timers, timerDueAt }: InstanceFacts,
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
  const exits: Exits = { events, ...(deadline && { deadline }) };
  const first = events.length > 0 || deadline ? { ...deepest, exits } : deepest;
  return [first, ...others, ...causes.filter((cause) => !isWait(cause))];
}

function depthOf({ links, at }: FollowedCause): number {
  return [...links.map((link) => link.at), at].filter(({ isStarted }) => isStarted).length;
}

function isTimer({ problem }: FollowedCause): boolean {
  return problem.kind === "awaits-timer";
}
