import { act, cleanup, fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { refusal, renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { CauseAssigneeAndNotes } from "./cause-assignee-and-notes.tsx";

const CAUSE_DETAILS = {
  assignee: "Mara",
  notes: [],
  subjects: 1,
  lettersLookedAt: 1,
  isPart: false,
};
const answers = {
  "session.me": () => ({ permissions: ["resolve"], role: "responder" }),
  "deadLetters.care": (): unknown => CAUSE_DETAILS,
  "deadLetters.assign": (): unknown => undefined,
};
const assignee = () => screen.getByRole<HTMLInputElement>("textbox", { name: "Assignee" });

afterEach(cleanup);

describe("CauseAssigneeAndNotes", () => {
  it("keeps the typed name in the field when saving fails", async () => {
    renderWithMockServer(<CauseAssigneeAndNotes cause="c-1" />, {
      ...answers,
      "deadLetters.assign": () => {
        throw refusal("INTERNAL_SERVER_ERROR", "the database did not answer");
      },
    });
    fireEvent.click(await screen.findByRole("button", { name: "Change assignee" }));
    fireEvent.change(assignee(), { target: { value: "payments on call" } });
    fireEvent.click(screen.getByRole("button", { name: "Save assignee" }));
    await screen.findByText("The database did not answer.");
    expect(assignee().value).toBe("payments on call");
  });

  it("shows another operator's note and reassignment without a reload", async () => {
    let details: object = CAUSE_DETAILS;
    const { hint } = renderWithMockServer(<CauseAssigneeAndNotes cause="c-1" />, {
      ...answers,
      "deadLetters.care": () => details,
    });
    await screen.findByText("Mara");
    const note = { id: "n-1", at: new Date(), author: "Jonas", note: "the gateway is down" };
    details = { ...CAUSE_DETAILS, assignee: "Jonas", notes: [note] };
    await hint({ deadLetters: true });
    expect(await screen.findByText("the gateway is down")).toBeDefined();
    expect(screen.queryByText("Mara")).toBeNull();
  });

  it("returns focus to the button that opened the assignee field, after saving and after Escape", async () => {
    let name = "Mara";
    renderWithMockServer(<CauseAssigneeAndNotes cause="c-1" />, {
      ...answers,
      "deadLetters.care": () => ({ ...CAUSE_DETAILS, assignee: name }),
      "deadLetters.assign": (input: { readonly assignee: string }) => {
        name = input.assignee;
      },
    });
    fireEvent.click(await screen.findByRole("button", { name: "Change assignee" }));
    fireEvent.change(assignee(), { target: { value: "Ilja" } });
    fireEvent.click(screen.getByRole("button", { name: "Save assignee" }));
    await screen.findByText("Ilja");
    const opener = () => screen.getByRole("button", { name: "Change assignee" });
    await waitFor(() => expect(document.activeElement).toBe(opener()));

    fireEvent.click(opener());
    fireEvent.keyDown(assignee(), { key: "Escape" });
    expect(document.activeElement).toBe(opener());
  });

  it("keeps text that was typed while the previous note was being added", async () => {
    let end = (): void => {};
    const added = new Promise<void>((resolve) => {
      end = resolve;
    });
    const { callsOf } = renderWithMockServer(<CauseAssigneeAndNotes cause="c-1" />, {
      ...answers,
      "deadLetters.note": () => added,
    });
    const note = await screen.findByRole<HTMLTextAreaElement>("textbox", { name: /Note/ });
    fireEvent.change(note, { target: { value: "mail v4 is out" } });
    fireEvent.click(screen.getByRole("button", { name: "Add note" }));
    await waitFor(() => expect(callsOf("deadLetters.note")).toHaveLength(1));
    fireEvent.change(note, { target: { value: "and rolled back" } });
    await act(async () => end());
    await waitFor(() =>
      expect(screen.getByRole<HTMLButtonElement>("button", { name: "Add note" }).disabled).toBe(
        false,
      ),
    );
    expect(note.value).toBe("and rolled back");
  });
});
