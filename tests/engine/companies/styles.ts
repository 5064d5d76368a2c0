import { type Company, getMachine, type Machine } from "./company.ts";
import { createDice } from "./dice.ts";
import { ID_STYLES, type IdStyle } from "./ids.ts";
import { doneEvent, failedEvent, needsData, wiresOf } from "./wiring.ts";

/** `xstate` emits literal events where they need no data. `computed` emits every event from a function, and lists it in `emits`. */
export const MACHINE_STYLES = ["json", "saga", "xstate", "computed"] as const;
export type MachineStyle = (typeof MACHINE_STYLES)[number];

/** One way to build a company. */
export interface Variant {
  readonly ids: IdStyle;
  readonly machines: MachineStyle | "mixed";
}

/** Each id style once. The machine styles rotate with the seed, so that five seeds have every pair. */
export function variantsOf(seed: number): readonly Variant[] {
  const styles = [...MACHINE_STYLES, "mixed"] as const;
  return ID_STYLES.map((ids, at) => ({
    ids,
    machines: styles[(seed + 2 * at) % styles.length] ?? "mixed",
  }));
}

/** How a machine is written: as the variant asks, unless that style cannot express it. */
export function styleOf(company: Company, variant: Variant, machine: Machine): MachineStyle {
  if (machine.role === "child") return "saga";
  const wanted =
    variant.machines === "mixed"
      ? createDice(`style ${company.seed} ${machine.id}`).pick(MACHINE_STYLES)
      : variant.machines;
  if (wanted === "saga" && canBeSaga(company, machine)) return wanted;
  if (wanted === "xstate" || wanted === "computed") return wanted;
  return machine.steps.some(({ kind }) => kind === "child") ? "xstate" : "json";
}

/** A saga cannot loop, and only the events of its end have data. */
function canBeSaga(company: Company, machine: Machine): boolean {
  const wires = wiresOf(company);
  const ends = [doneEvent(machine), failedEvent(machine)];
  return (
    machine.role !== "shared" &&
    machine.role !== "batch" &&
    !machine.loops &&
    !machine.steps.some(
      (step) => step.kind === "await" && getMachine(company, step.machineId).loops,
    ) &&
    wires.every(
      ({ from, event }) => from !== machine || ends.includes(event) || !needsData(wires, event),
    )
  );
}
