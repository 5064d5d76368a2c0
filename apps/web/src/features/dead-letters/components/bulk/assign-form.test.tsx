import { cleanup, fireEvent, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import type { Selection } from "@/components/jobs/bulk-format.ts";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { AssignForm } from "./assign-form.tsx";

const SELECTION = {
  id: "s-1",
  purpose: "assign",
  letters: 3,
  subjects: 2,
  hash: "sha256:1",
  leftOut: {},
  cutOffAt: new Date(0),
  filter: {},
  kinds: [],
  moreKinds: false,
  sample: [],
  excluded: [],
  excludedCount: 0,
} as unknown as Selection;

afterEach(cleanup);

describe("AssignForm", () => {
  it("shows the saved assignee in its confirmation rather than text typed later, and submits only once", async () => {
    const { callsOf } = renderWithMockServer(
      <AssignForm selection={SELECTION} onClose={() => {}} />,
      {
        "deadLetters.assignSelection": () => ["cause-1", "cause-2"],
      },
    );
    const who = screen.getByRole("textbox", { name: /Assignee/ });
    const button = screen.getByRole<HTMLButtonElement>("button", { name: "Assign causes" });
    fireEvent.change(who, { target: { value: "Mara" } });
    fireEvent.change(screen.getByRole("textbox", { name: /Reason/ }), {
      target: { value: "hers" },
    });
    fireEvent.click(button);
    await screen.findByText(/now assigned to Mara/);
    expect(button.disabled).toBe(true);

    fireEvent.change(who, { target: { value: "Ilja" } });
    expect(screen.getByText(/now assigned to Mara/)).toBeDefined();
    expect(screen.queryByText(/now assigned to Ilja/)).toBeNull();
    expect(button.disabled).toBe(false);
    expect(callsOf("deadLetters.assignSelection")).toHaveLength(1);
  });
});
