import { cleanup, fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { ReplayCard } from "./replay-card.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];
type ResumeInput = { readonly dryRun: boolean; readonly revision?: number };

const LETTER = {
  id: "l-1",
  source: "state",
  reason: "dead_letter_state",
  machineId: "order",
  consumer: "order",
  subject: "order-42",
  resolvedAt: null,
  resolution: null,
  waiting: 0,
} as unknown as Letter;

const report = (dryRun: boolean) => ({
  kind: "resume",
  dryRun,
  outcome: "processed",
  refusals: [],
  warnings: [],
  checks: [],
  transitions: [],
  effects: [],
  publications: [],
  timers: [],
  contextChanges: [],
  branches: [],
});
const answer = (fields: object) => ({
  commandId: "c-1",
  kind: "resume",
  dryRun: true,
  status: "done",
  requestedAt: new Date(0),
  finishedAt: new Date(0),
  report: undefined,
  ...fields,
});
const done = ({ dryRun }: ResumeInput) => answer({ dryRun, report: report(dryRun) });

function Card({ letter = LETTER }: { readonly letter?: Letter }) {
  const permissions = ["view", "dryRun", "operate", "resolve"];
  return <ReplayCard letter={letter} permissions={permissions} roleName="responder" />;
}

const resume = () => screen.getByRole<HTMLButtonElement>("button", { name: "Resume the instance" });
const giveReason = () =>
  fireEvent.change(screen.getByRole("textbox", { name: /Reason/ }), {
    target: { value: "the service is back" },
  });

afterEach(cleanup);

vi.setConfig({ testTimeout: 60_000 }); // allow for slow machines

describe("the dead letter of a chart state", () => {
  it("requires a new dry run after the user changes the revision to resume from", async () => {
    const { callsOf } = renderWithMockServer(<Card />, { "operations.resume": done });
    await screen.findByText("Would succeed");
    giveReason();
    expect(resume().disabled).toBe(false);

    const revision = screen.getByRole("textbox", { name: /From revision/ });
    fireEvent.change(revision, { target: { value: "3" } });
    expect(resume().disabled).toBe(true);
    expect(screen.getByText("Waiting for the dry run.")).toBeDefined();

    await waitFor(() => expect(resume().disabled).toBe(false));
    fireEvent.click(resume());
    await screen.findByText("Done.");
    const [, , real] = callsOf("operations.resume").map(({ input }) => input as ResumeInput);
    expect(real).toMatchObject({ dryRun: false, revision: 3 });
  });

  it("reports a failed command when the worker returns no report", async () => {
    renderWithMockServer(<Card />, {
      "operations.resume": ({ dryRun }: ResumeInput) =>
        dryRun ? done({ dryRun }) : answer({ dryRun, status: "failed" }),
    });
    await screen.findByText("Would succeed");
    giveReason();
    fireEvent.click(resume());
    expect(await screen.findByText("The command failed.")).toBeDefined();
  });

  it("reports a failed dry run when the worker returns no report", async () => {
    renderWithMockServer(<Card />, { "operations.resume": () => answer({ status: "failed" }) });
    expect(await screen.findByText("The dry run failed.")).toBeDefined();
  });

  it("warns that resolving runs no compensation, and does not call the result final", async () => {
    const { draw } = renderWithMockServer(<Card />, { "operations.resume": done });
    fireEvent.click(await screen.findByText("Resolve"));
    expect(screen.getByText(/remaining compensations do not run/)).toBeDefined();
    draw(<Card letter={{ ...LETTER, resolvedAt: new Date(), resolution: "resolved" } as Letter} />);
    expect(screen.getByText(/did not retry or compensate anything/)).toBeDefined();
  });

  it("keeps showing the resume's result, and hides the dry run, once the dead letter is resolved", async () => {
    const { draw } = renderWithMockServer(<Card />, { "operations.resume": done });
    await screen.findByText("Would succeed");
    giveReason();
    fireEvent.click(resume());
    await screen.findByText("Done.");
    draw(<Card letter={{ ...LETTER, resolvedAt: new Date(), resolution: "replayed" } as Letter} />);
    expect(screen.getByText("Done.")).toBeDefined();
    expect(screen.queryByText("Would succeed")).toBeNull();
    expect(screen.getByText("Resolved")).toBeDefined();
    expect(screen.queryByRole("button", { name: "Resume the instance" })).toBeNull();
  });
});
