import { describe, expect, it } from "vitest";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { type FakeService, sagaBench, startOf } from "../sagas/saga-project.ts";

const SECOND_MS = 1_000;

/** A saga whose only step has a 60 s timeout, and whose service takes the given time. */
async function chargedIn(seconds: number) {
  const clock = simulatedClock();
  const charge: FakeService = ({ signal }) =>
    clock.sleep(seconds * SECOND_MS, signal).then(() => "tx-1");
  const saga = sagaBuilder("fulfil", { startEvent: "START" }).step("charge", {
    invoke: "charge",
    timeoutMs: 60 * SECOND_MS,
  });
  const engine = createMemoryEngine(sagaBench(saga, { charge }).project, { clock });
  await engine.handle(startOf("fulfil"));
  return { engine, find: () => engine.findInstance("fulfil", "o-1") };
}

describe("a step with a timeout longer than the default call timeout", () => {
  it("waits for its service until the step's timeout", async () => {
    const { engine, find } = await chargedIn(59);
    await engine.advance(59 * SECOND_MS);
    expect((await find())?.states).toEqual(["completed"]);
  });

  it("fails with the reason 'timeout' when the step's timeout expires [SAG-19]", async () => {
    const { engine, find } = await chargedIn(3_600);
    await engine.advance(60 * SECOND_MS - 1);
    expect((await find())?.states).toEqual(["steps.charge"]);
    await engine.advance(1);
    expect((await find())?.context.error).toMatchObject({ step: "charge", reason: "timeout" });
  });
});
