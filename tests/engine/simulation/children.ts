// A child saga is an order of its own, so every rule applies to it. It joins the orders when it is first seen.
import { keyOfChild } from "../../../packages/core/src/kernel/share.ts";
import { type Order, type Step, stepsUpTo } from "./scenario.ts";

/** What a parent passes to its child. */
export interface ChildInput {
  readonly parent: string;
  readonly step: string;
  readonly saga: string;
  /** The parent's own input, because the parent may itself be a child that has made no call yet. */
  readonly above?: unknown;
}

/** The order with this subject. If it is a new child of one of the orders, it is added, with its parent's faults and operator. */
export function findOrder(orders: Order[], subject: string, input: unknown): Order | undefined {
  const known = orders.find((one) => one.subject === subject);
  if (known !== undefined) return known;
  const link = input as ChildInput | undefined;
  const order = link?.parent ? findOrder(orders, link.parent, link.above) : undefined;
  if (link === undefined || order === undefined) return undefined;
  const step = stepsUpTo(order.saga).find(
    ({ name, child }) => name === link.step && child?.name === link.saga,
  ) as Required<Step>;
  const child = { ...order, subject, saga: step.child, messages: [], parent: { order, step } };
  orders.push(child);
  return child;
}

export function descendsFrom({ parent }: Order, ancestor: Order): boolean {
  return (
    parent !== undefined && (parent.order === ancestor || descendsFrom(parent.order, ancestor))
  );
}

/** The key under which a saga lists an effect of its family: its own, or the subject of the child that leads to it. */
export function keyAt(
  saga: Order,
  { id, order }: { readonly id: string; readonly order: Order },
): string {
  return order === saga
    ? id
    : keyAt(saga, { id: keyOfChild(order.subject), order: order.parent?.order as Order });
}

export function rootOf(order: Order): Order {
  return order.parent ? rootOf(order.parent.order) : order;
}

/** Names what a step does for a customer, such as `o-1 parcels[2] pack`, whichever run, version or child does it. */
export function placeOf({ parent, subject }: Order, step: Step): string {
  const above = parent ? placeOf(parent.order, parent.step) : subject;
  return step.isWrapping ? above : `${above} ${step.name}`;
}
