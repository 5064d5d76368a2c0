import { describe, expect, it } from "vitest";
import { defineMachine } from "../../../packages/core/src/projects/define-machine.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/index.ts";

const chart = {
  id: "door",
  version: "2",
  context: {},
  initial: "open",
  states: { open: { on: { CLOSE: "closed" } }, closed: { type: "final" } },
} as const;

describe("a chart without `logic`", () => {
  it.each([
    ["as a plain object", { chart, previous: [{ chart: { ...chart, version: "1" } }] }],
    ["from defineMachine", defineMachine({ types: { context: {} }, chart })],
  ])("runs if it names no code, %s", async (_how, machine) => {
    const engine = createMemoryEngine(defineProject({ name: "house", machines: [machine] }));
    await engine.client.start("door", "front");
    await engine.client.send("door", "front", { type: "CLOSE" });
    await engine.runUntilQuiet();
    expect(await engine.client.get("door", "front")).toMatchObject({ value: "closed" });
  });

  it("is refused with the name of the code that it lacks", async () => {
    const machines = [{ chart: { ...chart, entry: "ring" } }];
    const run = async () =>
      createMemoryEngine(defineProject({ name: "house", machines })).runUntilQuiet();
    await expect(run()).rejects.toThrow(/chart 'door' is invalid: .*'ring'/);
  });
});
