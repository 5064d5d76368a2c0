import { addedPaths } from "../../charts/added-fields.ts";
import type { Chart } from "../../charts/chart.ts";
import { parseChart } from "../../charts/parse-chart.ts";
import { assignedFieldsOf } from "../../charts/xstate/assigned-fields.ts";
import { derivedFactsOf } from "../../charts/xstate/derived-facts.ts";
import {
  type LoadedMachine,
  machinesOf,
  ROOT_MACHINE,
} from "../../charts/xstate/loaded-machine.ts";
import { contextsOf, contextText, fieldsText } from "../../instances/computed-context.ts";
import type { JsonValue } from "../../kernel/json.ts";
import type { MachineRuntime } from "./machine-runtime.ts";

/** A running instance's snapshot, and its first one unless that has expired. */
interface Snapshots {
  readonly snapshot: JsonValue;
  readonly start: { readonly snapshot: JsonValue } | null;
}

interface FieldChanges {
  /** Fields that instances hold, and that the new code does not set. */
  readonly removed: readonly string[];
  /** Fields that the new code sets, and that instances lack. */
  readonly added: readonly string[];
}

/**
 * Find a context that both loses and gains a field, which is what a rename looks like: the new code would read an
 * initial value instead of the stored one.
 *
 * @param sample - without it, only the initial contexts are compared
 * @returns a sentence fragment that follows "machine 'm' version 1"
 */
export function findRenamedFields(
  stored: Chart,
  { saga, definition, compiled }: MachineRuntime,
  sample: readonly Snapshots[] = [],
): string | undefined {
  if (saga !== undefined) return undefined;
  const { xstate } = definition.logic;
  for (const machine of xstate === undefined ? [undefined] : machinesOf(xstate)) {
    const name = machine?.name ?? "";
    const before =
      (name === ROOT_MACHINE ? stored : derivedFactsOf(stored)?.children[name])?.context ?? {};
    const after = (machine?.chart ?? parseChart(definition.chart)).context;
    const added = (compiled.internals.addedFields ?? [])
      .filter((field) => field.machine === name)
      .map(({ path }) => path.join("."));
    const removed = addedPaths([after], before).map((path) => path.join("."));
    const renamed = [{ removed, added }, machine && sampledChanges(machine, added, sample)].find(
      (changes) => changes?.removed.length && changes.added.length,
    );
    if (renamed !== undefined)
      return `has instances that store ${fieldsText(renamed.removed)} in ${contextText(name)}, where the new code has ${fieldsText(renamed.added)} instead`;
  }
  return undefined;
}

/**
 * The changes to fields without an initial value, which only the stored snapshots show.
 *
 * @param added - the fields that were added to the initial context
 */
function sampledChanges(
  { name, original }: LoadedMachine,
  added: readonly string[],
  sample: readonly Snapshots[],
): FieldChanges | undefined {
  const assigned = assignedFieldsOf(original);
  if (assigned === undefined) return undefined;
  const { context = {} } = original.config;
  const isComputed = typeof context === "function";
  const declared = [...assigned, ...(isComputed ? [] : Object.keys(context))];
  const fieldsOf = (snapshot: JsonValue): readonly string[] =>
    contextsOf(snapshot, name).flatMap((one) => Object.keys(one ?? {}));
  const held = sample.flatMap(({ snapshot }) => fieldsOf(snapshot));
  const setLater = sample.flatMap(({ snapshot, start }) => {
    // Without an actor's first context, a field that an action set cannot be distinguished from an initial one.
    if (start === null || contextsOf(start.snapshot, name).length === 0) return [];
    return without(fieldsOf(snapshot), fieldsOf(start.snapshot));
  });
  return added.length > 0
    ? { removed: without(held, declared), added }
    : { removed: without(setLater, declared), added: without(assigned, held) };
}

function without(all: readonly string[], others: readonly string[]): readonly string[] {
  return [...new Set(all)].filter((one) => !others.includes(one));
}
