import type { ProjectDefinition } from "./project.ts";
import { requestWarningsOf } from "./request-delivery.ts";
import { maskedInputWarningsOf } from "./searchable-fields.ts";
import { renamedLimitsOf, replacedSettingsOf } from "./shared-settings.ts";

/** What may be intended, and loses nothing if it is not, one sentence each. `refuseMistakes` has the rest. */
export function projectWarningsOf(project: ProjectDefinition): readonly string[] {
  const ofMachines = project.machines.flatMap((machine) => [
    ...(machine.logic.warnings ?? []),
    ...replacedSettingsOf(machine),
    ...renamedLimitsOf(machine),
    ...requestWarningsOf(project, machine),
  ]);
  return [...ofMachines, ...maskedInputWarningsOf(project)];
}
