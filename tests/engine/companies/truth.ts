// What is true of an order. It follows from the company, the providers' books and the engine's rows.

import {
  type Fault,
  findAwaitingStep,
  findStarter,
  getMachine,
  isSamePlace,
  type Machine,
  ORDER,
  type Order,
  type Place,
} from "./company.ts";
import type { Rows } from "./engine.ts";
import { isAtStep, isHeld } from "./partners.ts";
import type { Run } from "./run.ts";
import { styleOf } from "./styles.ts";
import { CANCELLED, findCancellation, partnerEvent, releaseEvent } from "./wiring.ts";

/** A planted fault that has taken effect. */
export interface Obstacle {
  readonly kind: Fault["kind"];
  readonly at: Place;
  readonly step: string;
  /** The partner's events of which the answer must name one. */
  readonly events: readonly string[];
  readonly letterIds: readonly string[];
  /** The instances that lead to it, from the order down. */
  readonly above: readonly Place[];
  /** Whether each of them is waiting for the next. */
  readonly isAwaited: boolean;
  /** Whether one of them, or the instance itself, computes its events. */
  readonly isComputed: boolean;
  /** Set if the event would end a chart that a cancellation would end too, so that the chart does not show which is expected. */
  readonly isTied?: boolean;
  /** Set if it is another order's call, behind which this order waits in a shared instance. */
  readonly isAhead?: true;
  /** Set if a shared instance holds the order, because the partner's release is withheld or invalid. */
  readonly isRelease?: true;
  /** Set if the order has ended, and only its notice to a shared instance waits. The order may then count as finished. */
  readonly isOptional?: true;
  /** Set for a premature event whose instance has not reached the step, so that a replay would be early too. */
  readonly isUnreached?: true;
  /** Set for a premature event under a subject that none of the order's instances has yet. Nothing stored ties it to the order. */
  readonly isUntraceable?: boolean;
}

export interface Truth {
  readonly order: Place;
  /** Empty if the order has finished. */
  readonly obstacles: readonly Obstacle[];
  /** The existing instances that serve only this order, without its cart and child sagas. */
  readonly own: readonly Place[];
  /** The cart that it came from, if any. */
  readonly carts: readonly Place[];
  /** Those that it has in common with other orders: shared instances, and its batch. */
  readonly common: readonly Place[];
  /** Those of other orders, and the instances that their dead letters were addressed to. */
  readonly foreign: readonly Place[];
  readonly instances: readonly Place[];
  readonly letters: Rows["letters"];
  /** The dead letters of the repeated events of the order and its cart, which stop nothing. */
  readonly repeats: Rows["letters"];
}

export function truthOf(run: Run, rows: Rows, order: Order): Truth {
  const { company, ids, providers } = run;
  const exists = (place: Place): boolean => rows.instances.some((one) => isSamePlace(one, place));
  const placesOf = (...roles: Machine["role"][]): Place[] =>
    company.machines
      .filter(({ role }) => roles.includes(role))
      .map((one) => ids.placeOf(one, order));
  const own = placesOf("order", "part", "follower");
  const common = placesOf("shared", ...(order.isDirect ? [] : (["batch"] as const)));
  const called = providers.books.filter((attempt) => attempt.order === order);
  const carts = placesOf("cart");
  const allowed = [...own, ...common, ...carts, ...called];
  return {
    order: ids.placeOf(getMachine(company, ORDER), order),
    obstacles: [
      ...ownObstacles(run, rows, order),
      ...obstaclesAhead(run, rows, order),
      ...missingReleases(run, rows, order),
    ],
    own: own.filter(exists),
    carts: carts.filter(exists),
    common: common.filter(exists),
    foreign: [...rows.instances, ...rows.letters].filter(
      (place) => !allowed.some((one) => isSamePlace(one, place)),
    ),
    instances: rows.instances,
    letters: [...rows.letters, ...rows.repeats],
    repeats: rows.repeats.filter((letter) =>
      [...own, ...carts].some((one) => isSamePlace(one, letter)),
    ),
  };
}

function ownObstacles(run: Run, rows: Rows, order: Order): Obstacle[] {
  const { company, variant, ids, providers } = run;
  const { fault } = order;
  if (fault === undefined || providers.fixed.has(order)) return [];
  const machine = getMachine(company, fault.machineId);
  const step = machine.steps.find(({ name }) => name === fault.step);
  if (step?.kind !== "outside") {
    const failure = providers.books.find((one) => one.order === order && one.hasFailed);
    return failure === undefined ? [] : [obstacleAt(run, rows, order, fault, failure)];
  }
  const isSaga = styleOf(company, variant, machine) === "saga";
  if (fault.kind === "early" && (machine.defers || isSaga)) return [];
  const at = ids.placeOf(machine, order);
  // Only a chart that computes its events hides which of a loop's two answers leads on.
  const isHidden = machine.loops && styleOf(company, variant, machine) === "computed";
  const events = [
    partnerEvent(machine, step),
    ...(isHidden ? [partnerEvent(machine, step, true)] : []),
  ];
  const isTied =
    !isSaga && step === machine.steps.at(-1) && findCancellation(company, machine) === CANCELLED;
  const obstacle = { ...obstacleAt(run, rows, order, fault, at), events, isTied };
  if (isAtStep(rows, at, step.name)) return [obstacle];
  if (fault.kind !== "premature") return [];
  const isUntraceable = !company.machines
    .map((one) => ids.placeOf(one, order))
    .some(
      (one) => one.subject === at.subject && rows.instances.some((row) => isSamePlace(row, one)),
    );
  return [{ ...obstacle, isAwaited: false, isUnreached: true, isUntraceable }];
}

/** The partner's event is the only one that helps, so computed events get no exemption here. */
function missingReleases(run: Run, rows: Rows, order: Order): Obstacle[] {
  if (run.providers.restored.has(order.customer)) return [];
  return run.company.machines.flatMap((machine) => {
    const kind = machine.releases?.[order.customer];
    if (kind === undefined || !isHeld(run, rows, machine, order)) return [];
    const fault = { kind, machineId: machine.id, step: "open" };
    const obstacle = obstacleAt(run, rows, order, fault, run.ids.placeOf(machine, order));
    return { ...obstacle, events: [releaseEvent(machine)], isComputed: false, isRelease: true };
  });
}

/** The failed calls of other orders in the shared instances that this order has asked, and that have not served it. */
function obstaclesAhead(run: Run, rows: Rows, order: Order): Obstacle[] {
  const { company, ids, providers } = run;
  return providers.books.flatMap((attempt): Obstacle[] => {
    const { fault } = attempt.order;
    if (
      !attempt.hasFailed ||
      !fault ||
      attempt.order === order ||
      providers.fixed.has(attempt.order)
    )
      return [];
    const machine = getMachine(company, attempt.machineId);
    const starter = findStarter(company, machine);
    if (machine.role !== "shared" || !starter || !isSamePlace(ids.placeOf(machine, order), attempt))
      return [];
    const asker = ids.placeOf(starter, order);
    const obstacle = { ...obstacleAt(run, rows, order, fault, attempt), isAhead: true } as const;
    const waiting = findAwaitingStep(company, machine);
    if (waiting !== undefined) return isAtStep(rows, asker, waiting.name) ? [obstacle] : [];
    const hasAsked = rows.instances.some((one) => isSamePlace(one, asker) && !one.isActive);
    const wasServed = providers.books.some(
      (one) => one.order === order && isSamePlace(one, attempt),
    );
    return hasAsked && !wasServed ? [{ ...obstacle, isOptional: true }] : [];
  });
}

function obstacleAt(run: Run, rows: Rows, order: Order, fault: Fault, at: Place): Obstacle {
  const { company, variant, ids } = run;
  const lineOf = (machine: Machine): Machine[] => {
    const starter = machine.role === "order" ? undefined : findStarter(company, machine);
    return [...(starter ? lineOf(starter) : []), machine];
  };
  const line = lineOf(getMachine(company, at.machineId));
  const above = line.slice(0, -1).map((machine) => ids.placeOf(machine, order));
  return {
    kind: fault.kind,
    at: { machineId: at.machineId, subject: at.subject },
    step: fault.step,
    events: [],
    letterIds: rows.letters.filter((one) => isSamePlace(one, at)).map(({ id }) => id),
    above,
    isAwaited: above.every((place, index) => {
      const step = findAwaitingStep(company, line[index + 1] as Machine);
      return step !== undefined && isAtStep(rows, place, step.name);
    }),
    isComputed: line.some((machine) => styleOf(company, variant, machine) === "computed"),
  };
}
