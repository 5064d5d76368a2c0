import { expect, it } from "vitest";
import { assign, emit, setup } from "xstate";
import { defineProject, fromXState } from "../../../packages/core/src/index.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/index.ts";

it.each([
  { waitMs: 86_400_000, rounds: 12, reasons: [] },
  { waitMs: 1_000, rounds: 12, reasons: [] },
  { waitMs: 10, rounds: 5, reasons: ["causation_depth"] },
])(
  "a loop between two machines that waits $waitMs ms per round completes $rounds of 12 rounds at a depth limit of 10",
  async ({ waitMs, rounds, reasons }) => {
    const rental = fromXState(
      setup({}).createMachine({
        id: "rental",
        context: { rounds: 0 },
        initial: "billing",
        states: {
          billing: {
            entry: emit({ type: "rent.due" }),
            on: {
              BILLED: {
                target: "using",
                actions: assign({ rounds: ({ context }) => context.rounds + 1 }),
              },
            },
          },
          using: {
            always: { guard: ({ context }) => context.rounds === 12, target: "returned" },
            after: { [waitMs]: "billing" },
          },
          returned: { type: "final" },
        },
      }),
    );
    const account = setup({}).createMachine({
      id: "account",
      on: { DUE: { actions: emit({ type: "rent.billed" }) } },
    });
    const engine = createMemoryEngine(
      defineProject({
        name: "shop",
        causationDepthMax: 10,
        machines: [rental, fromXState(account)],
        routes: [
          { topic: "events", type: "rent.due", machine: "account", event: "DUE" },
          {
            topic: "events",
            type: "rent.billed",
            machine: "rental",
            event: "BILLED",
            starts: false,
          },
        ],
      }),
    );
    await engine.client.start(rental, "r-1");
    await engine.advance(13 * waitMs);
    expect((await engine.client.get(rental, "r-1"))?.context).toEqual({ rounds });
    expect((await engine.openLetters()).map(({ reason }) => reason)).toEqual(reasons);
  },
);
