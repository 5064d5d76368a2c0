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

/** Only a saga in trouble has a ledger. For any other, only the children that it waits for matter. */
function reachedChildrenOf({ chart, ledger, calls }: InstanceFacts): readonly string[] {
  const saga = sagaModelOf(chart);
  if (saga === undefined) return childSagasOf(chart);
  return [
    ...calls.flatMap(({ child }) => child?.machineId ?? []),
    ...(ledger ?? []).flatMap(({ step }) => saga.calls.get(step)?.child ?? []),
  ];
}
