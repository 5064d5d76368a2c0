import { childSagasOf } from "../../sagas/chart-children.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import type { InstanceFacts, SubjectFacts } from "./subject-facts.ts";

/** The machines that these instances may have run as children, at any depth, and that were not read. */
export function hiddenBelow(
  { machines }: SubjectFacts,
  instances: readonly InstanceFacts[],
): string[] {
  const ids = new Set(instances.flatMap(reachedChildrenOf));
  const hidden: string[] = [];
  for (const id of ids) {
    const chart = machines.find(({ machineId }) => machineId === id)?.chart;
    if (chart === undefined) hidden.push(id);
    else for (const child of childSagasOf(chart)) ids.add(child);
  }
  return hidden;
}

/** Whether an instance is a saga in which nothing has gone wrong, and that waits for no child. */
export function hasIdleChildren({ chart, ledger, calls }: InstanceFacts): boolean {
  return sagaModelOf(chart) !== undefined && !ledger && !calls.some(({ child }) => child);
}

/** Only a ledger shows that a step's child has never started, and only a saga in trouble has one. */
function reachedChildrenOf({ chart, ledger }: InstanceFacts): readonly string[] {
  const saga = sagaModelOf(chart);
  if (saga === undefined || ledger === undefined) return childSagasOf(chart);
  return ledger.flatMap(({ step }) => saga.calls.get(step)?.child ?? []);
}
