import type { GraphTransition } from "@sagascope/core/internal/charts";
import { isStepFailure } from "@sagascope/core/internal/sagas";
import { type ChartIndex, isCompensation } from "./chart-index.ts";
import type { EarlierFacts, StepFact } from "./instance-facts.ts";

export interface Visits {
  readonly count: number;
  readonly lastAt: Date;
}

/** The last time a state was left, and by which transition. */
export interface Exit {
  readonly transition: GraphTransition;
  readonly at: Date;
  /** Whether an operator supplied the result of the state's call. */
  readonly isSkipped?: boolean;
}

/** A history, summarised in terms of its chart's states and transitions. */
export interface StepPaths {
  readonly visits: ReadonlyMap<string, Visits>;
  readonly lastExit: ReadonlyMap<string, Exit>;
  /** Ids of the transitions that were taken. */
  readonly taken: ReadonlySet<string>;
  /** Ids of the transitions whose step threw, and that have not been taken since. */
  readonly broken: ReadonlySet<string>;
}

/** Accumulates a history on top of the `earlier` summary. Failed steps do not count as visits. */
export function readSteps(
  index: ChartIndex,
  history: readonly StepFact[],
  earlier?: EarlierFacts,
): StepPaths {
  const visits = new Map<string, Visits>(
    earlier?.visits.map(({ path, count, lastAt }) => [path, { count, lastAt }]),
  );
  const lastExit = new Map<string, Exit>();
  const taken = new Set<string>();
  for (const { lastAt: at, ...one } of earlier?.taken ?? []) {
    const transition = findTransition(index, one);
    if (!transition) continue;
    taken.add(transition.id);
    lastExit.set(transition.from, { transition, at });
  }
  const broken = new Set<string>();
  for (const step of history) {
    const transitions = step.transitions.flatMap((one) => findTransition(index, one) ?? []);
    // A cancellation left this state, so an earlier failure no longer counts as the state's last exit.
    for (const { from } of step.transitions.filter(isRedirected)) lastExit.delete(from);
    for (const transition of transitions) {
      if (step.failed) broken.add(transition.id);
      else {
        taken.add(transition.id);
        broken.delete(transition.id);
        const isSkipped = step.causeKind === "command" && transition.kind === "done";
        lastExit.set(transition.from, { transition, at: step.at, isSkipped });
      }
    }
    if (step.failed) continue;
    for (const path of step.entered) {
      visits.set(path, { count: (visits.get(path)?.count ?? 0) + 1, lastAt: step.at });
    }
  }
  return { visits, lastExit, taken, broken };
}

/**
 * Whether a cancellation redirected this transition. A cancelled saga leaves its steps by transitions that its stored
 * chart may lack.
 */
function isRedirected({ id }: StepFact["transitions"][number]): boolean {
  return id?.endsWith("|cancel") === true;
}

/** Finds the chart's transition that matches one recorded in a step. */
export function findTransition(
  index: ChartIndex,
  step: StepFact["transitions"][number],
): GraphTransition | undefined {
  const candidates = index.from(step.from).filter(({ event }) => event === step.event);
  const sameTarget = candidates.filter(({ to }) => to.join(" ") === step.to.join(" "));
  const exact = sameTarget.find(({ id }) => id === step.id) ?? sameTarget[0];
  if (exact || isRedirected(step)) return exact;
  return (
    candidates.find(({ to }) =>
      to.some((target) => step.to.some((path) => path === target || path.startsWith(`${target}.`))),
    ) ?? candidates[0]
  );
}

/**
 * Whether a transition means that its state failed: a service error, a timeout with the same target as the error, or a
 * failed saga request or sleep.
 */
export function isFailure(index: ChartIndex, transition: GraphTransition): boolean {
  if (transition.kind === "error") return true;
  if (isStepFailure(transition)) return true;
  if (transition.kind !== "after") return false;
  return index
    .from(transition.from)
    .some((other) => other.kind === "error" && other.to.join(" ") === transition.to.join(" "));
}

export function hasCompensated(index: ChartIndex, paths: StepPaths): boolean {
  return [...paths.visits.keys()].some((path) => isCompensation(index, path));
}
