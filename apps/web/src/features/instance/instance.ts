import type { Chart } from "@sagascope/core/charts";
import type { ChartGraph, Reachability } from "@sagascope/core/internal/charts";
import { groupLabel, SAGA_STATES, sagaModelOf } from "@sagascope/core/internal/sagas";
import type { RouterOutputs } from "@/trpc/react.tsx";
import type { Steps } from "@/trpc/story/use-steps.ts";
import type { DrawnChart } from "@/trpc/use-charts.ts";

export type { DrawnChart };

/** An instance's current state. */
export type Instance = RouterOutputs["instances"]["get"];
/** One committed step. */
export type Step = RouterOutputs["instances"]["history"]["steps"][number];
/** A service call or side-effect action. */
export type Call = Instance["calls"][number];

/** An instance as of the viewed step. */
export interface Moment {
  readonly instance: Instance;
  /** The chart version that the instance was on at that step. */
  readonly drawn: DrawnChart;
  readonly chart: Chart;
  readonly graph: ChartGraph;
  /** The loaded steps, oldest first. */
  readonly steps: readonly Step[];
  /** Aggregated counts of the steps before `steps`. */
  readonly earlier: Steps["earlier"];
  /** The viewed step; undefined if the instance has no recorded steps. */
  readonly step: Step | undefined;
  /** Whether the view follows the newest step. */
  readonly isLive: boolean;
  readonly states: readonly string[];
  readonly reachability: Reachability;
}

/** The state that invokes a call. */
export function stateOfCall(graph: ChartGraph, call: Pick<Call, "ref">): string | undefined {
  return graph.states.find(({ invokes }) => invokes.some(({ id }) => id === call.ref))?.path;
}

export type CallState =
  | "running"
  | "waiting"
  | "accepted"
  | "done"
  | "failed"
  | "cancelled"
  | "dead";

/**
 * A call's display state. An open call is `accepted` while it is pending at its provider, and running while a worker
 * holds its lease. Otherwise it is waiting for its next attempt.
 */
export function callStateOf(call: Call, now: Date): CallState {
  if (call.status !== "pending") return call.status as CallState;
  if (call.pending) return "accepted";
  if (call.items !== undefined || call.child !== undefined) return "running";
  return call.leasedUntil !== null && call.leasedUntil > now ? "running" : "waiting";
}

/** The service of a call, with the index if it is an item of a `forEach`: `charge[17]`. */
export function callNameOf({ src, ref }: Call): string {
  return ref.startsWith(`${src}[`) ? ref : groupLabel(src);
}

/** The progress of a `forEach`. */
export function itemsText({ total, succeeded, failed }: NonNullable<Call["items"]>): string {
  const [all, done, lost] = [total, succeeded, failed].map((count) =>
    count.toLocaleString("en-US"),
  );
  return `${done} of ${all} ${total === 1 ? "item" : "items"} succeeded${failed > 0 ? `, ${lost} failed` : ""}`;
}

/** Whether a call is due and is delayed only by its service's limits. */
export function waitsForLimit(call: Call, now: Date): boolean {
  return (
    call.isLimited &&
    call.awaitedService === undefined &&
    callStateOf(call, now) === "waiting" &&
    (call.errors.length === 0 || call.dueAt <= now)
  );
}

/** Whether a call succeeded, and waits for an operator to supply the result that could not be stored. */
export function hasUnstorableResult(call: Call): boolean {
  return call.status === "dead" && call.errors.at(-1)?.code === "UNSTORABLE_RESULT";
}

/** Whether a saga has accepted a cancellation, and has not begun to compensate because a call is still open. */
export function awaitsCancellation({ phase, phaseDetail }: Instance): boolean {
  return phaseDetail === "cancelling" && phase === "running";
}

/** Where a running saga is relative to its pivot; undefined if it has none, or has not reached it. */
export function pivotOf({ instance, chart }: Pick<Moment, "instance" | "chart">):
  | {
      readonly name: string;
      readonly isChild: boolean;
      readonly position: "open" | "paused" | "passed";
    }
  | undefined {
  const { pivot, steps = [] } = sagaModelOf(chart) ?? {};
  if (pivot === undefined || instance.status !== "active") return undefined;
  const isIn = (path: string): boolean =>
    instance.states.some((state) => `${state}.`.startsWith(`${path}.`));
  const { name } = pivot;
  const isChild = pivot.child !== undefined;
  if (
    steps.some((one) => one.isAfterPivot && isIn(`${SAGA_STATES.steps}.${one.group ?? one.name}`))
  )
    return { name, isChild, position: "passed" };
  if (!isIn(pivot.state)) return undefined;
  const isPaused =
    pivot.kind === "request"
      ? instance.states.some((state) => state === pivot.request.paused)
      : instance.calls.some(({ ref, status }) => ref === name && status === "dead");
  return { name, isChild, position: isPaused ? "paused" : "open" };
}

/** The error of a call's last failed attempt. */
export function lastErrorOf(call: Call): string | undefined {
  const error = call.errors.at(-1);
  return error && (error.message || error.name);
}

/** An open dead letter of the instance itself, other than those that its diagnosis only mentions. */
export function findBlockingLetter(
  { letters }: Instance,
  noteIds: readonly string[],
): Instance["letters"][number] | undefined {
  return letters.find(
    ({ id, own, resolvedAt }) => own && resolvedAt === null && !noteIds.includes(id),
  );
}
