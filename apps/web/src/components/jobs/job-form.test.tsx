import { cleanup, fireEvent, screen } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { JobForm } from "./job-form.tsx";

vi.mock("next/navigation", () => ({ useRouter: () => ({}) }));

const SELECTION = { id: "s-1", kind: "assign", letters: 3, hash: "sha256:1", reasons: {} } as const;
const SERVER = { "session.me": () => ({ permissions: ["resolve"] }), "replayJobs.list": () => [] };

afterEach(cleanup);

describe("JobForm", () => {
  it("shows the saved assignee in its confirmation rather than text typed later, and submits only once", async () => {
    const { callsOf } = renderWithMockServer(<JobForm selection={SELECTION} onClose={() => {}} />, {
      ...SERVER,
      "deadLetters.assignSelection": () => ["cause-1", "cause-2"],
    });
    const who = screen.getByRole("textbox", { name: /Assignee/ });
    const button = await screen.findByRole<HTMLButtonElement>("button", {
      name: /^Assign the causes/,
    });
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

  it("does not resolve unknown outcomes whose evidence differs", async () => {
    const action = { evidence: { applied: 2, not_found: 1 } };
    renderWithMockServer(
      <JobForm selection={{ ...SELECTION, kind: "resolve", action }} onClose={() => {}} />,
      SERVER,
    );
    fireEvent.change(await screen.findByLabelText(/^Reason/), { target: { value: "checked" } });
    screen.getByText("Their evidence differs: 2 found in effect, 1 not found.");
    expect(screen.getByRole("button", { name: /^Resolve 3/ })).toHaveProperty("disabled", true);
  });

  it.each([
    ["running", "mara has started this job already."],
    ["done", "mara has run this job already."],
  ])("does not offer to run a selection whose job is %s", async (state, title) => {
    renderWithMockServer(
      <JobForm selection={{ ...SELECTION, kind: "resolve" }} onClose={() => {}} />,
      { ...SERVER, "replayJobs.list": () => [{ id: "j-1", dryRun: false, state, actor: "mara" }] },
    );
    await screen.findByText(title);
    expect(screen.queryByRole("button")).toBeNull();
    expect(screen.getByRole("link").getAttribute("href")).toBe("/replay-jobs/j-1");
  });

  it("keeps the reason for another selection, but not the typed count", async () => {
    const formFor = (id: string) => (
      <JobForm
        selection={{ ...SELECTION, id, kind: "resolve", letters: 5_000 }}
        onClose={() => {}}
      />
    );
    const fields = () => screen.findAllByRole<HTMLInputElement>("textbox");
    const { draw } = renderWithMockServer(formFor("s-1"), SERVER);
    for (const field of await fields()) fireEvent.change(field, { target: { value: "5000" } });

    draw(formFor("s-2"));

    expect((await fields()).map(({ value }) => value)).toEqual(["5000", ""]);
  });
});
