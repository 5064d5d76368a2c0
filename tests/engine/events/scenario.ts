// What senders, operators and workers do, and when.

import type { Death } from "../delivery/mortal-engine.ts";
import { createDice, type Dice, times } from "../simulation/scenario.ts";
import {
  CANCEL,
  drawMachine,
  EVENT_TYPES,
  knows,
  type Machine,
  OPEN,
  START,
  UNKNOWN,
} from "./machines.ts";

/** An event that is kept in one period is still kept in the next, and has expired by that period's checkpoint. */
const PERIOD_MS = 14 * 60_000;
const CHECKPOINT_MS = 90_000;
const TICK_MS = 2_000;
const TICKS_PER_PERIOD = 6;
const BUSY_PERIODS = 4;
const QUIET_PERIODS = 3;

/** The data of an event that reuses the id of another. */
export const CHANGED_DATA = "ref=changed";

export interface Event {
  readonly type: string;
  /** One field, such as `ref=a` or `id=a`; empty for an event without data. */
  readonly data: string;
  /** A routed event always has an id. */
  readonly id?: string | undefined;
  readonly isRouted?: boolean;
}

export type Move =
  | { readonly kind: "send"; readonly event: Event; readonly waits: boolean }
  /** `position` selects one of the subject's open dead letters. */
  | { readonly kind: "replay" | "resolve"; readonly position: number };

export interface Order {
  readonly subject: string;
  readonly machine: Machine;
  /** By the index of their tick. */
  readonly moves: ReadonlyMap<number, Move>;
  /** How many ticks each of its calls takes. */
  readonly callTicks: number;
  /** Whether the first attempt of its first action fails. */
  readonly hasFlakyAction?: boolean;
}

export interface Tick {
  readonly atMs: number;
  /** Whether no worker runs. */
  readonly isOutage?: boolean;
  /** Whether every order is observed, and not only those that move. */
  readonly isCheckpoint?: boolean;
  /** Where the worker crashes while it handles this tick's moves. Another takes over within the tick. */
  readonly death?: Death | undefined;
  readonly deploys?: boolean;
}

export interface Scenario {
  readonly machines: readonly Machine[];
  readonly orders: readonly Order[];
  readonly ticks: readonly Tick[];
}

/** How an event appears in a dead letter and in a failure's message, such as `A(ref=a)#e1`. */
export function labelOf({ type, data, id }: Event): string {
  return `${type}(${data})${id === undefined ? "" : `#${id}`}`;
}

export function drawScenario(seed: number, machineCount: number, ordersEach: number): Scenario {
  const dice = createDice("events", seed);
  const machines = times(machineCount, (at) => drawMachine(dice, at));
  const ticks = drawTicks(dice);
  const orders = machines.flatMap((machine) =>
    times(ordersEach, (at) => drawOrder(dice, `${machine.name}-${at}`, machine, ticks)),
  );
  return { machines, orders, ticks };
}

/** An order with one move in each tick, if any. A client waits for the answer to an event with an id. */
export function orderOf(
  subject: string,
  machine: Machine,
  script: readonly (Event | Move | undefined)[],
): Order {
  const moves = script.flatMap((one, at): [number, Move][] =>
    one
      ? [[at, "kind" in one ? one : { kind: "send", event: one, waits: !one.isRouted && !!one.id }]]
      : [],
  );
  return { subject, machine, moves: new Map(moves), callTicks: 1 };
}

/** The ticks of a run without faults. */
export function calmTicks(): readonly Tick[] {
  return times(BUSY_PERIODS + QUIET_PERIODS, (period) => [
    ...times(period < BUSY_PERIODS ? TICKS_PER_PERIOD : 1, (at) => ({
      atMs: period * PERIOD_MS + at * TICK_MS,
    })),
    { atMs: period * PERIOD_MS + CHECKPOINT_MS, isCheckpoint: true },
  ]).flat();
}

const BUSY_TICKS = BUSY_PERIODS * (TICKS_PER_PERIOD + 1);

function drawTicks(dice: Dice): readonly Tick[] {
  const outageFrom = dice.int(1, BUSY_TICKS - 1);
  const outageTo = Math.min(outageFrom + dice.pick([0, 3, 3, 12]), BUSY_TICKS);
  const [deployAt, ...crashesAt] = times(3, () => dice.int(1, BUSY_TICKS - 1));
  return calmTicks().map((tick, at) => {
    if (at >= outageFrom && at < outageTo) return { atMs: tick.atMs, isOutage: true };
    const death = { atCall: dice.int(1, 14), isCarriedOut: dice.chance(0.5) };
    return { ...tick, deploys: at === deployAt, death: crashesAt.includes(at) ? death : undefined };
  });
}

function drawOrder(dice: Dice, subject: string, machine: Machine, ticks: readonly Tick[]): Order {
  const hasIds = dice.chance(0.8);
  const routedTypes = [START, CANCEL, UNKNOWN, ...EVENT_TYPES].filter(
    () => hasIds && dice.chance(0.5),
  );
  const types = EVENT_TYPES.filter((type) => knows(machine, type));
  const sent: Event[] = [];
  const startDice = createDice("starts", subject);
  const create = (type: string, data: string): Event => {
    const isRouted = type === OPEN || routedTypes.includes(type);
    const hasId = isRouted || (hasIds && type !== START && dice.chance(0.6));
    return { type, data, isRouted, id: hasId ? `${subject}-e${sent.length}` : undefined };
  };
  const drawData = () => dice.pick(["", "", "ref=a", "ref=a", "ref=b", "ref=c", "id=a", "id=b"]);
  const drawStart = (data: string) => create(machine.opensByRoute ? OPEN : START, data);
  const drawEvent = (): Event => {
    const earlier = dice.chance(0.5) ? sent.at(-1) : dice.pick(sent);
    // A provider repeats its start under a new id, and adds a field when it redelivers that one.
    if (earlier?.id && earlier.data === "ref=a" && isStart(earlier) && startDice.chance(0.5))
      return sent.filter(isStart).length > 1
        ? { ...earlier, data: CHANGED_DATA }
        : drawStart(earlier.data);
    // A redelivery or a double click, and then an equal event that may have a new id.
    if (earlier && dice.chance(0.15)) return earlier;
    if (earlier && earlier.data !== CHANGED_DATA && dice.chance(0.15))
      return create(earlier.type, earlier.data);
    if (earlier?.id && earlier.type !== CANCEL && dice.chance(0.04))
      return { ...earlier, data: CHANGED_DATA };
    if (dice.chance(0.05)) return drawStart(dice.pick(["ref=a", "ref=b"]));
    if (dice.chance(knows(machine, CANCEL) ? 0.1 : 0.01)) return create(CANCEL, "");
    return create(dice.chance(0.02) ? UNKNOWN : dice.pick(types), drawData());
  };

  const moves = new Map<number, Move>();
  const startsAfter = dice.pick([0, 0, 0, 1, 1, 2, 4]);
  for (let at = dice.int(0, 8); at < BUSY_TICKS; at += dice.pick([1, 1, 1, 1, 2, 3, 7])) {
    const { isOutage, death, atMs = 0 } = ticks[at] ?? {};
    if (atMs % PERIOD_MS === CHECKPOINT_MS) continue;
    // The command of a crashed worker is taken over only in a later tick.
    if (!isOutage && !death && moves.size > 2 && dice.chance(0.2)) {
      const kind = dice.pick(["replay", "replay", "resolve"]);
      moves.set(at, { kind, position: dice.int(0, 9) });
      continue;
    }
    const event = sent.length === startsAfter ? drawStart("ref=a") : drawEvent();
    // Whether a client or a worker refuses a second start would depend on which starts are still pending.
    if (isOutage && event.type === START && !event.isRouted && sent.some(isStart)) continue;
    if (isOutage && event.data === CHANGED_DATA) continue;
    sent.push(event);
    moves.set(at, { kind: "send", event, waits: !isOutage && !event.isRouted && dice.chance(0.6) });
  }
  const callTicks = dice.pick([1, 1, 2, 15]);
  return { subject, machine, moves, callTicks, hasFlakyAction: dice.chance(0.2) };
}

function isStart({ type }: Event): boolean {
  return type === START;
}
