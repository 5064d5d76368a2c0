import { parseChart } from "../../charts/parse-chart.ts";
import { machineIdOf } from "../../projects/machine-names.ts";
import type { MachineDefinition, ProjectDefinition } from "../../projects/project.ts";
import { hasSagaLogic, sagaModelOf } from "../../sagas/saga-model.ts";

/** One sentence that names the sagas which compensate and set no retry or error policy; undefined if there are none. */
export function describeUnguardedSagas({ machines }: ProjectDefinition): string | undefined {
  const names = machines.filter(isUnguarded).map((saga) => `'${machineIdOf(saga)}'`);
  if (names.length === 0) return undefined;
  const who =
    names.length === 1 ? `saga ${names[0]} compensates` : `sagas ${names.join(", ")} compensate`;
  return `${who} after one failed attempt, even if it was a bug or may have taken effect; consider defineSaga instead of sagaBuilder`;
}

function isUnguarded({ chart, logic, services = {} }: MachineDefinition): boolean {
  if (!hasSagaLogic(logic) || "unrecognizedErrors" in logic || logic.pauseOn || logic.retries)
    return false;
  if (Object.values(logic.steps ?? {}).some(({ retry, pauseOn }) => retry ?? pauseOn)) return false;
  if (Object.values(services).some(({ retry }) => retry !== undefined)) return false;
  // The options concern calls. A saga of only requests, waits and children has none.
  const calls = [...(sagaModelOf(parseChart(chart))?.calls.values() ?? [])];
  return calls.some(({ child, compensation }) => child === undefined && compensation !== undefined);
}
