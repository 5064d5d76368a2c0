import { InvalidProjectError } from "./errors.ts";
import { machineIdOf } from "./machine-names.ts";
import type { MachineDefinition } from "./project.ts";

/**
 * @throws {InvalidProjectError} if a previous version belongs to another machine, or `compatibleWith` is not a list of
 *   versions
 */
export function requireMachineCode(machine: MachineDefinition, index: number): void {
  const { previous = [], compatibleWith = [] } = machine;
  if (!Array.isArray(compatibleWith) || compatibleWith.some((one) => typeof one !== "string")) {
    const problem = 'must be an array of versions, such as ["1"]';
    throw new InvalidProjectError(`machines[${index}].compatibleWith`, problem);
  }
  const id = machineIdOf(machine, index);
  for (const [at, { chart }] of previous.entries()) {
    if ((chart as { readonly id?: unknown } | null)?.id === id) continue;
    throw new InvalidProjectError(`machines[${index}].previous[${at}].chart.id`, `must be '${id}'`);
  }
}
