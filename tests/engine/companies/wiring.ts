// The events between a company's machines, under names that do not depend on how a machine is written.

import {
  type Company,
  findAwaitingStep,
  findStarter,
  getMachine,
  type Machine,
  type OutsideStep,
} from "./company.ts";

/** An event of one machine that another consumes. */
export interface Wire {
  readonly from: Machine;
  readonly to: Machine;
  readonly event: string;
  readonly purpose: "start" | "answer" | "exit" | "retry";
  readonly isKeyed: boolean;
}

export const CANCELLED = "customer.cancelled";
/** Cancels a chart's order during a call. */
export const WITHDRAWN = "customer.withdrew";

/** A machine that no order uses, and its events. */
export const PREORDER = {
  id: "preorder",
  placed: "customer.preorderPlaced",
  cancelled: "customer.preorderCancelled",
} as const;

export function canBeWithdrawn({ role, steps }: Machine): boolean {
  return role === "order" && steps.some(({ kind }) => kind === "call");
}

/** What a machine publishes once it has completed that many steps. */
export function progressEvent({ id, steps }: Machine, stepsDone: number): string {
  if (stepsDone === steps.length) return `${id}.completed`;
  return `${id}.${steps[stepsDone - 1]?.name ?? "accept"}Done`;
}

export const doneEvent = ({ id }: Machine): string => `${id}.completed`;
export const failedEvent = ({ id }: Machine): string => `${id}.failed`;
export const retryEvent = ({ id }: Machine): string => `${id}.declined`;

export const releaseEvent = ({ id }: Machine): string => `depot.${id}.released`;

/** The event with which a partner starts, opens or closes an instance. */
export function shopEvent({ id }: Machine, what: "Opened" | "Closed"): string {
  return `shop.${id}${what}`;
}

export function partnerEvent({ id }: Machine, step: OutsideStep, isDeclined = false): string {
  return `${step.partner}.${id}.${step.name}${isDeclined ? "Declined" : ""}`;
}

/** The event that gives a machine an order. */
export function startEvent(company: Company, machine: Machine): string {
  const starter = findStarter(company, machine);
  if (starter === undefined) return shopEvent(machine, "Opened");
  return progressEvent(starter, machine.starter?.stepsDone ?? 0);
}

export function hasWaits({ steps }: Machine): boolean {
  return steps.some(({ kind }) => kind === "outside" || kind === "await");
}

/** The event that cancels a machine's waits. */
export function findCancellation(company: Company, machine: Machine): string | undefined {
  if (!machine.isCancellable || !hasWaits(machine)) return undefined;
  if (machine.role === "order") return CANCELLED;
  const starter = findStarter(company, machine);
  return starter?.role === "order" && findCancellation(company, starter)
    ? failedEvent(starter)
    : undefined;
}

export function canFail(company: Company, machine: Machine): boolean {
  return (
    findCancellation(company, machine) !== undefined ||
    machine.steps.some(
      (step) =>
        ("hasDeadline" in step && step.hasDeadline) ||
        (step.kind === "await" && canFail(company, getMachine(company, step.machineId))),
    )
  );
}

export function wiresOf(company: Company): readonly Wire[] {
  return company.machines.flatMap((machine): Wire[] => {
    const starter = findStarter(company, machine);
    if (starter === undefined || machine.role === "child") return [];
    const down = { from: starter, to: machine, isKeyed: machine.isKeyed };
    const up = { from: machine, to: starter, isKeyed: machine.isKeyed };
    const wires: Wire[] = [{ ...down, event: startEvent(company, machine), purpose: "start" }];
    if (findCancellation(company, machine) === failedEvent(starter))
      wires.push({ ...down, event: failedEvent(starter), purpose: "exit" });
    if (findAwaitingStep(company, machine) === undefined) return wires;
    wires.push({ ...up, event: doneEvent(machine), purpose: "answer" });
    if (canFail(company, machine))
      wires.push({ ...up, event: failedEvent(machine), purpose: "exit" });
    if (machine.loops) wires.push({ ...up, event: retryEvent(machine), purpose: "retry" });
    return wires;
  });
}

/** Whether an event must carry the order's ids. A saga's step events and a literal `emit` have no data. */
export function needsData(wires: readonly Wire[], event: string): boolean {
  const usesData = (machine: Machine): boolean =>
    machine.steps.some(({ kind }) => kind === "child") ||
    wires.some((wire) => wire.from === machine && needsData(wires, wire.event));
  return wires.some(
    (wire) =>
      wire.event === event && (wire.isKeyed || (wire.purpose === "start" && usesData(wire.to))),
  );
}
