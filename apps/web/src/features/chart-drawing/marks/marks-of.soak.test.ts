import { defineSaga } from "@sagascope/core";
import { type Chart, parseChart } from "@sagascope/core/charts";
import { chartGraph, reachabilityOf } from "@sagascope/core/internal/charts";
import { describe, expect, it } from "vitest";
import sagas from "../../../../../../packages/core/golden/sagas.json" with { type: "json" };
import type { InstanceFacts, StepFact } from "./instance-facts.ts";
import { marksOf } from "./marks-of.ts";

const saga = parseChart(sagas.find(({ name }) => name === "doc_fulfil_immediate")?.chart);

type GivenFacts = Omit<InstanceFacts, "graph" | "reachability">;
const marksIn = (chart: Chart, given: GivenFacts) =>
  marksOf({
    ...given,
    graph: chartGraph(chart),
    reachability: reachabilityOf(chart, given.activeStates),
  });

const at = (second: number) => new Date(Date.UTC(2026, 7, 21, 12, 31, second));
const step = (
  revision: number,
  from: string,
  event: string,
  to: string,
  entered: readonly string[] = [to],
): StepFact => ({ revision, transitions: [{ from, event, to: [to] }], entered, at: at(revision) });

const START: StepFact = {
  revision: 0,
  transitions: [],
  entered: ["steps", "steps.reserve"],
  at: at(0),
};
/**
 * A history in which a step times out and is retried, the card is declined, and the compensation that releases the
 * stock is running.
 */
const ORDER_42: readonly StepFact[] = [
  START,
  step(1, "steps.reserve", "after.5000", "steps.reserveRetrying"),
  step(2, "steps.reserveRetrying", "after.reserveRetryDelay", "steps.reserve"),
  step(3, "steps.reserve", "done.invoke.reserve", "steps.charge"),
  step(4, "steps.charge", "error.platform.charge", "compensating.reserve", [
    "compensating",
    "compensating.reserve",
  ]),
];
const facts = (over: Partial<GivenFacts>): GivenFacts => ({
  activeStates: ["compensating.reserve"],
  status: "active",
  history: ORDER_42,
  ...over,
});
const stateNames = (over: Partial<GivenFacts>) =>
  Object.fromEntries(
    Object.entries(marksIn(saga, facts(over)).states).map(([path, { mark }]) => [path, mark]),
  );

describe("marksOf for a compensating saga", () => {
  const marks = marksIn(
    saga,
    facts({
      effects: [
        { state: "steps.charge", src: "chargeCard", attempt: 1, error: "card_declined" },
        { state: "compensating.reserve", src: "releaseStock", attempt: 2, attemptsMax: 3 },
      ],
    }),
  );

  it("distinguishes visited, current, possible and unreachable states", () => {
    expect(stateNames({})).toMatchObject({
      steps: "visited",
      "steps.reserve": "visited",
      "steps.reserveRetrying": "visited",
      "steps.charge": "failed",
      "steps.ship": "unreachable",
      compensating: "compensating",
      "compensating.reserve": "compensating",
      "compensating.charge": "unreachable",
      completed: "unreachable",
      failed: "possible",
      compensationFailed: "possible",
    });
  });

  it("records each state's visit count and last visit time", () => {
    expect(marks.states["steps.reserve"]).toMatchObject({ visits: 2, lastAt: at(2) });
    expect(marks.states["steps.ship"]?.visits).toBeUndefined();
  });

  it("gives each state a status line with its error, current attempt or last visit time", () => {
    expect(marks.states["steps.charge"]?.fact).toEqual({
      kind: "text",
      text: "card_declined",
      tone: "red",
    });
    expect(marks.states["compensating.reserve"]?.fact).toEqual({
      kind: "text",
      text: "attempt 2 of 3",
    });
    expect(marks.states["steps.reserve"]?.fact).toEqual({ kind: "last", at: at(2) });
  });

  it("marks taken, failed and possible transitions", () => {
    expect(marks.transitions).toMatchObject({
      "steps.reserve|after.5000|0": "visited",
      "steps.reserve|done.invoke.reserve|0": "visited",
      "steps.reserveRetrying|after.reserveRetryDelay|0": "visited",
      "steps.reserveRetrying|after.reserveRetryDelay|1": "untaken",
      "steps.charge|error.platform.charge|0": "failed",
      "steps.ship|done.invoke.ship|0": "untaken",
      "compensating.reserve|done.invoke.compensate_reserve|0": "possible",
      "compensating.reserve|error.platform.compensate_reserve|0": "possible",
    });
    expect(marks.tokens).toEqual(["compensating.reserve"]);
  });

  it("adds a badge to a state that would create a dead letter", () => {
    expect(marks.states.compensationFailed?.badge).toBe("dead");
    expect(marks.states.failed?.badge).toBeUndefined();
  });

  it("marks the final state and the compensation state as compensated once the compensation has finished", () => {
    const history = [
      ...ORDER_42,
      step(5, "compensating.reserve", "done.invoke.compensate_reserve", "failed"),
    ];
    const names = stateNames({ history, status: "done", activeStates: ["failed"] });
    expect(names).toMatchObject({
      failed: "compensated",
      "compensating.reserve": "compensated",
      compensating: "compensated",
      compensationFailed: "unreachable",
    });
    expect(
      stateNames({ history, status: "done", activeStates: ["failed"], hasUnknownOutcome: true }),
    ).toMatchObject({ failed: "failed" });
  });

  it("does not show the state of a terminated instance as active", () => {
    expect(
      marksIn(saga, facts({ status: "stopped" })).states["compensating.reserve"],
    ).toMatchObject({ mark: "visited", fact: { text: "terminated" } });
  });

  it("does not mark the transition to the next step when a cancellation redirected the saga", () => {
    const [from, event] = ["steps.reserve", "done.invoke.reserve"];
    const next = chartGraph(saga).transitions.find((one) => one.event === event)?.id ?? "";
    const transitions = [{ id: `${next}|cancel`, from, event, to: ["compensating.reserve"] }];
    const history = [
      ...ORDER_42.slice(0, 3),
      { ...step(3, from, event, "compensating.reserve"), transitions },
    ];
    const cancelled = marksIn(saga, facts({ history }));
    expect(marks.transitions[next]).toBe("visited");
    expect(cancelled.transitions[next]).not.toBe("visited");
    expect(cancelled.states[from]?.mark).toBe("visited");
  });

  it("keeps a region's final state marked as failed while other regions are still active", () => {
    const region = (end: string) => ({
      initial: "busy",
      states: { busy: { on: { OK: end } }, [end]: { type: "final" } },
    });
    const both = parseChart({
      id: "both",
      initial: "work",
      states: {
        work: {
          type: "parallel",
          onDone: "over",
          states: { a: region("failed"), b: region("ok") },
        },
        over: { type: "final" },
      },
    });
    const history = [step(1, "work.a.busy", "OK", "work.a.failed")];
    const given: GivenFacts = { status: "active", activeStates: ["work.b.busy"], history };
    expect(marksIn(both, given).states["work.a.failed"]?.mark).toBe("failed");
  });

  it("marks a final state as `dead` when reaching it created a dead letter", () => {
    const history = [
      ...ORDER_42,
      step(5, "compensating.reserve", "error.platform.compensate_reserve", "compensationFailed"),
    ];
    const names = stateNames({ history, status: "done", activeStates: ["compensationFailed"] });
    expect(names.compensationFailed).toBe("dead");
    expect(names["compensating.reserve"]).toBe("failed");
  });

  it("marks the states as they were at an earlier step when given only the history up to that step", () => {
    const names = stateNames({
      history: ORDER_42.slice(0, 2),
      activeStates: ["steps.reserveRetrying"],
    });
    expect(names).toMatchObject({
      "steps.reserve": "failed",
      "steps.reserveRetrying": "active",
      "steps.charge": "rest",
      failed: "possible",
    });
  });
});

describe("marksOf", () => {
  const chart = parseChart({
    id: "parcel",
    initial: "packing",
    states: {
      packing: {
        type: "parallel",
        onDone: "sent",
        states: {
          goods: {
            initial: "picking",
            states: {
              picking: { invoke: { src: "pack", onDone: "packed" } },
              packed: { type: "final" },
            },
          },
          label: {
            initial: "printing",
            states: { printing: { on: { PRINTED: "printed" } }, printed: { type: "final" } },
          },
        },
      },
      sent: { after: { 5000: "stored" } },
      stored: {},
    },
  });
  const packing: GivenFacts = {
    status: "active",
    activeStates: ["packing.goods.packed", "packing.label.printing"],
    history: [
      {
        revision: 0,
        transitions: [],
        entered: ["packing", "packing.goods", "packing.goods.picking", "packing.label"],
        at: at(0),
      },
      step(
        1,
        "packing.goods.picking",
        "done.invoke.0.parcel.packing.goods.picking",
        "packing.goods.packed",
      ),
    ],
  };

  it("marks each region of a parallel state separately, and does not mark the onDone target as possible while a region is unfinished", () => {
    const { states, tokens } = marksIn(chart, packing);
    expect(tokens).toHaveLength(2);
    expect(states["packing.goods.packed"]?.mark).toBe("done");
    expect(states["packing.label.printing"]?.mark).toBe("active");
    expect(states["packing.label.printed"]?.mark).toBe("possible");
    expect(states.sent?.mark).toBe("rest");
    expect(states.stored?.mark).toBe("rest");
  });

  it("marks an active state as stuck when it has no outgoing transition", () => {
    const { states } = marksIn(chart, { ...packing, activeStates: ["stored"] });
    expect(states.stored?.mark).toBe("stuck");
    expect(states.packing?.mark).toBe("visited");
    expect(states.sent?.mark).toBe("unreachable");
  });

  it("marks a state whose only exit is a timer as waiting, then as overdue once the timer is due", () => {
    const timers = [{ state: "sent", label: "after.5000", dueAt: at(30), running: true }];
    const sent = { ...packing, activeStates: ["sent"], timers };
    expect(marksIn(chart, { ...sent, now: at(10) }).states.sent).toMatchObject({
      mark: "waiting",
      timer: { label: "after.5000", dueAt: at(30), running: true },
    });
    expect(marksIn(chart, { ...sent, now: at(50) }).states.sent?.mark).toBe("overdue");
  });

  it("marks a transition as broken after it throws, until a later attempt succeeds", () => {
    const threw = {
      ...step(2, "packing.label.printing", "PRINTED", "packing.label.printed"),
      failed: true,
    };
    const id = "packing.label.printing|PRINTED|0";
    const broken = marksIn(chart, { ...packing, history: [...packing.history, threw] });
    expect(broken.transitions[id]).toBe("broken");
    expect(broken.states["packing.label.printed"]?.visits).toBeUndefined();
    const again = { ...threw, failed: false, revision: 3 };
    const fixed = marksIn(chart, { ...packing, history: [...packing.history, threw, again] });
    expect(fixed.transitions[id]).not.toBe("broken");
  });

  it("still marks which states are reachable when the history is empty", () => {
    const { states } = marksIn(chart, {
      ...packing,
      history: [],
      activeStates: ["packing.goods.picking", "packing.label.printing"],
    });
    expect(states.sent?.mark).toBe("rest");
    expect(states["packing.goods.packed"]?.mark).toBe("possible");
  });

  it("gives the same marks when earlier steps are summarised instead of listed", () => {
    const given = [...packing.history];
    const whole = marksIn(chart, packing);
    for (let cut = 1; cut < given.length; cut += 1) {
      const earlier = tallyOf(given.slice(0, cut));
      const marks = marksIn(chart, { ...packing, earlier, history: given.slice(cut) });
      expect(marks).toEqual(whole);
    }
    const late = given.map((one) => ({ ...one, revision: one.revision + 7 }));
    expect(marksIn(chart, { ...packing, history: late }).countedFrom).toBe(7);
  });
});

/** Builds the summary that the server returns for older steps that it does not list. */
function tallyOf(steps: readonly StepFact[]): NonNullable<InstanceFacts["earlier"]> {
  const entered = steps.flatMap((one) => one.entered.map((path) => ({ path, lastAt: one.at })));
  const visits = [...new Set(entered.map(({ path }) => path))].map((path) => {
    const own = entered.filter((one) => one.path === path);
    return { path, count: own.length, lastAt: own.at(-1)?.lastAt ?? at(0) };
  });
  const taken = steps.flatMap((one) =>
    one.transitions.map((transition) => ({ ...transition, lastAt: one.at })),
  );
  return { visits, taken };
}

describe("marksOf for a saga with a request/reply step and a skipped step", () => {
  const chart = parseChart(
    defineSaga("order")
      .step("discount", { when: () => false, invoke: "discount", compensate: "revoke" })
      .request("pay", {
        service: "payments",
        command: "charge",
        success: "charged",
        timeoutMs: 100,
        compensate: { command: "refund", success: "refunded" },
      })
      .step("ship", { invoke: "ship" })
      .build(),
  );
  const [undo, waiting] = ["compensating.pay", "compensating.pay.waiting"];
  const sent = [
    step(1, "steps.ship", "error.platform.ship", undo, [undo, `${undo}.sending`]),
    step(2, `${undo}.sending`, "", waiting),
  ];

  it("marks the request step as compensated once its compensation is confirmed, and the skipped step as 'nothing to undo'", () => {
    const history = [
      ...sent,
      step(3, waiting, "refunded", "compensating.discount"),
      step(4, "compensating.discount", "", "failed"),
    ];
    expect(
      marksIn(chart, { activeStates: ["failed"], status: "done", history }).states,
    ).toMatchObject({
      [undo]: { mark: "compensated" },
      "compensating.discount": { mark: "visited", fact: { text: "nothing to undo" } },
    });
  });

  it("does not mark any state of a compensation as compensated when the compensation timed out", () => {
    const history = [...sent, step(3, waiting, "after.100", "compensationFailed")];
    expect(
      marksIn(chart, { activeStates: ["compensationFailed"], status: "done", history }).states,
    ).toMatchObject({
      [undo]: { mark: "visited" },
      [`${undo}.sending`]: { mark: "visited" },
      [waiting]: { mark: "failed", fact: { text: "timed out" } },
    });
  });
});

it.each([
  [undefined, { mark: "compensated", fact: { kind: "undone" } }],
  ["sagaHasUnconfirmedItems", { mark: "visited", fact: { text: "not for all items" } }],
])(
  "marks a forEach as undone only if it left no item with an unknown outcome: %s",
  (guard, mark) => {
    const call = async () => null;
    const items = { items: () => [1], invoke: call, compensate: call };
    const chart = parseChart(defineSaga("payroll").forEach("pay", items).build());
    const undo = "compensating.pay";
    const { id } = chartGraph(chart).transitions.find(
      (one) => one.event === "done.invoke.compensate_pay" && one.guard === guard,
    ) as { id: string };
    const history = [
      step(1, "steps.pay", "error.platform.pay", undo),
      {
        ...step(2, undo, "", "failed"),
        transitions: [{ id, from: undo, event: "done.invoke.compensate_pay", to: ["failed"] }],
      },
    ];
    const { states } = marksIn(chart, { activeStates: ["failed"], status: "done", history });
    expect(states[undo]).toMatchObject(mark);
  },
);

it("does not claim that a failed parallel step had nothing to undo", () => {
  const steps = { a: { invoke: "a", compensate: "undoA" }, b: { invoke: "b" } };
  const chart = parseChart(defineSaga("order").parallel("both", steps).build());
  const history = [
    step(1, "steps.both", "done.state.order.steps.both", "compensating.a"),
    step(2, "compensating.a", "", "failed"),
  ];
  const { states } = marksIn(chart, { activeStates: ["failed"], status: "done", history });
  expect(states["compensating.a"]).toMatchObject({ mark: "visited", fact: { text: "not run" } });
});

it.each([
  ["its history", "command", undefined],
  ["its ledger", "effect", new Map([["compensating.a", "skipped" as const]])],
])(
  "does not mark a saga as compensated if %s shows a skipped compensation",
  (_source, causeKind, undoings) => {
    const saga = defineSaga("order")
      .step("a", { invoke: "a", compensate: "undoA" })
      .step("b", { invoke: "b" });
    const history = [
      step(1, "steps.b", "error.platform.b", "compensating.a"),
      { ...step(2, "compensating.a", "done.invoke.compensate_a", "failed"), causeKind },
    ];
    const { states } = marksIn(parseChart(saga.build()), {
      activeStates: ["failed"],
      status: "done",
      history,
      undoings,
    });
    expect(states).toMatchObject({
      "compensating.a": { mark: "visited", fact: { text: "skipped" } },
      failed: { mark: "failed" },
    });
  },
);

it.each([
  ["byHand", "compensated", "compensated"],
  ["kept", "visited", "failed"],
] as const)("marks a skipped compensation by its answer: %s", (undoing, mark, ending) => {
  const saga = defineSaga("order")
    .step("a", { invoke: "a", compensate: "undoA" })
    .step("b", { invoke: "b" });
  const { states } = marksIn(parseChart(saga.build()), {
    activeStates: ["failed"],
    status: "done",
    history: [
      step(1, "steps.b", "error.platform.b", "compensating.a"),
      { ...step(2, "compensating.a", "done.invoke.compensate_a", "failed"), causeKind: "command" },
    ],
    undoings: new Map([["compensating.a", undoing]]),
  });
  expect(states).toMatchObject({ "compensating.a": { mark }, failed: { mark: ending } });
});
