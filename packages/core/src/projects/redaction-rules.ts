import { chainRedactors } from "../kernel/redaction/chain-redactors.ts";
import type { DeclaredNames, NameSource } from "../kernel/redaction/declared-names.ts";
import {
  findRedactionSettingsProblem,
  type RedactionSettings,
  redactorOf,
} from "../kernel/redaction/redaction-settings.ts";
import type { Redactor } from "../kernel/redaction/redactor.ts";
import { declaredNamesOf } from "../sagas/declared-names.ts";
import { machineIdOf } from "./machine-names.ts";
import { machineRedactionOf } from "./machine-settings.ts";
import type { MachineDefinition, ProjectDefinition } from "./project.ts";

/** A machine's redaction settings, or the project's if `machineId` is undefined. */
export interface RedactionRule {
  readonly machineId: string | undefined;
  readonly settings: RedactionSettings;
}

/** A rule as read from the database. Any release may have written it, so its settings are unvalidated. */
export interface StoredRule {
  readonly machineId: string | undefined;
  readonly settings: unknown;
}

/** The redactors for displaying a database's contents, which mix the data of many machines. */
export interface DisplayRedaction {
  /** The redactor for a machine's contexts and calls. Falls back to `shared` for an unregistered machine. */
  readonly of: (machineId: string | undefined) => Redactor;
  /** The redactor for data that belongs to no single machine, such as envelopes. It applies every rule. */
  readonly shared: Redactor;
}

type Rules = Pick<ProjectDefinition, "machines" | "redaction">;

/** A project's rules: its own, then one for each machine. A machine's settings replace the project's. */
export function redactionRulesOf(project: Rules): readonly RedactionRule[] {
  const machines = project.machines.map((machine, index) => ({
    machineId: machineIdOf(machine, index),
    settings: machineRedactionOf(machine, project.redaction),
  }));
  return [{ machineId: undefined, settings: project.redaction ?? {} }, ...machines];
}

/** The names that these machines and their previous versions declare. */
export function namesOfMachines(machines: readonly MachineDefinition[]): NameSource {
  const read = ({ chart, previous = [] }: MachineDefinition): readonly DeclaredNames[] => [
    declaredNamesOf(chart),
    ...previous.flatMap(read),
  ];
  let names: readonly DeclaredNames[] | undefined;
  return () => {
    names ??= machines.flatMap(read);
    return names;
  };
}

/** Create redactors from stored rules. Settings that this version does not recognize are replaced by the defaults. */
export function createDisplayRedaction(
  rules: readonly StoredRule[],
  names?: NameSource,
): DisplayRedaction {
  const made = new Map<string, Redactor>();
  const redactorFor = (settings: unknown) => {
    const usable = findRedactionSettingsProblem(settings) ? {} : (settings as RedactionSettings);
    const key = JSON.stringify(usable);
    const redactor = made.get(key) ?? redactorOf(usable, names);
    made.set(key, redactor);
    return redactor;
  };
  const own = new Map<string, Redactor>();
  for (const { machineId, settings } of rules) {
    const redactor = redactorFor(settings);
    if (machineId !== undefined) own.set(machineId, redactor);
  }
  const [first = redactorOf({}, names), ...others] = made.values();
  const shared = chainRedactors(first, ...others);
  return {
    of: (machineId) => (machineId === undefined ? undefined : own.get(machineId)) ?? shared,
    shared,
  };
}
