import { cleanup, fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import type { Job } from "@/components/jobs/job-format.ts";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { JobControls } from "./job-controls.tsx";

const JOB = {
  id: "j-1",
  state: "running",
  dryRun: false,
  kind: "replay",
  letters: 9,
  ratePerSecond: 5,
  parallel: 2,
  pauseShare: 0.2,
  canary: 0,
} as unknown as Job;

const controls = (job: Job) => <JobControls job={job} mayChange roleName="responder" />;
const rate = () => screen.getByRole<HTMLInputElement>("textbox", { name: /Rate/ });
const concurrency = () => screen.getByRole<HTMLInputElement>("textbox", { name: /Concurrency/ });

afterEach(cleanup);

describe("JobControls", () => {
  it("keeps the limit being edited, but updates the other limit field, when another user changes the job's limits", () => {
    const { draw } = renderWithMockServer(controls(JOB), {});
    rate().focus();
    fireEvent.change(rate(), { target: { value: "50" } });
    draw(controls({ ...JOB, ratePerSecond: 7, parallel: 4 }));
    expect(rate().value).toBe("50");
    expect(document.activeElement).toBe(rate());
    expect(concurrency().value).toBe("4");
  });

  it("names the controls that a role lacks, but only while the job can be changed", () => {
    const viewed = (job: Job) => <JobControls job={job} mayChange={false} roleName="viewer" />;
    const { draw } = renderWithMockServer(viewed(JOB), {});
    expect(screen.getByRole("note").textContent).toContain(
      "The role viewer may not pause, resume or cancel this job, or change its limits.",
    );
    draw(viewed({ ...JOB, state: "cancelled" }));
    expect(screen.queryByRole("note")).toBeNull();
  });

  it("saves the typed limits and keeps the focus", async () => {
    const changed = { ...JOB, ratePerSecond: 50 };
    const { draw, callsOf } = renderWithMockServer(controls(JOB), {
      "replayJobs.setPace": () => changed,
    });
    rate().focus();
    fireEvent.change(rate(), { target: { value: "50" } });
    fireEvent.submit(rate().form as HTMLFormElement);
    await waitFor(() => expect(callsOf("replayJobs.setPace")).toHaveLength(1));
    expect(callsOf("replayJobs.setPace")[0]?.input).toEqual({
      id: "j-1",
      ratePerSecond: 50,
      parallel: 2,
    });
    draw(controls(changed));
    expect(rate().value).toBe("50");
    expect(document.activeElement).toBe(rate());
  });
});
