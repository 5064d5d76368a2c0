// The oracle must accept what the engine does under each exemption, and still catch a fault next to it.

import { beforeAll, expect, it } from "vitest";
import { openInMemory } from "./installation.ts";
import { CANCEL, FINAL, type Machine, START, type State } from "./machines.ts";
import type { Exemption } from "./model.ts";
import { judge } from "./oracle.ts";
import { type History, play, type View } from "./play.ts";
import { calmTicks, type Event, orderOf } from "./scenario.ts";

const to = (target: string) => ({ target, hasAction: true });
const chart = (name: string, states: Record<string, State["on"]>): Machine => ({
  ...{ name, kind: "json", initial: "s0", refundable: [], ignoredEarly: [] },
  states: {
    ...Object.fromEntries(Object.entries(states).map(([key, on]) => [key, { on, defers: [] }])),
    ended: FINAL,
  },
});
const wait = (type: string, target: string): State => ({
  on: { [type]: to(target), [CANCEL]: { target: "cancelled" } },
  defers: ["A", "B"],
  timer: { delayMs: 45_000, target: "failed" },
});

const FORK = chart("fork", {
  s0: { A: to("s1"), C: to("s2") },
  s1: { B: to("s2") },
  s2: { C: to("ended") },
});
const CYCLE = chart("cycle", { s0: { A: to("s1") }, s1: { B: to("s0") } });
const SAGA: Machine = {
  ...{ name: "saga", kind: "saga", initial: "beforeA", refundable: ["A"], ignoredEarly: [] },
  states: {
    beforeA: { on: {}, defers: ["A", "B"], call: { target: "waitA" } },
    ...{ waitA: wait("A", "waitB"), waitB: wait("B", "completed") },
    ...{ completed: FINAL, failed: FINAL, cancelled: FINAL },
  },
};

interface Case {
  readonly machine: Machine;
  /** One word per tick, and seven ticks per period: `A:a` sends A with the data `a`, `#` adds a new id, and `-` is a pause. */
  readonly script: string;
  readonly fault: string;
  falsify(view: View): View;
}

const losing = (data: string) => ({
  fault: `the loss of the event with the data ${data}`,
  falsify: (view: View) => ({
    ...view,
    letters: view.letters.filter(({ label }) => !label.includes(`(ref=${data})`)),
  }),
});

const CASES: Record<Exemption, Case> = {
  callNotStarted: {
    machine: SAGA,
    script: "cancel# start",
    fault: "a saga that goes on",
    falsify: (view) => ({ ...view, state: view.state === "cancelled" ? "waitA" : view.state }),
  },
  repeatAtWindowEdge: {
    machine: FORK,
    script: "start B:a# - - - - - A - - - - - - B:a - - - - - - B:a",
    ...losing("a"),
  },
  repeatInCycle: { machine: CYCLE, script: "start A:b# B A:a# A:a# A:b#", ...losing("b") },
  keptEventDecidedAgain: { machine: FORK, script: "start B:a# C", ...losing("a") },
  leftoverOfSaga: { machine: SAGA, script: "start A:a# A:b# B", ...losing("b") },
  leftoverEqualsTaken: { machine: SAGA, script: "start A:a# A:a# A:b# B", ...losing("b") },
  repeatOfLatePayment: { machine: SAGA, script: "start - - - - - - A:a A:a A:b", ...losing("b") },
};

function eventOf(subject: string, word: string, at: number): Event | undefined {
  if (word === "-") return undefined;
  const [name = "", data] = word.replace("#", "").split(":");
  const type = { start: START, cancel: CANCEL }[name] ?? name;
  const id = word.endsWith("#") ? `${subject}-e${at}` : undefined;
  return { type, data: data === undefined ? "" : `ref=${data}`, id };
}

let histories: readonly History[];
const historyOf = (subject: string) =>
  histories.find(({ order }) => order.subject === subject) as History;

beforeAll(async () => {
  const orders = Object.entries(CASES).map(([subject, { machine, script }]) =>
    orderOf(
      subject,
      machine,
      script.split(" ").map((word, at) => eventOf(subject, word, at)),
    ),
  );
  const scenario = { machines: [FORK, CYCLE, SAGA], orders, ticks: calmTicks() };
  histories = await play(scenario, await openInMemory());
});

it.for(Object.entries(CASES).map(([exemption, one]) => ({ exemption, ...one })))(
  "the exemption $exemption does not hide $fault",
  ({ exemption, falsify }) => {
    const history = historyOf(exemption);
    const moments = history.moments.map((one) => ({ ...one, view: one.view && falsify(one.view) }));

    const { violation, situations } = judge(history);
    expect(violation).toBeUndefined();
    expect(situations).toContain(exemption);
    expect(judge({ ...history, moments }).violation).toBeDefined();
  },
);

it("the oracle catches a false answer, actions out of order and a second dead letter", () => {
  const history = historyOf("repeatInCycle");
  const moments = history.moments.map((one, at) => ({
    ...one,
    answer: at === 1 ? ("refused" as const) : one.answer,
  }));
  const everReported = [...history.everReported, ...history.everReported];

  expect(judge({ ...history, moments }).violation).toContain("the answer is refused, not taken");
  expect(judge({ ...history, acted: history.acted.toReversed() }).violation).toContain("ran as");
  expect(judge({ ...history, everReported }).violation).toContain("has too many dead letters");
});
