import { type Company, findAwaitingStep, getMachine, type Machine } from "./company.ts";
import { styleOf, variantsOf } from "./styles.ts";
import { findCancellation, needsData, wiresOf } from "./wiring.ts";

/** What a company exercises in the variants of its seed. */
export function featuresOf(company: Company): string[] {
  const wires = wiresOf(company);
  const ofMachine = (machine: Machine): string[] => {
    const { role, steps, isKeyed, canEnd, isOpenedOutside } = machine;
    const styles = variantsOf(company.seed).map((variant) => styleOf(company, variant, machine));
    const answers = wires.filter(({ from, purpose }) => from === machine && purpose === "answer");
    const isShared = role === "shared";
    const flags = {
      [role]: true,
      "saga order": role === "order" && styles.includes("saga"),
      "saga part": role === "part" && styles.includes("saga"),
      "JSON part": role === "part" && styles.includes("json"),
      "literal emit":
        styles.includes("xstate") && answers.some(({ event }) => !needsData(wires, event)),
      "computed emit": styles.includes("computed") && answers.length > 0,
      [isKeyed ? "part by keyFrom" : "part by subject"]: role === "part",
      "partner by keyFrom": steps.some((step) => step.kind === "outside" && step.isKeyed),
      [canEnd ? "shared that can end" : "shared that cannot end"]: isShared,
      [isOpenedOutside ? "shared opened outside" : "shared started by an order"]: isShared,
      [findAwaitingStep(company, machine) ? "shared that answers" : "shared that listens"]:
        isShared,
      loop: machine.loops,
      deadline: steps.some((step) => "hasDeadline" in step && step.hasDeadline),
      cancellation: findCancellation(company, machine),
    };
    return Object.entries(flags).flatMap(([name, isSet]) => (isSet ? name : []));
  };
  const faults = company.orders.flatMap(({ fault }) => {
    if (fault === undefined) return "no fault";
    const { role, loops } = getMachine(company, fault.machineId);
    const isLoopWait = loops && fault.kind === "withheld";
    return [fault.kind, `fault in ${role}`, ...(isLoopWait ? ["wait in a loop"] : [])];
  });
  return [...new Set([...company.machines.flatMap(ofMachine), ...faults])];
}
