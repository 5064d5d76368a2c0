// The outside world. It places orders, and answers each instance that waits for it, except where a fault is planted.

import type { JsonObject } from "../../../packages/core/src/kernel/json.ts";
import {
  findAwaitingStep,
  findStarter,
  getMachine,
  isSamePlace,
  type Machine,
  ORDER,
  type Order,
  type OutsideStep,
  type Place,
} from "./company.ts";
import type { Message, Rows } from "./engine.ts";
import type { Run } from "./run.ts";
import { partnerEvent, releaseEvent, shopEvent } from "./wiring.ts";
import { nestingOf } from "./write-project.ts";

export interface Partners {
  /** What is sent before any order: the openings of shared instances, and the premature events. */
  prologue(orders?: readonly Order[]): Message[];
  /** The events that place these orders. A batch is uploaded with its first order. */
  place(orders: readonly Order[]): Message[];
  /** The answers that are due. Each is returned once. */
  answer(rows: Rows): Message[];
  /** The answers that were taken, once more, for the orders that are repeated. */
  repeat(): Message[];
  /** The valid event that an order's fault has replaced. */
  makeUp(order: Order): Message[];
}

export function isAtStep({ instances }: Rows, place: Place, step: string): boolean {
  return instances.some(
    (one) =>
      isSamePlace(one, place) &&
      one.isActive &&
      one.states.some((path) => path.split(".").includes(step)),
  );
}

/** Whether a shared machine holds an order's request. */
export function isHeld({ company, ids }: Run, rows: Rows, machine: Machine, order: Order): boolean {
  const [asker, step] = [findStarter(company, machine), findAwaitingStep(company, machine)];
  if (!machine.releases || !asker || !step) return false;
  return isAtStep(rows, ids.placeOf(asker, order), step.name);
}

export function createPartners(run: Run): Partners {
  const { company, variant, ids, providers } = run;
  const repeats: Message[] = [];
  const sent = new Set<string>();
  const isFirst = (...key: readonly unknown[]): boolean => sent.size < sent.add(key.join(" ")).size;
  const open = (machine: Machine, order: Order, data: JsonObject): Message[] => {
    const { subject } = ids.placeOf(machine, order);
    return isFirst(machine.id, subject)
      ? [{ type: shopEvent(machine, "Opened"), subject, data }]
      : [];
  };
  const reply = (
    order: Order,
    machine: Machine,
    step: OutsideStep,
    isDeclined = false,
  ): Message => {
    const { subject } = ids.placeOf(machine, order);
    return {
      type: partnerEvent(machine, step, isDeclined),
      subject: step.isKeyed ? ids.referenceOf(step.partner, order) : subject,
      data: { reference: subject, receipt: "R-1" },
    };
  };
  const planted = (order: Order): Message[] => {
    const machine = order.fault && getMachine(company, order.fault.machineId);
    const step = machine?.steps.find(({ name }) => name === order.fault?.step);
    return machine && step?.kind === "outside" ? [reply(order, machine, step)] : [];
  };
  const answerStep = (order: Order, machine: Machine, step: OutsideStep): Message[] => {
    const fault = order.fault?.machineId === machine.id ? order.fault : undefined;
    const kind = fault?.step === step.name ? fault.kind : undefined;
    const key = [order.index, machine.id, step.name];
    if (machine.loops && order.isDeclinedOnce && isFirst(...key, "declined"))
      return [reply(order, machine, step, true)];
    if (!isFirst(...key)) return [];
    const message = reply(order, machine, step);
    if (kind === "invalid")
      return [{ ...message, data: { reference: message.data.reference ?? null } }];
    if (kind !== undefined) return [];
    // An early event waits for its own round, because another subject could let the expected one overtake it.
    if (fault?.kind === "early" && isFirst(order.index, "early")) {
      sent.delete(key.join(" "));
      return planted(order);
    }
    if (order.isRepeated) repeats.push({ ...message, isRepeat: true });
    return [message];
  };
  const release = (order: Order, machine: Machine): Message[] => {
    const { subject } = ids.placeOf(machine, order);
    const message = { type: releaseEvent(machine), subject, data: { receipt: "R-1" } };
    const fault = !providers.restored.has(order.customer) && machine.releases?.[order.customer];
    if (!fault) return isFirst(order.index, machine.id) ? [message] : [];
    return fault === "invalid" && isFirst(subject, fault) ? [{ ...message, data: {} }] : [];
  };
  return {
    prologue: (orders = company.orders) =>
      orders.flatMap((order) => [
        ...company.machines.flatMap((one) => (one.isOpenedOutside ? open(one, order, {}) : [])),
        ...(order.fault?.kind === "premature" ? planted(order) : []),
      ]),
    place: (orders) =>
      orders.flatMap((order) => {
        const machine = getMachine(company, ORDER);
        const origin = findStarter(company, machine);
        if (origin === undefined || order.isDirect)
          return open(machine, order, nest(ids.dataOf(order), nestingOf(company, variant, origin)));
        if (origin.role === "cart") return open(origin, order, ids.dataOf(order));
        const rows = company.orders.filter(
          ({ batch, isDirect }) => batch === order.batch && !isDirect,
        );
        return open(origin, order, { rows: rows.map(ids.dataOf) });
      }),
    answer: (rows) =>
      company.orders.flatMap((order) =>
        company.machines.flatMap((machine) => [
          ...(isHeld(run, rows, machine, order) ? release(order, machine) : []),
          ...machine.steps.flatMap((step) =>
            step.kind === "outside" && isAtStep(rows, ids.placeOf(machine, order), step.name)
              ? answerStep(order, machine, step)
              : [],
          ),
        ]),
      ),
    repeat: () => repeats.splice(0),
    makeUp: planted,
  };
}

function nest(data: JsonObject, levels: number): JsonObject {
  return levels === 0 ? data : { input: nest(data, levels - 1) };
}
