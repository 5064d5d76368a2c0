import { describe, expect, it } from "vitest";
import { buildRisks } from "./build-risks.ts";
import { makeMoment, makeStep } from "./testing/make-instance.ts";

describe("buildRisks", () => {
  it("lists the service calls that can still fail, running ones first, with the state that each failure leads to", () => {
    expect(buildRisks(makeMoment())).toEqual([
      { id: "reserve reserve", src: "reserveStock", state: undefined, to: ["failed"] },
      { id: "charge charge", src: "chargeCard", state: "charge", to: undefined },
    ]);
  });

  it("omits unreachable services, and lists none for a finished or stopped instance", () => {
    expect(buildRisks(makeMoment({ states: ["charge"] })).map(({ src }) => src)).toEqual([
      "chargeCard",
    ]);
    expect(buildRisks(makeMoment({ states: ["failed"], status: "done" }))).toEqual([]);
    expect(buildRisks(makeMoment({ states: ["reserve"], status: "stopped" }))).toEqual([]);
  });

  it("lists the services that could fail at a past step, regardless of how the instance ended", () => {
    const steps = [makeStep(1), makeStep(2, { states: ["failed"] })];
    const past = makeMoment({ states: ["failed"], status: "done" }, steps, 1);
    expect(buildRisks(past).map(({ src }) => src)).toEqual(["reserveStock", "chargeCard"]);
  });
});
