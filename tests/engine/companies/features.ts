import { type Company, findAwaitingStep, getMachine, type Machine, ORDER } from "./company.ts";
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
      "shared that an order starts and that can end": isShared && canEnd && !isOpenedOutside,
      "shared that holds": machine.releases,
      "shared that holds, with computed events": machine.releases && styles.includes("computed"),
      loop: machine.loops,
      deadline: steps.some((step) => "hasDeadline" in step && step.hasDeadline),
      cancellation: findCancellation(company, machine),
    };
    return namesOf(flags);
  };
  const hasCart = company.machines.some(({ role }) => role === "cart");
  const faults = company.orders.flatMap(({ fault, isDirect, isRepeated }) => {
    if (fault === undefined) return "no fault";
    const { role, loops, isKeyed } = getMachine(company, fault.machineId);
    const isFromCart = hasCart && !isDirect && getMachine(company, ORDER).isKeyed;
    return namesOf({
      [fault.kind]: true,
      [`${fault.kind} with repeats`]: isRepeated,
      [`fault in ${role}`]: true,
      "wait in a loop": loops && fault.kind === "withheld",
      "failed follower of a cart's order":
        isFromCart && role === "follower" && isKeyed && fault.kind === "failing",
    });
  });
  return [...new Set([...company.machines.flatMap(ofMachine), ...faults])];
}

function namesOf(flags: Readonly<Record<string, unknown>>): string[] {
  return Object.entries(flags).flatMap(([name, isSet]) => (isSet ? name : []));
}
