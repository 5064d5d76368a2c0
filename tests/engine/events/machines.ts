// Random charts and sagas, as plain descriptions. `project.ts` turns them into code, and `model.ts` interprets them.

import { type Dice, times } from "../simulation/scenario.ts";

export const START = "sagascope.start";
export const CANCEL = "sagascope.cancel";
/** The routed event that creates the instance of a chart with `opensByRoute`. */
export const OPEN = "OPEN";
/** An event that no machine knows. */
export const UNKNOWN = "Z";
export const EVENT_TYPES = ["A", "B", "C"] as const;
/** The data that every guard rejects. */
export const REJECTED_DATA = "ref=c";
/** One delay is shorter than the 15 minutes for which an event is kept, and one is longer. */
const DELAYS_MS = [45_000, 1_200_000] as const;

/** A transition without a target and an action is empty. */
export interface Transition {
  readonly target?: string;
  /** Whether it records the event that it takes. */
  readonly hasAction?: boolean;
  readonly isGuarded?: boolean;
}

export interface State {
  readonly on: Readonly<Record<string, Transition>>;
  readonly defers: readonly string[];
  readonly timer?: { readonly delayMs: number; readonly target: string } | undefined;
  readonly call?: { readonly target: string; readonly isIrreversible?: boolean } | undefined;
  readonly isFinal?: boolean;
}

export interface Machine {
  readonly name: string;
  readonly kind: "json" | "xstate" | "saga";
  readonly initial: string;
  /** The states of a saga are its steps, in order, and its three ends. */
  readonly states: Readonly<Record<string, State>>;
  /** The events of a saga's waits that have a `compensate`. */
  readonly refundable: readonly string[];
  readonly opensByRoute?: boolean;
  /** The events whose routes have `onEarly: "ignore"`. */
  readonly ignoredEarly: readonly string[];
  readonly ignoresAfterEnd?: boolean;
  readonly ignoresSecondStart?: boolean;
}

export const FINAL: State = { on: {}, defers: [], isFinal: true };

export function stateOf({ states }: Machine, name: string): State {
  const state = states[name];
  if (state === undefined) throw new Error(`there is no state ${name}`);
  return state;
}

export function knows({ states }: Machine, type: string): boolean {
  return Object.values(states).some(({ on }) => type in on);
}

/** The states that can be reached from `from`, including itself, without an event of the type `avoided`. */
export function reachableFrom(machine: Machine, from: string, avoided?: string): Set<string> {
  const found = new Set([from]);
  for (const name of found) {
    const { on, timer, call } = stateOf(machine, name);
    const transitions = Object.entries(on).flatMap(([type, one]) => (type === avoided ? [] : one));
    for (const edge of [...transitions, timer, call]) if (edge?.target) found.add(edge.target);
  }
  return found;
}

export function drawMachine(dice: Dice, index: number): Machine {
  const kind = (["json", "saga", "xstate"] as const)[index % 3] ?? "json";
  return {
    name: `${kind}${index}`,
    kind,
    ignoredEarly: kind === "saga" ? [] : EVENT_TYPES.filter(() => dice.chance(0.07)),
    ignoresAfterEnd: kind !== "saga" && dice.chance(0.15),
    ignoresSecondStart: dice.chance(0.15),
    ...(kind === "saga" ? drawSaga(dice) : drawChart(dice)),
  };
}

type Structure = Pick<Machine, "initial" | "states" | "refundable" | "opensByRoute">;

/** A chain of states, which ends or returns to an earlier state, with further transitions in both directions. */
function drawChart(dice: Dice): Structure {
  const names = times(dice.int(2, 5), (at) => `s${at}`);
  const last = dice.chance(0.5) ? "ended" : dice.pick(names.slice(0, -1));
  const states: Record<string, State> = { ended: FINAL };
  for (const [at, name] of names.entries()) {
    const next = names[at + 1] ?? last;
    const others = [...names.filter((other) => other !== name), "ended"];
    const defersOf = (on: State["on"]) =>
      EVENT_TYPES.filter((type) => !(type in on) && dice.chance(0.1));
    // Only its result leaves a state with a call, because an abandoned call has dead letters of its own.
    if (at > 0 && next !== "s1" && dice.chance(0.2)) {
      states[name] = { on: {}, defers: defersOf({}), call: { target: next } };
      continue;
    }
    const on: Record<string, Transition> = {};
    for (const type of EVENT_TYPES.filter(() => dice.chance(0.2)))
      on[type] = dice.pick([
        {},
        { hasAction: true },
        { target: dice.pick(others) },
        { target: dice.pick(others), hasAction: true },
      ]);
    const hasAction = dice.chance(next === last ? 0.4 : 0.85);
    on[dice.pick(EVENT_TYPES)] = { target: next, hasAction, isGuarded: dice.chance(0.2) };
    if (dice.chance(0.2)) on[CANCEL] = { target: "ended", hasAction: true };
    const timer = { delayMs: dice.pick(DELAYS_MS), target: dice.pick(others) };
    states[name] = { on, defers: defersOf(on), timer: dice.chance(0.25) ? timer : undefined };
  }
  const isKnown = (type: string) => Object.values(states).some(({ on }) => type in on);
  for (const [name, state] of Object.entries(states))
    states[name] = { ...state, defers: state.defers.filter(isKnown) };
  if (dice.chance(0.7)) return { initial: "s0", states, refundable: [] };
  const opening = { on: { [OPEN]: { target: "s0", hasAction: true } }, defers: [] };
  return {
    initial: "new",
    states: { ...states, new: opening },
    refundable: [],
    opensByRoute: true,
  };
}

/** One to three waits, each for its own event, with calls around them. Only a last call may lack a compensation. */
function drawSaga(dice: Dice): Structure {
  const defers = EVENT_TYPES.slice(0, dice.int(1, 3));
  const names = [
    ...defers.flatMap((type) => [...(dice.chance(0.35) ? [`before${type}`] : []), `wait${type}`]),
    ...(dice.chance(0.7) ? ["ship"] : []),
  ];
  const states: Record<string, State> = {};
  for (const [at, name] of names.entries()) {
    const target = names[at + 1] ?? "completed";
    const type = defers.find((one) => name === `wait${one}`);
    const timer = {
      delayMs: dice.pick(DELAYS_MS),
      target: dice.pick(["failed", "failed", target]),
    };
    states[name] =
      type === undefined
        ? { on: {}, defers, call: { target, isIrreversible: name === "ship" && dice.chance(0.7) } }
        : {
            on: { [type]: { target, hasAction: true }, [CANCEL]: { target: "cancelled" } },
            defers,
            timer: dice.chance(0.6) ? timer : undefined,
          };
  }
  return {
    initial: names[0] ?? "",
    states: { ...states, completed: FINAL, failed: FINAL, cancelled: FINAL },
    refundable: defers.filter(() => dice.chance(0.5)),
  };
}
