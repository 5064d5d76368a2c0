import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { NewerVersionNote } from "./newer-version-note.tsx";

const RUNNING = { version: "3", status: "active", heldBecause: undefined };

afterEach(cleanup);

describe("NewerVersionNote", () => {
  it.each([
    ["remains", RUNNING],
    ["is held", { ...RUNNING, heldBecause: "no code" }],
    ["finished", { ...RUNNING, status: "done" }],
  ])("reports that the instance %s on its chart version", (verb, instance) => {
    render(<NewerVersionNote instance={instance} newer={{ version: "4", sameStructure: false }} />);
    expect(screen.getByRole("note").textContent).toBe(
      `New instances use version 4. This instance ${verb} on the chart shown here; the structure is different.`,
    );
  });

  it("says 'another chart' when the newer chart has the same version label as the instance's chart", () => {
    render(<NewerVersionNote instance={RUNNING} newer={{ version: "3", sameStructure: true }} />);
    expect(screen.getByRole("note").textContent).toContain(
      "another chart, also labeled version 3.",
    );
  });
});
