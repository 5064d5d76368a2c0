import { parseChart } from "../charts/parse-chart.ts";
import { machinesOf } from "../charts/xstate/loaded-machine.ts";
import { machineIdOf } from "../projects/machine-names.ts";
import { versionsOf } from "../projects/machine-versions.ts";
import type { MachineDefinition } from "../projects/project.ts";
import { hasSagaLogic, sagaModelOf } from "../sagas/saga-model.ts";
import { serviceOfGroup } from "../sagas/saga-names.ts";
import { targetsOfService } from "./gates.ts";

/** A service, and the name by which operators know it: that of its step in a saga, and otherwise its own. */
interface NamedService {
  readonly name: string;
  readonly src: string;
}

/**
 * The targets that the calls of a machine and its `previous` versions can wait for: each step or service, with the targets
 * of its named limits. Workers register them, because a chart does not name its limits.
 */
export function gateTargetsOf(machine: MachineDefinition): Record<string, readonly string[]> {
  const targets: Record<string, readonly string[]> = {};
  for (const version of versionsOf(machine)) {
    for (const { name, src } of servicesOf(version)) {
      if (Object.hasOwn(version.logic.children ?? {}, src)) continue; // a child saga has its own steps
      const [own, ...limit] = targetsOfService(machineIdOf(machine), name, version.services?.[src]);
      targets[own] = [...new Set([...(targets[own] ?? []), ...limit])];
    }
  }
  return targets;
}

function servicesOf({ chart, logic }: MachineDefinition): readonly NamedService[] {
  if (logic.xstate)
    return machinesOf(logic.xstate)
      .flatMap(({ actors }) => [...actors.values()])
      .flatMap(({ name, kind }) => (kind === "promise" ? { name, src: name } : []));
  const saga = hasSagaLogic(logic) ? sagaModelOf(parseChart(chart)) : undefined;
  if (saga === undefined)
    return Object.keys(logic.services ?? {}).map((src) => ({ name: src, src }));
  const compensations = saga.compensations.flatMap(({ step, src, request }) =>
    request ? [] : { name: step, src },
  );
  return [...saga.calls.values(), ...compensations].map(({ name, src }) => ({
    name,
    src: serviceOfGroup(src) ?? src,
  }));
}
