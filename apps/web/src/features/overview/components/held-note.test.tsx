import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { HeldNote } from "./held-note.tsx";

const RENTAL = {
  machineId: "rental",
  chartId: 1,
  why: "no code",
  example: "r-3",
  count: 7,
  isLowerBound: false,
};

afterEach(cleanup);

describe("HeldNote", () => {
  it("is absent when no instance is held", () => {
    render(<HeldNote held={[]} />);
    expect(screen.queryByRole("alert")).toBeNull();
  });

  it.each([
    ["rental", "9 instances of rental are held."],
    ["repair", "9 instances of 2 machines are held."],
  ])(
    "adds the held instances of a second chart version, of machine %s, to the total, and links to the largest group",
    (machineId, title) => {
      render(
        <HeldNote held={[RENTAL, { ...RENTAL, machineId, chartId: 2, example: "x", count: 2 }]} />,
      );
      expect(screen.getByRole("alert").textContent).toContain(title);
      expect(screen.getByRole("link").getAttribute("href")).toBe("/instances/rental/r-3");
    },
  );
});
