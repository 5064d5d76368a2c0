import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { makeMoment, makeStep } from "../testing/make-instance.ts";
import { RisksList } from "./risks-list.tsx";

afterEach(cleanup);

const lines = () => screen.getAllByRole("listitem").map((line) => line.textContent);

describe("RisksList", () => {
  it("lists running services and services that may run later, each with the state that its failure leads to", () => {
    render(<RisksList moment={makeMoment()} />);
    expect(screen.getByRole("region", { name: "What can still fail" })).toBeDefined();
    expect(lines()).toEqual([
      "reserveStock now → failed",
      "chargeCard in charge → retried, then dead-lettered",
    ]);
  });

  it("uses the past tense for a past step", () => {
    const steps = [makeStep(1), makeStep(2, { states: ["charge"] })];
    render(<RisksList moment={makeMoment({ states: ["charge"] }, steps, 1)} />);
    expect(screen.getByText("could still fail then")).toBeDefined();
    expect(lines()).toHaveLength(2);
  });

  it("renders nothing when no service can fail", () => {
    const { container } = render(
      <RisksList moment={makeMoment({ states: ["failed"], status: "done" })} />,
    );
    expect(container.textContent).toBe("");
  });
});
