import { describe, expect, it } from "vitest";
import { serviceDone, serviceFailed, timerFired } from "./machine-events.ts";

describe("the events that the engine sends for service results and timers", () => {
  it("have the exact shape that XState matches transitions on", () => {
    expect(serviceDone("pay", { id: 1 })).toEqual({
      type: "xstate.done.actor.pay",
      output: { id: 1 },
      actorId: "pay",
    });
    expect(serviceFailed("pay", new RangeError("no"))).toEqual({
      type: "xstate.error.actor.pay",
      error: { name: "RangeError", message: "no" },
      actorId: "pay",
    });
    expect(timerFired({ event: "xstate.after.5.m.a" })).toEqual({ type: "xstate.after.5.m.a" });
  });

  it("use null as the output of a service that returned nothing", () => {
    expect(serviceDone("pay", undefined).output).toBeNull();
  });
});
