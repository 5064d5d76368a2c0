// What a seed decides: the sagas, their orders, and what customers, operators and workers do in each turn.
import type { Death } from "../../delivery/mortal-engine.ts";
import { HOUR_MS } from "../../sagas/forward-shop.ts";
import { createDice, type Dice, times } from "../../simulation/scenario.ts";

export const TURN_MS = 20_000;
const TURNS_PER_SESSION = 8;
/** No worker runs between the sessions. They start within the default window, beyond it, and beyond the declared one. */
const SESSION_HOURS = [0, 5, 25, 80];
export const DEFAULT_WINDOW_MS = 23 * HOUR_MS;
export const DECLARED_WINDOW_MS = 48 * HOUR_MS;
/** The simulated times, from the scenario's start, at which customers and operators act. */
export const TURNS_MS: readonly number[] = SESSION_HOURS.flatMap((hours) =>
  times(TURNS_PER_SESSION, (at) => hours * HOUR_MS + at * TURN_MS),
);

const UNDOABLE_STAGES = [
  "step",
  "parallel",
  "forEach",
  "rounds",
  "payment",
  "skipped",
  "readOnly",
  "email",
  "sleep",
  "child",
  "children",
] as const;
export type Stage = (typeof UNDOABLE_STAGES)[number] | "undeclared" | "pivot";

export interface Saga {
  readonly name: string;
  /** Stage 2 is the step `s2`. */
  readonly stages: readonly Stage[];
  /** Without a declared window, the saga refunds by its steps' keys. With one, it refunds by the ids in their results. */
  readonly declaresWindow: boolean;
  readonly hasDefaultRetries: boolean;
}

export type Move =
  | "start"
  | "pay"
  | "cancel"
  | "undo"
  | "undoChild"
  | "dryRun"
  | "operatorUndo"
  | "forcedUndo"
  | "refundByHand"
  /** Act on the open dead letters, after checking the bank's books. */
  | "repair"
  /** The operator tries the next four without checking the books, and only on a saga that has been undone or cancelled. */
  | "restart"
  | "resume"
  | "rewind"
  | "replay"
  /** Rewind a saga that has been undone to its completion, whatever the dry run warns of. */
  | "rewindToCompleted";

export interface Order {
  readonly subject: string;
  readonly saga: Saga;
  readonly cents: number;
  /** The stage whose charges the bank declines. */
  readonly declinedStage?: number | undefined;
  /** The share of its requests that meet a fault. */
  readonly faultRate: number;
  /** By turn. The moves of one turn are concurrent. */
  readonly moves: ReadonlyMap<number, readonly Move[]>;
}

export interface Scenario {
  readonly seed: number;
  readonly sagas: readonly Saga[];
  readonly orders: readonly Order[];
  /** By turn. */
  readonly crashes: ReadonlyMap<number, Death>;
  readonly deployTurn?: number;
}

const MOVES: readonly (readonly Move[])[] = [
  ["undo"],
  ["undo"],
  ["undo", "undo"],
  ["undo", "operatorUndo"],
  ["cancel"],
  ["cancel", "undo"],
  ["undoChild"],
  ["dryRun"],
  ["operatorUndo"],
  ["forcedUndo"],
  ["forcedUndo", "forcedUndo"],
  ["refundByHand"],
  ["refundByHand"],
  ["refundByHand"],
  ["refundByHand", "undo"],
  ["undo", "refundByHand"],
];
const LATER_MOVES: readonly (readonly Move[])[] = [
  ...MOVES,
  ...times(4, (): readonly Move[] => ["repair"]),
  ...(["restart", "resume"] as const).flatMap((move) => [[move], [move]]),
  ["rewind"],
  ["rewindToCompleted"],
  ["replay"],
  ["replay"],
];

export function drawScenario(seed: number, sagaCount: number, orderCount: number): Scenario {
  const dice = createDice(seed, "undo");
  const sagas = times(sagaCount, (at) => drawSaga(dice, at, seed * sagaCount + at));
  const drawTurn = () => dice.int(0, TURNS_MS.length - 1);
  const drawDeath = (): Death => ({ atCall: dice.int(1, 25), isCarriedOut: dice.chance(0.5) });
  return {
    seed,
    sagas,
    orders: times(orderCount, (at) => drawOrder(dice, at, sagas[at % sagaCount] as Saga)),
    crashes: new Map(times(10, () => [drawTurn(), drawDeath()])),
    deployTurn: dice.int(1, 2 * TURNS_PER_SESSION),
  };
}

/** @param turn - selects one stage and the ending in rotation, because a small random sample could miss one */
function drawSaga(dice: Dice, at: number, turn: number): Saga {
  const stages: Stage[] = times(dice.int(1, 2), () => dice.pick(UNDOABLE_STAGES));
  const insert = (stage: Stage) => stages.splice(dice.int(0, stages.length), 0, stage);
  insert(UNDOABLE_STAGES[turn % UNDOABLE_STAGES.length] as Stage);
  insert("step");
  if (turn % 8 === 1) stages.push("pivot", ...(dice.chance(0.5) ? (["sleep"] as const) : []));
  if (turn % 8 === 3) stages.push("email");
  if (turn % 8 === 5) insert("undeclared");
  const [declaresWindow, hasDefaultRetries] = [dice.chance(0.5), dice.chance(0.25)];
  return { name: `saga${at}`, stages, declaresWindow, hasDefaultRetries };
}

function drawOrder(dice: Dice, at: number, saga: Saga): Order {
  const moves = new Map<number, readonly Move[]>();
  const add = (turn: number, added: readonly Move[]) =>
    turn < TURNS_MS.length && moves.set(turn, [...(moves.get(turn) ?? []), ...added]);
  const start = dice.pick([0, 0, 0, 1, 2]) * TURNS_PER_SESSION + dice.int(0, 3);
  add(start, ["start"]);
  if (saga.stages.includes("payment")) add(start + dice.pick([0, 1, 1, 2, 8]), ["pay"]);
  let turn = start + dice.pick([0, 1, 1, 2, 3, 4, 8, 8, 16]);
  for (const count of times(dice.int(1, 6), (count) => count)) {
    add(turn, dice.pick(count === 0 ? MOVES : LATER_MOVES));
    turn += dice.pick([1, 1, 1, 2, 3, 6]);
  }
  return {
    subject: `o-${at}`,
    saga,
    cents: 1_000 * (at + 1),
    declinedStage: dice.chance(0.1) ? saga.stages.lastIndexOf("step") : undefined,
    faultRate: dice.pick([0, 0, 0.15, 0.4]),
    moves,
  };
}
