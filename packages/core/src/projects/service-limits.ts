import { machineIdOf } from "./machine-names.ts";
import type { MachineDefinition } from "./project.ts";

/** A service of which only so many calls may run at once, across all workers. */
export interface ServiceLimit {
  readonly machineId: string;
  readonly src: string;
  readonly concurrency: number;
}

/** The limits that these machines declare. */
export function serviceLimitsOf(machines: readonly MachineDefinition[]): readonly ServiceLimit[] {
  return machines.flatMap((machine) =>
    Object.entries(machine.services ?? {}).flatMap(([src, { concurrency }]) =>
      concurrency === undefined ? [] : [{ machineId: machineIdOf(machine), src, concurrency }],
    ),
  );
}
