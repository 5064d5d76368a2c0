import { parseChart } from "@sagascope/core/charts";
import { describe, expect, it } from "vitest";
import type { Report } from "@/components/command/report-format.ts";
import { buildPreview } from "./action-preview.ts";
import { makeMoment } from "./testing/make-instance.ts";

const moved = {
  outcome: "processed",
  transitions: [{ event: "done.invoke.reserve", from: "reserve", to: ["charge"] }],
  after: { states: ["charge"], status: "active" },
} as unknown as Report;

describe("buildPreview", () => {
  it("previews an operator action's transitions on the instance's current chart", () => {
    const preview = buildPreview(makeMoment(), moved, undefined);
    expect(preview?.facts.activeStates).toEqual(["reserve"]);
    expect(preview?.plan).toEqual({ transitions: moved.transitions, states: ["charge"] });
  });

  it("shows the target version's chart and the resulting states for a migration", () => {
    const other = parseChart({ id: "fulfil", initial: "charge", states: { charge: {} } });
    const preview = buildPreview(makeMoment(), moved, other);
    expect(preview?.facts.graph.states.map(({ path }) => path)).toEqual(["", "charge"]);
    expect(preview?.facts.activeStates).toEqual(["charge"]);
    expect(preview?.plan).toBeUndefined();
  });

  it("returns undefined for a refused action", () => {
    expect(buildPreview(makeMoment(), { ...moved, outcome: "refused" }, undefined)).toBeUndefined();
  });
});
