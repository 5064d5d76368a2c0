import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { CANCEL_EVENT } from "../../../packages/core/src/envelope/event-names.ts";
import { timeBudgetOf } from "../../../packages/core/src/ports/time-budget-of.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";

const FINAL = { type: "final" };
const DEAD = { tags: ["dead-letter"] };

function follow(
  chart: object,
  types: readonly string[],
  settings: Partial<MachineDefinition> = {},
) {
  const engine = createMemoryEngine(
    defineProject({
      name: "shop",
      machines: [{ chart: { id: "order", ...chart }, ...settings }],
      routes: types.map((type) => ({ topic: "bus", type, machine: "order" })),
    }),
  );
  /** @returns the reasons and states of the open dead letters */
  const send = async (...sent: readonly string[]) => {
    for (const type of sent)
      await engine.publish("bus", createEnvelope({ type, source: "/s", subject: "order-1" }));
    await engine.runUntilQuiet();
    return (await engine.openLetters()).map(({ reason, states }) => `${reason} ${states}`).sort();
  };
  return { engine, send };
}

describe("an event after the end", () => {
  const chart = { initial: "a", states: { a: { on: { GO: "b", [CANCEL_EVENT]: "b" } }, b: FINAL } };
  const types = ["GO", CANCEL_EVENT];

  it("is a dead letter by default", async () => {
    expect(await follow(chart, types).send("GO", "GO")).toEqual(["unused_event b"]);
  });

  it("is ignored with afterEnd, unless it is a cancellation", async () => {
    const { send } = follow(chart, types, { afterEnd: "ignore" });
    expect(await send("GO", "GO")).toEqual([]);
    expect(await send(CANCEL_EVENT)).toEqual(["too_late b"]);
  });

  it("cannot be handled in an unknown way", () => {
    expect(() => follow(chart, types, { afterEnd: "skip" as "ignore" })).toThrow(
      /machines\[0\].afterEnd.*must be 'dead_letter' or 'ignore', got 'skip'/,
    );
  });
});

describe("the dead letter of a missed deadline", () => {
  const on = { NOTE: {}, GO: "end", [CANCEL_EVENT]: "end" };
  const states = {
    a: { after: { 5: "late" }, on: { FAIL: "late", NOTE: {} } },
    late: { ...DEAD, on, after: { 100: "end" } },
    end: FINAL,
  };
  const chart = { initial: "a", states };
  const types = ["FAIL", ...Object.keys(on)];
  const open = ["dead_letter_state late"];

  async function missDeadline(...definition: Parameters<typeof follow>) {
    const following = follow(...definition);
    await following.send("NOTE");
    await following.engine.advance(10);
    return following;
  }

  it("stays open through events that leave the instance there, and is resolved by one that moves it on", async () => {
    const { engine, send } = await missDeadline(chart, types);
    expect(await send("NOTE", "NOTE")).toEqual(open);
    expect(await send("GO")).toEqual([]);
    expect(await engine.inspect.letters()).toMatchObject([{ resolution: "moved on" }]);
  });

  it("stays open if a cancellation or a timer ends the instance", async () => {
    expect(await (await missDeadline(chart, types)).send(CANCEL_EVENT)).toEqual(open);
    const { engine, send } = await missDeadline(chart, types);
    await engine.advance(100);
    expect(await engine.findInstance("order", "order-1")).toMatchObject({ status: "done" });
    expect(await send()).toEqual(open);
  });

  it("is the only kind that an event resolves", async () => {
    expect(await follow(chart, types).send("FAIL", "GO")).toEqual(open);
  });

  it("stays open if the instance only passes through the state", async () => {
    const passing = { ...states, late: { ...DEAD, always: "b" }, b: { on } };
    const { send } = await missDeadline({ ...chart, states: passing }, types);
    expect(await send("GO")).toEqual(["dead_letter_state b"]);
  });

  it("stays open while its parallel region has not moved on", async () => {
    const region = (event: string, ms: number) => ({
      initial: "a",
      states: { a: { after: { [ms]: "late" } }, late: { ...DEAD, on: { [event]: "b" } }, b: {} },
    });
    const regions = { x: region("X", 1), y: region("Y", 2) };
    const parallel = { type: "parallel", on: { NOTE: {} }, states: regions };
    const { send } = await missDeadline(parallel, ["NOTE", "X", "Y"]);
    expect(await send("X")).toEqual(["dead_letter_state x.late,y.late"]);
    expect(await send("Y")).toEqual([]);
  });
});

it("a chart that tags its overdue states has no time budget", () => {
  const budgetOf = (tags: readonly string[]) => {
    const waiting = { after: { 100: "end" }, tags };
    const states = { waiting, end: FINAL };
    return timeBudgetOf({ chart: { id: "order", initial: "waiting", states }, logic: {} });
  };
  expect([["overdue"], ["sagascope.overdue"]].map(budgetOf)).toEqual([100, undefined]);
});
