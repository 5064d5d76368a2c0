import type { JsonValue } from "../kernel/json.ts";
import { SAGA_STATES } from "../sagas/saga-names.ts";
import { isUndoneAfterCompletion } from "../sagas/saga-state.ts";
import { runOf } from "./saga-snapshot.ts";
import type { Settlement, StepCommit } from "./step-commit.ts";

/**
 * The counters kept for each machine and relay, updated in the transaction that does the work:
 *
 * - `started`, and how instances ended: `completed`, `compensated`, `failed`, `cancelled`
 * - `undone`: completed sagas whose undo has begun. They remain among the `completed`, and do not end a second time.
 * - `retriedRuns`: completed sagas in which a step was retried
 * - `steps` taken, `published` envelopes, `consumed` deliveries (whatever their outcome)
 * - `retried`: deliveries that were scheduled for another attempt
 * - `deadLettered`: dead letters written, including repeat occurrences
 * - `calls`: service calls created; `callsRetried`: failed attempts that were retried; `callsFailed`: calls that ended
 *   with an error
 */
export const WORK_COUNTED = [
  "started",
  "completed",
  "compensated",
  "failed",
  "cancelled",
  "undone",
  "retriedRuns",
  "steps",
  "published",
  "consumed",
  "retried",
  "deadLettered",
  "calls",
  "callsRetried",
  "callsFailed",
] as const;

export type WorkCounted = (typeof WORK_COUNTED)[number];

/** The value of each work counter. */
export type WorkCounts = Readonly<Record<WorkCounted, number>>;

const ENDS = ["completed", "compensated", "failed", "cancelled"] as const;

const NO_WORK = Object.fromEntries(WORK_COUNTED.map((what) => [what, 0])) as WorkCounts;

/** All counters at zero. */
export function noWork(): Record<WorkCounted, number> {
  return { ...NO_WORK };
}

/** Count the work in commits by machine, in order of first appearance. Machines with nothing to count are omitted. */
export function countWork(commits: readonly StepCommit[]): ReadonlyMap<string, WorkCounts> {
  const byMachine = new Map<string, Record<WorkCounted, number>>();
  for (const commit of commits) {
    const counts = byMachine.get(commit.machineId) ?? noWork();
    addCommit(counts, commit);
    byMachine.set(commit.machineId, counts);
  }
  for (const [machineId, counts] of byMachine) {
    if (WORK_COUNTED.every((what) => counts[what] === 0)) byMachine.delete(machineId);
  }
  return byMachine;
}

function addCommit(counts: Record<WorkCounted, number>, commit: StepCommit): void {
  if (commit.instance?.expectedRevision === 0) counts.started += 1;
  if (isUndoneAfterCompletion(commit.instance?.snapshot)) addUndo(counts, commit);
  else addEnd(counts, commit.instance);
  if (commit.history !== undefined) counts.steps += 1;
  if (commit.start !== undefined) counts.consumed += 1;
  counts.published += commit.events.length;
  counts.calls += commit.effects.length;
  // A saga step retries with a new call. The store counts the retries of one call when it reschedules it.
  for (const { call } of commit.effects)
    if (call.earlierAttempts !== undefined) counts.callsRetried += 1;
  // A dead letter that may be a redelivered import is not counted here; the store counts it if it turns out to be new.
  for (const { delivery, resolution } of commit.deadLetters)
    if (delivery?.isFirst !== false && resolution === undefined) counts.deadLettered += 1;
  for (const { kind } of commit.settlements) {
    const counted = COUNTED_SETTLEMENTS[kind];
    if (counted !== undefined) counts[counted] += 1;
  }
}

const COUNTED_SETTLEMENTS: Readonly<Partial<Record<Settlement["kind"], WorkCounted>>> = {
  "delivery-done": "consumed",
  "delivery-retry": "retried",
  "effect-failed": "callsFailed",
  "effect-dead": "callsFailed",
};

function addEnd(counts: Record<WorkCounted, number>, instance: StepCommit["instance"]): void {
  if (instance === undefined || instance.status === "active") return;
  const end = ENDS.find((phase) => phase === instance.phase);
  if (end !== undefined) counts[end] += 1;
  if (end === "completed" && wasRetried(instance.snapshot)) counts.retriedRuns += 1;
}

function addUndo(
  counts: Record<WorkCounted, number>,
  { previousSnapshot, history }: StepCommit,
): void {
  if (isUndoneAfterCompletion(previousSnapshot)) return;
  counts.undone += 1;
  // If the saga's last step succeeded despite a pending undo, one transition both completes the saga and begins the undo.
  if (history?.entered.includes(SAGA_STATES.completed)) counts.completed += 1;
}

/** Whether any step of a saga was retried. Its run records that for calls, and its context's counters for requests. */
function wasRetried(snapshot: JsonValue): boolean {
  if (runOf(snapshot)?.wasRetried) return true;
  const { context } = snapshot as { readonly context?: unknown };
  if (typeof context !== "object" || context === null) return false;
  return Object.entries(context).some(
    ([name, value]) => name.startsWith("attempt_") && typeof value === "number" && value > 0,
  );
}
