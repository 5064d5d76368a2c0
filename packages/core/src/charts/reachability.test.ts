import { describe, expect, it } from "vitest";
import { readGolden } from "../testing/fixtures/golden.ts";
import { parseChart } from "./parse-chart.ts";
import { reachabilityOf } from "./reachability.ts";

/** A saga that waits for START, then runs the steps reserve (compensated by releaseStock) and charge. */
const saga = parseChart(
  readGolden<{ name: string; chart: unknown }[]>("sagas").find(
    ({ name }) => name === "doc_fulfil_start_event",
  )?.chart,
);

describe("reachabilityOf", () => {
  it("lists a service's done and error transitions as possible next transitions", () => {
    const { possibleNext } = reachabilityOf(saga, ["steps.reserve"]);

    expect(possibleNext.map(({ event, to }) => [event, to])).toEqual([
      ["done.invoke.reserve", ["steps.charge"]],
      ["error.platform.reserve", ["failed"]],
    ]);
  });

  it("separates reachable from unreachable states", () => {
    const { reachable, unreachable } = reachabilityOf(saga, ["compensating.reserve"]);

    expect(reachable).toEqual(["failed", "compensationFailed"]);
    expect(unreachable).toEqual(["idle", "steps", "steps.reserve", "steps.charge", "completed"]);
  });

  it("predicts nothing for a finished instance", () => {
    const ended = reachabilityOf(saga, ["completed"]);

    expect(ended.possibleNext).toEqual([]);
    expect(ended.reachable).toEqual([]);
    expect(ended.mayStillFail).toEqual([]);
  });

  it("lists the services that may still fail, and where their failure leads", () => {
    expect(reachabilityOf(saga, ["steps.charge"]).mayStillFail).toEqual([
      {
        state: "steps.charge",
        invoke: "charge",
        src: "chargeCard",
        isActive: true,
        isHandled: true,
        to: ["compensating.reserve"],
      },
      {
        state: "compensating.reserve",
        invoke: "compensate_reserve",
        src: "releaseStock",
        isActive: false,
        isHandled: true,
        to: ["compensationFailed"],
      },
    ]);
  });

  it("omits a parent state's transition if the active child handles the same event without a guard", () => {
    const chart = (guard: string | undefined) =>
      parseChart({
        id: "m",
        initial: "p",
        states: {
          p: {
            initial: "c",
            states: { c: { on: { E: { target: "d", guard } } }, d: {} },
            on: { E: "q" },
          },
          q: {},
        },
      });
    const targets = (guard?: string) =>
      reachabilityOf(chart(guard), ["p.c"]).possibleNext.map(({ to }) => to);

    expect(targets()).toEqual([["p.d"]]);
    expect(targets("maybe")).toEqual([["p.d"], ["q"]]);
  });

  it("lists a parallel state's onDone as a next transition only after all its regions are final", () => {
    const region = {
      initial: "busy",
      states: { busy: { on: { OK: "done" } }, done: { type: "final" } },
    };
    const chart = parseChart({
      id: "m",
      initial: "both",
      states: {
        both: { type: "parallel", states: { a: region, b: region }, onDone: "end" },
        end: {},
      },
    });

    const half = reachabilityOf(chart, ["both.a.done", "both.b.busy"]);

    expect(half.possibleNext.map(({ from }) => from)).toEqual(["both.b.busy"]);
    expect(half.reachable).toContain("end");
  });

  it("distinguishes parent and child timers with the same delay", () => {
    const chart = parseChart({
      id: "m",
      initial: "p",
      states: {
        p: { initial: "c", states: { c: { after: { 100: "d" } }, d: {} }, after: { 100: "q" } },
        q: {},
      },
    });

    const { possibleNext } = reachabilityOf(chart, ["p.c"]);

    expect(possibleNext.map(({ to }) => to)).toEqual([["p.d"], ["q"]]);
  });

  it("treats the other regions as re-entered when a transition re-enters one region of a parallel state", () => {
    const region = (on: object) => ({ initial: "x", states: { x: { on }, y: {} } });
    const chart = parseChart({
      id: "m",
      initial: "both",
      states: {
        both: {
          type: "parallel",
          states: { a: region({ E: "#m.both.a" }), b: region({ F: "y" }) },
        },
      },
    });

    const { reachable, unreachable } = reachabilityOf(chart, ["both.a.x", "both.b.y"]);

    expect(reachable).toEqual(["both.a", "both.a.x", "both.b", "both.b.x", "both.b.y"]);
    expect(unreachable).toEqual(["both.a.y"]);
  });

  it("ignores states that this version of the chart does not have", () => {
    expect(reachabilityOf(saga, ["steps.gone"]).possibleNext).toEqual([]);
  });
});
