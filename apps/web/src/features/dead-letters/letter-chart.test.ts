import { parseChart } from "@sagascope/core/charts";
import { describe, expect, it } from "vitest";
import { letterChartOf } from "./letter-chart.ts";

const CHART = parseChart({
  id: "payment",
  initial: "open",
  on: { CLOSE: ".closed" },
  states: {
    open: {
      initial: "idle",
      states: {
        idle: { on: { PAY: "capturing" } },
        capturing: { invoke: { id: "capture", src: "captureCard", onDone: "idle" } },
      },
    },
    closed: { type: "final" },
  },
});
const LETTER = {
  source: "envelope",
  reason: "max_attempts",
  event: "PAY",
  states: ["open.idle"],
  revision: 2,
  attempts: 5,
  errors: [],
  call: undefined,
  lastSeenAt: new Date(0),
} as unknown as Parameters<typeof letterChartOf>[0];
const step = (revision: number) =>
  ({ revision, at: new Date(0), entered: [], transitions: [] }) as unknown as Parameters<
    typeof letterChartOf
  >[2][number];

describe("letterChartOf", () => {
  it("adds the transition that the dead-lettered event attempted to the end of the history, marked as failed", () => {
    const { history, activeStates } = letterChartOf(LETTER, CHART, [step(1), step(2), step(3)]);
    expect(activeStates).toEqual(["open.idle"]);
    expect(history.map(({ revision, failed }) => [revision, failed])).toEqual([
      [1, undefined],
      [2, undefined],
      [3, true],
    ]);
    expect(history.at(-1)?.transitions).toMatchObject([
      { from: "open.idle", to: ["open.capturing"] },
    ]);
  });

  it("omits the steps from before a saga was restarted", () => {
    const steps = [step(1), { ...step(2), event: "operator.restart" }];
    const { history } = letterChartOf(LETTER, CHART, steps);
    expect(history.map(({ revision }) => revision)).toEqual([2, 3]);
  });

  it("finds the failed transition when it is declared on an ancestor of the active state", () => {
    const { history } = letterChartOf({ ...LETTER, event: "CLOSE" }, CHART, []);
    expect(history.at(-1)?.transitions).toMatchObject([{ from: "", to: ["closed"] }]);
  });

  it("marks no transition when the chart has none for the event, or when the event never reached the chart", () => {
    expect(letterChartOf({ ...LETTER, event: "NEVER" }, CHART, []).history).toEqual([]);
    expect(letterChartOf({ ...LETTER, reason: "instance_done" }, CHART, []).history).toEqual([]);
  });

  it("shows the initial state when no instance existed yet", () => {
    expect(
      letterChartOf({ ...LETTER, states: [], revision: null }, CHART, []).activeStates,
    ).toEqual(["open.idle"]);
  });

  it("marks the state whose service call failed, with its error", () => {
    const call = { src: "captureCard", ref: "capture", kind: "invoke", status: "dead" };
    const errors = [{ name: "Error", message: "card answered 503", attempt: 5 }];
    const letter = {
      ...LETTER,
      source: "effect",
      event: undefined,
      states: ["open.capturing"],
      call,
      errors,
    };
    const { failedState, history } = letterChartOf(letter as typeof LETTER, CHART, []);
    expect(failedState).toEqual({ path: "open.capturing", text: "card answered 503, 5×" });
    expect(history).toEqual([]);
  });
});
