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
  it("renders nothing when no instance is held because of missing code", () => {
    render(<HeldNote held={[]} />);
    expect(screen.queryByRole("alert")).toBeNull();
  });

  it.each([
    ["rental", "9 instances of rental are held."],
    ["repair", "9 instances of 2 machines are held."],
  ])(
    "totals the held instances of all chart versions and links to an instance of the largest group (second machine: %s)",
    (machineId, title) => {
      render(
        <HeldNote held={[RENTAL, { ...RENTAL, machineId, chartId: 2, example: "x", count: 2 }]} />,
      );
      expect(screen.getByRole("alert").textContent).toContain(title);
      expect(screen.getByRole("link").getAttribute("href")).toBe("/instances/rental/r-3");
    },
  );
});
