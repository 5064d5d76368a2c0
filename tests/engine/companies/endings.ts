// Further orders of a company that end, well or badly, and what happens around their end.

import {
  type Company,
  type Fault,
  findStarter,
  getMachine,
  isSamePlace,
  ORDER,
  type Order,
  type Place,
} from "./company.ts";
import type { Message, Rows } from "./engine.ts";
import type { RunningCompany } from "./run-company.ts";
import { styleOf } from "./styles.ts";
import { CANCELLED, findCancellation, PREORDER, WITHDRAWN } from "./wiring.ts";
import { ACCEPT, hasAcceptStep } from "./write-saga.ts";

/**
 * `pestered`: it completes. Its opening is then repeated with other data, and a cancellation reaches a machine that it never used.
 * `withdrawn`: it is cancelled while a call has failed. `expired`: a wait times out, and its event arrives afterwards.
 * `abandoned`: it is cancelled or times out while one of its parts waits for a partner.
 */
export const ENDING_KINDS = ["pestered", "withdrawn", "expired", "abandoned"] as const;
type EndingKind = (typeof ENDING_KINDS)[number];

export const REASON = "found it cheaper";

/** What is true of an order that has ended. It follows from what was sent, and from the engine's rows. */
export interface EndingTruth {
  readonly kind: EndingKind;
  readonly order: Order;
  readonly place: Place;
  readonly isSaga: boolean;
  /** The event that ended it badly, which gave `REASON`. */
  readonly event?: string | undefined;
  /** The open dead letters that change nothing about its outcome. */
  readonly notes: readonly string[];
  /** The notes of events that reached a part which was never started. A replay could still deliver those. */
  readonly undelivered?: readonly string[];
  /** The dead letter of a payment that nothing has refunded. */
  readonly payment?: string | undefined;
  /** Its other instances that are still active. */
  readonly waiting: readonly Place[];
  /** For `pestered`: the id of its opening, and the instances and dead letters of the machine that it never used. */
  readonly openingId?: string;
  readonly strays?: Pick<Rows, "instances" | "letters">;
  /** The stored errors of its calls, if a provider has received one. */
  readonly callErrors: readonly string[];
}

/** Where an order must stop for each ending that the company allows. */
function stopsOf(company: Company, isSaga: boolean): ReadonlyMap<EndingKind, Fault | undefined> {
  const machine = getMachine(company, ORDER);
  const stops = new Map<EndingKind, Fault | undefined>([["pestered", undefined]]);
  const first = isSaga && hasAcceptStep(company, machine) ? [ACCEPT] : [];
  for (const step of [...first, ...machine.steps].toReversed()) {
    const own = { machineId: ORDER, step: step.name };
    if (step.kind === "call")
      stops.set("withdrawn", { ...own, kind: isSaga ? "retried" : "failing" });
    if (step.kind === "outside" && step.hasDeadline)
      stops.set("expired", { ...own, kind: "withheld" });
    if (step.kind !== "await" || !(step.hasDeadline || findCancellation(company, machine)))
      continue;
    const part = getMachine(company, step.machineId);
    const wait = part.steps.find(({ kind }) => kind === "outside");
    if (wait) stops.set("abandoned", { kind: "withheld", machineId: part.id, step: wait.name });
  }
  return stops;
}

/** Place one more order for each ending, each for a new customer, and end it. */
export async function playEndings(running: RunningCompany): Promise<EndingTruth[]> {
  const { company, variant, ids, providers } = running;
  const machine = getMachine(company, ORDER);
  const isSaga = styleOf(company, variant, machine) === "saga";
  const isCancellable = findCancellation(company, machine) !== undefined;
  const orders = [...stopsOf(company, isSaga)].map(([kind, fault], at) => {
    const index = company.orders.length + at;
    const isDirect = kind === "pestered" || findStarter(company, machine)?.role !== "cart";
    const flags = { isDirect, isDeclinedOnce: false, isRepeated: false };
    const order: Order = { index, customer: index, batch: index, fault, ...flags };
    const isTimeout = kind === "expired" || (kind === "abandoned" && !isCancellable);
    const event = { withdrawn: WITHDRAWN, abandoned: CANCELLED }[kind as string];
    const isByOperator = kind === "withdrawn" && isSaga;
    const place = ids.placeOf(machine, order);
    return {
      kind,
      order,
      place,
      isTimeout,
      isByOperator,
      event: isTimeout || isByOperator ? undefined : event,
    };
  });
  const [opening] = await running.add(orders.map(({ order }) => order));
  for (const { kind, place, isTimeout, isByOperator, event } of orders) {
    const { subject } = place;
    const cancel = (type: string): Message => ({ type, subject, data: { reason: REASON } });
    if (isTimeout) await running.expire(place);
    if (isByOperator)
      await running.request({ kind: "instance", target: place, action: { kind: "compensate" } });
    if (event) await running.send([cancel(event)]);
    if (kind === "pestered" && opening)
      await running.send([
        { ...opening, data: { ...opening.data, isChanged: true } },
        cancel(PREORDER.cancelled),
      ]);
  }
  await running.proceed();
  const late = orders.flatMap(({ kind, order }) =>
    kind === "expired" ? running.makeUp(order) : [],
  );
  await running.send(late.map((message) => ({ ...message, id: "late-payment" })));
  const rows = await running.proceed();
  const truths: EndingTruth[] = [];
  for (const { kind, order, place, event } of orders) {
    const { own } = running.truthOf(order);
    const isOwn = (one: Place): boolean => own.some((each) => isSamePlace(each, one));
    const isStray = ({ machineId }: Place): boolean => machineId === PREORDER.id;
    // Nothing ties order 42 to preorder 42.
    const hasStray = kind === "pestered" && variant.ids !== "serial";
    const parts = company.machines.filter(({ role }) => role === "part" || role === "follower");
    const undelivered = rows.letters.filter(
      (one) => !isOwn(one) && parts.some((part) => isSamePlace(ids.placeOf(part, order), one)),
    );
    const letters = rows.letters.filter(
      (one) => isOwn(one) || undelivered.includes(one) || (hasStray && isStray(one)),
    );
    // Only a saga declares that the event of its wait must be compensated.
    const payment = letters.find(({ envelopeId }) => isSaga && envelopeId === "late-payment")?.id;
    const wasCalled = providers.books.some((one) => one.order === order && one.hasFailed);
    truths.push({
      ...{ kind, order, place, isSaga, event, payment },
      notes: letters.flatMap(({ id }) => (id === payment ? [] : id)),
      undelivered: undelivered.map(({ id }) => id),
      waiting: rows.instances.filter((one) => one.isActive && isOwn(one)),
      callErrors: wasCalled ? await running.callErrorsOf(place) : [],
      ...(kind === "pestered" && {
        openingId: opening?.id,
        strays: {
          instances: rows.instances.filter(isStray),
          letters: rows.letters.filter(isStray),
        },
      }),
    });
  }
  return truths;
}
