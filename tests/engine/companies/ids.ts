import { type Company, findStarter, type Machine, type Order, type Place } from "./company.ts";
import { digestOf } from "./dice.ts";

/** `serial`: each machine counts from about 40, so that order 42 and payment 42 belong to different customers. */
export const ID_STYLES = ["named", "uuid", "serial"] as const;
export type IdStyle = (typeof ID_STYLES)[number];

/** The ids of one run. */
export interface Ids {
  /** The instance of a machine that serves an order. The engine chooses the subject of a child saga. */
  placeOf(machine: Machine, order: Order): Place;
  /** The subject under which a partner knows an order. */
  referenceOf(partner: string, order: Order): string;
  /** The data that starts an order: `<machine>Id` for each machine. */
  dataOf(order: Order): Record<string, string>;
}

export function createIds(company: Company, style: IdStyle): Ids {
  const idOf = (kind: string, count: number): string => {
    const number = 40 + count + (digestOf(`${company.seed} ${kind}`).readUInt8() % 3);
    if (style !== "uuid") return style === "named" ? `${kind}-${number}` : String(number);
    const hex = digestOf(`${company.seed} ${kind} ${count}`).toString("hex");
    return hex.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, "$1-$2-4$3-8$4-$5");
  };
  const subjectOf = (machine: Machine, order: Order): string => {
    const starter = findStarter(company, machine);
    if (starter !== undefined && !machine.isKeyed) return subjectOf(starter, order);
    if (machine.role === "shared") return idOf(machine.id, order.customer);
    return idOf(machine.id, machine.role === "batch" ? order.batch : order.index);
  };
  return {
    placeOf: (machine, order) => ({ machineId: machine.id, subject: subjectOf(machine, order) }),
    referenceOf: (partner, order) => idOf(partner, order.index),
    dataOf: (order) =>
      Object.fromEntries(company.machines.map((one) => [`${one.id}Id`, subjectOf(one, order)])),
  };
}
