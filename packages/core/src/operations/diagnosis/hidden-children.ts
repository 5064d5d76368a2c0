import { progressOf } from "../../ledger/entries/saga-progress.ts";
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

/** Leaves out the children of steps that a saga has not reached. */
function reachedChildrenOf({ chart, ledger, status, states }: InstanceFacts): readonly string[] {
  const saga = sagaModelOf(chart);
  if (saga === undefined) return childSagasOf(chart);
  const { steps, calls } = saga;
  const at = steps.findLastIndex(
    (step) => progressOf(step, { status, states, snapshot: undefined }).isAtStep,
  );
  const group = steps[at]?.group;
  // Only a saga in trouble has a ledger.
  const reached = steps.filter((step, index) =>
    ledger === undefined
      ? at < 0 || index <= at || (group !== undefined && step.group === group)
      : ledger.some((entry) => entry.step === step.name),
  );
  return reached.flatMap(({ name }) => calls.get(name)?.child ?? []);
}
