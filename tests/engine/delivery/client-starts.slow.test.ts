import { describe, expect, it } from "vitest";
import { createMachine } from "xstate";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";

const booking = createMachine({
  id: "booking",
  types: {} as { input: { nights: number } | undefined; context: { nights: number } },
  context: ({ input = { nights: 1 } }) => {
    if (input.nights < 1) throw new RangeError("too few nights");
    return input;
  },
  initial: "booked",
  states: { booked: { type: "final" } },
  output: ({ context }) => context,
});

const createEngine = (): MemoryEngine =>
  createMemoryEngine(defineProject({ name: "hotel", machines: [fromXState(booking)] }));

describe("the result of a start that follows a dead-lettered one", () => {
  async function startAgain(nights: number): Promise<MemoryEngine> {
    const engine = createEngine();
    await engine.client.start("booking", "b-1", { nights: 0 });
    await expect(engine.client.result("booking", "b-1")).rejects.toMatchObject({ reason: "stuck" });
    await engine.client.start("booking", "b-1", { nights });
    return engine;
  }

  it("is a timeout that names the dead letter while it has attempts left, and then stuck", async () => {
    const { client } = await startAgain(0);
    await expect(client.result("booking", "b-1", { timeoutMs: 0 })).rejects.toMatchObject({
      reason: "timeout",
      deadLetterId: expect.any(String),
      message: expect.stringMatching(/1 event is pending; dead letter .*too few nights/),
    });
    await expect(client.result("booking", "b-1")).rejects.toMatchObject({ reason: "stuck" });
  });

  it("is its output if it succeeds", async () => {
    const { client } = await startAgain(2);
    expect(await client.result("booking", "b-1")).toEqual({ nights: 2 });
  });
});

it("a null input counts as no input, so the machine's default applies", async () => {
  const { client } = createEngine();
  await client.start("booking", "b-1", null);
  expect(await client.result("booking", "b-1")).toEqual({ nights: 1 });
});
