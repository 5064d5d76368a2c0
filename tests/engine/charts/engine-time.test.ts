import { describe, expect, it } from "vitest";
import { assign, createMachine } from "xstate";
import type { LogicArgs } from "../../../packages/core/src/charts/logic.ts";
import { engineNow } from "../../../packages/core/src/kernel/engine-time.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";

const HOUR_MS = 3_600_000;

/** An offer that can be accepted for an hour, and closes a day after it was made. */
const states = {
  open: {
    entry: "stamp",
    on: { ACCEPT: { guard: "isFresh", target: "accepted" }, EXTEND: { target: "extended" } },
  },
  extended: { after: { untilClosed: "closed" } },
  accepted: { type: "final" as const },
  closed: { type: "final" as const },
};
const chart = { id: "order", initial: "open", context: { madeAt: 0 }, states };
const logic = {
  actions: { stamp: assign({ madeAt: () => engineNow() }) },
  guards: { isFresh: ({ context }: LogicArgs) => engineNow() - context.madeAt < HOUR_MS },
  delays: { untilClosed: ({ context }: LogicArgs) => context.madeAt + 24 * HOUR_MS - engineNow() },
};

describe.each<[string, () => MachineDefinition]>([
  ["a JSON chart", () => ({ chart, logic })],
  ["an XState machine", () => fromXState(createMachine(chart, logic as never))],
])("engineNow() called from %s", (_kind, declare) => {
  it("returns the simulated clock's time in guards, assign actions and delays, and the history records the same times", async () => {
    const bench = sagaBench(declare);
    const startMs = bench.clock.now().getTime();
    await bench.client.start("order", "o-1");
    await bench.advance(2 * HOUR_MS);
    await bench.client.send("order", "o-1", { type: "ACCEPT" });
    await bench.client.send("order", "o-1", { type: "EXTEND" });
    await bench.advance(30 * HOUR_MS);

    const history = await bench.inspect.history({ machineId: "order", subject: "o-1" });
    expect(
      history.map(({ states, timeMs = 0 }) => [states[0], (timeMs - startMs) / HOUR_MS]),
    ).toEqual([
      ["open", 0],
      ["open", 2],
      ["extended", 2],
      ["closed", 24],
    ]);
    await assertReplayConsistent(bench, "order", "o-1");
  });

  it("returns the engine's current time during an operator's dry run", async () => {
    const bench = sagaBench(declare);
    const accept = () => bench.act({ kind: "send", event: "ACCEPT" }, { dryRun: true });
    await bench.client.start("order", "o-1");
    await bench.advance(HOUR_MS - 1);
    expect(await accept()).toMatchObject({ outcome: "processed" });
    await bench.advance(1);
    expect(await accept()).toMatchObject({ outcome: "ignored" });
  });
});
