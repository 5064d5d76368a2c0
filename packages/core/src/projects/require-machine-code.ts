import { InvalidProjectError } from "./errors.ts";
import { machineIdOf } from "./machine-names.ts";
import type { MachineDefinition } from "./project.ts";

/** @throws {InvalidProjectError} if a policy names no service, or a previous version belongs to another machine */
export function requireMachineCode(machine: MachineDefinition, index: number): void {
  const { services = {}, previous = [] } = machine;
  const known = [machine, ...previous].flatMap(({ logic }) => [
    ...Object.keys(logic?.services ?? {}),
    ...Object.keys(logic?.actions ?? {}),
  ]);
  const unknown = Object.keys(services).find((name) => !known.includes(name));
  if (unknown !== undefined) {
    const names = Object.keys(machine.logic?.services ?? {}).map((name) => `'${name}'`);
    throw new InvalidProjectError(
      `machines[${index}].services.${unknown}`,
      `is not a service or action of the machine, whose services are: ${names.join(", ") || "none"}`,
    );
  }
  const id = machineIdOf(machine, index);
  for (const [at, { chart }] of previous.entries()) {
    if ((chart as { readonly id?: unknown } | null)?.id === id) continue;
    throw new InvalidProjectError(`machines[${index}].previous[${at}].chart.id`, `must be '${id}'`);
  }
}
