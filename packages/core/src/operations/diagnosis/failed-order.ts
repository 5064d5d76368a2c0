// An order that has ended without success is the answer. The machines that still wait, because nothing has notified them, are notes.

import { sagaModelOf } from "../../sagas/saga-model.ts";
import { isTerminated } from "../../sagas/saga-state.ts";
import type { FoundCause } from "./diagnosis.ts";
import { namesItsMachine } from "./diagnosis-text.ts";
import { linkedMachines } from "./machine-links.ts";
import type { InstanceFacts, SubjectFacts } from "./subject-facts.ts";

const isSaga = ({ chart }: InstanceFacts): boolean => sagaModelOf(chart) !== undefined;

/**
 * Those of a subject's instances that have been undone, and are no mere part of another, as a payment is of its order. A
 * cart that had ended before its order started does not count as that other one.
 *
 * @param own - oldest first
 */
export function failedOrdersOf(
  facts: SubjectFacts,
  own: readonly InstanceFacts[],
): InstanceFacts[] {
  return own.filter(
    (one, at) =>
      ["compensated", "cancelled"].includes(one.phase) &&
      !isTerminated(one, isSaga(one)) &&
      !own
        .slice(0, at)
        .some(
          (older) =>
            (older.status === "active" || older.updatedAt > one.startedAt) &&
            linkedMachines(facts, older.machineId, "downstream").has(one.machineId),
        ),
  );
}

/** Whether an active instance, which has these causes, only waits for what would have followed if the order had gone on. */
export function isLeftWaiting(
  facts: SubjectFacts,
  order: InstanceFacts,
  instance: InstanceFacts,
  causes: readonly FoundCause[],
): boolean {
  const { machineId, subject, phase, isCancelling } = instance;
  if (phase !== "running" || isCancelling || !causes.every(isWait)) return false;
  if (subject === facts.subject && namesItsMachine(instance)) return false;
  const isPart = linkedMachines(facts, order.machineId, "downstream").has(machineId);
  // As in `withoutListeners`, which decides the status in lists.
  const isListener =
    subject === order.subject &&
    isSaga(order) &&
    !isSaga(instance) &&
    !linkedMachines(facts, machineId, "downstream").has(order.machineId);
  // A machine that has reacted to the end, as by asking for a refund, is finishing the order.
  return (
    (isPart || isListener) && !(hasReacted(facts, order, instance) && causes.some(isUnfinishedWork))
  );
}

function isWait({ problem }: FoundCause): boolean {
  return ["awaits-event", "awaits-timer", "dead-end", "unexplained"].includes(problem.kind);
}

/** An instance that only listens for a further event does not keep a story open. */
export function isUnfinishedWork({ status, problem }: FoundCause): boolean {
  if (status === "finished") return false;
  if (problem.kind === "awaits-event")
    return ["external", "missed"].includes(problem.producer) || problem.step !== undefined;
  return problem.kind !== "unexplained" && problem.kind !== "stuck";
}

/** Whether an instance has taken an event with which the order announced its end, or a later one of any machine. */
function hasReacted(
  { events }: SubjectFacts,
  order: InstanceFacts,
  { consumed = [] }: InstanceFacts,
): boolean {
  const revision = order.turnedBy?.revision ?? order.revision;
  const ends = events.filter(
    (one) =>
      one.machineId === order.machineId &&
      one.subject === order.subject &&
      (one.revision ?? 0) >= revision,
  );
  return events.some(
    ({ seq = "0", id, machineId }) =>
      machineId &&
      consumed.includes(`${seq} ${id}`) &&
      ends.some((end) => BigInt(end.seq ?? 0) <= BigInt(seq)),
  );
}
