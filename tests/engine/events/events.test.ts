import { expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { createDice, times } from "../simulation/scenario.ts";
import { checkSeed, FIRST_SEED } from "./events.contract.ts";
import { openInMemory } from "./installation.ts";
import { CANCEL, drawMachine, type Machine, OPEN, START, stateOf } from "./machines.ts";
import { type History, play } from "./play.ts";
import { calmTicks, type Event, labelOf, orderOf } from "./scenario.ts";

/** All events of a walk are sent within seconds. */
const WALK_LENGTH_MAX = 5;

it("each event of a few random orders is taken once, ignored by a rule or reported", async () => {
  await checkSeed(FIRST_SEED, 6, await openInMemory());
}, 60_000);

it("an event with a new id is no repeat of one that was reported at the start", async () => {
  const settings = { ignoredEarly: [], ignoresAfterEnd: false, ignoresSecondStart: false };
  const machine: Machine = {
    ...{ name: "once", kind: "json", initial: "s0", refundable: [], ...settings },
    states: {
      s0: { on: { A: { target: "s1", hasAction: true } }, defers: [] },
      s1: { on: { B: { target: "ended", hasAction: true } }, defers: [] },
      ended: { on: {}, defers: [], isFinal: true },
    },
  };
  const pay = (data: string, at: number): Event => ({ type: "A", data, id: `o-e${at}` });
  const early = ["ref=a", "ref=b", "ref=b"].map(pay);
  const order = orderOf("o", machine, [...early, { type: START, data: "ref=a" }, pay("ref=b", 3)]);
  const scenario = { machines: [machine], orders: [order], ticks: calmTicks() };
  const [history] = await play(scenario, await openInMemory());
  expect(history?.everReported).toEqual([1, 2, 3].map((at) => `A(ref=b)#o-e${at}`));
});

/** A start, and events that the machine takes one after the other. Each has the state in which it is sent. */
function walk(machine: Machine): readonly { type: string; state?: string }[] {
  const steps: { type: string; state?: string }[] = [];
  if (!machine.opensByRoute) steps.push({ type: START });
  for (let state = machine.initial; steps.length < WALK_LENGTH_MAX; ) {
    const { on, call } = stateOf(machine, state);
    // A transition without an action may fall under the rule that ignores a punctual event.
    const [type, { target = undefined } = {}] =
      Object.entries(on).find(([name, one]) => name !== CANCEL && one.target && one.hasAction) ??
      [];
    const next = machine.kind === "saga" ? (target ?? call?.target) : target;
    if (next === undefined) break;
    if (type !== undefined) steps.push({ type, state });
    state = next;
  }
  return steps;
}

it(
  "delaying the event that enables another by seconds changes no result",
  async () => {
    const dice = createDice("delays", FIRST_SEED);
    const machines = times(sized(6, 150), (at) => ({
      ...drawMachine(dice, at),
      ...{ ignoredEarly: [], ignoresAfterEnd: false },
    }));
    const orders = machines.flatMap((machine) => {
      const steps = walk(machine);
      const eventsOf = (subject: string): Event[] =>
        steps.map(({ type }, at) => ({
          ...{ type, data: `ref=${at}`, id: `${subject}-e${at}` },
          isRouted: type === OPEN || dice.chance(0.5),
        }));
      const delayed = steps.flatMap(({ state }, at) => {
        const next = steps[at + 1];
        // A state that has a transition for the next event would rightly act on it.
        if (!next || (state !== undefined && next.type in stateOf(machine, state).on)) return [];
        const events = eventsOf(`${machine.name}-${at}`);
        events.splice(at + 1, 0, ...events.splice(at, 1));
        return orderOf(`${machine.name}-${at}`, machine, events);
      });
      return [orderOf(machine.name, machine, eventsOf(machine.name)), ...delayed];
    });

    const histories = await play({ machines, orders, ticks: calmTicks() }, await openInMemory());

    const resultOf = ({ moments, acted }: History) => ({ ...moments.at(-1)?.view, acted });
    for (const history of histories) {
      const { machine, moves } = history.order;
      const inOrder = histories.find(({ order }) => order.subject === machine.name) ?? history;
      const sent = [...moves.values()].map((move) => move.kind === "send" && labelOf(move.event));
      expect(resultOf(history), `${sent} to ${JSON.stringify(machine)}`).toEqual(resultOf(inOrder));
    }
    expect(orders.length).toBeGreaterThan(2 * machines.length);
  },
  sized(60_000, 600_000),
);
