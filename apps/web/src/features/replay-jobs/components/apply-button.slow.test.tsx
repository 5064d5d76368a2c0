import { cleanup, fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import type { Job } from "@/components/jobs/job-format.ts";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { ApplyButton } from "./apply-button.tsx";

vi.mock("next/navigation", () => ({ useRouter: () => ({ push: () => {} }) }));

const DRY_RUN = {
  kind: "cancel",
  dryRun: true,
  force: false,
  state: "running",
  held: 0,
  outcomes: {},
  createdAt: new Date(0),
  action: { kind: "cancel" },
  selectionId: "s-1",
  hash: "h",
  letters: 120,
  succeeded: 120,
  failed: 0,
  skipped: 0,
  open: 0,
  waiting: 0,
} as unknown as Job;

async function open(job: Job) {
  const drawn = renderWithMockServer(<ApplyButton job={job} />, {
    "session.me": () => ({ permissions: ["operate"] }),
    "replayJobs.list": () => [job],
    "instanceJobs.start": () => ({ id: "j-2" }),
  });
  fireEvent.click(screen.getByText("Terminate 120 instances…"));
  await screen.findByText(/instances checked/);
  fireEvent.change(await screen.findByLabelText(/^Reason/), { target: { value: "abandoned" } });
  const apply = screen.getByText<HTMLButtonElement>("Terminate 120 instances", {
    selector: "button",
  });
  const confirm = () =>
    fireEvent.change(screen.getByLabelText("Type 120 to confirm"), { target: { value: "120" } });
  return { ...drawn, apply, confirm };
}

beforeAll(() => {
  HTMLDialogElement.prototype.showModal = function show() {
    this.open = true;
  };
});
afterEach(cleanup);

describe("ApplyButton", () => {
  it("starts the bulk job with the entered rate limit once the user types the instance count to confirm", async () => {
    const { apply, confirm, callsOf } = await open(DRY_RUN);
    fireEvent.change(screen.getByLabelText(/^Rate limit/), { target: { value: "7" } });
    expect(apply.disabled).toBe(true);
    confirm();
    fireEvent.click(apply);
    await waitFor(() => expect(callsOf("instanceJobs.start")).toHaveLength(1));
    expect(callsOf("instanceJobs.start")[0]?.input).toEqual({
      selectionId: "s-1",
      hash: "h",
      reason: "abandoned",
      canary: 5,
      ratePerSecond: 7,
      pauseShare: 0.2,
      includeOldKeys: false,
    });
  });

  it("stays disabled until the dry run has finished", async () => {
    const { apply, confirm } = await open({ ...DRY_RUN, succeeded: 20, waiting: 100 });
    confirm();
    expect(apply.disabled).toBe(true);
  });
});
