import { cleanup, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { refusal, renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { BulkDryRunPane } from "./bulk-dry-run-pane.tsx";
import type { Job, JobSelection } from "./bulk-format.ts";

const SELECTION = { id: "s-1", kind: "replay", letters: 3 } as JobSelection;
const JOB = {
  id: "j-1",
  kind: "replay",
  state: "running",
  letters: 3,
  open: 0,
  waiting: 1,
  skipped: 0,
  held: 0,
  failed: 2,
  succeeded: 0,
  outcomes: { refused: 2 },
  createdAt: new Date(0),
} as unknown as Job;

afterEach(cleanup);

describe("BulkDryRunPane", () => {
  it("summarizes the warnings of a finished dry run", async () => {
    const warnings = [{ text: "no consumer is active", count: 3 }];
    const job: Job = {
      ...JOB,
      state: "done",
      waiting: 0,
      failed: 0,
      succeeded: 3,
      sent: 3,
      outcomes: { processed: 3 },
    };
    renderWithMockServer(
      <BulkDryRunPane selection={SELECTION} dryRunJob={job} error={undefined} onAgain={() => {}} />,
      {
        "replayJobs.wouldSucceed": () => 0,
        "replayJobs.summary": () => ({ letters: 3, warnings, moreWarnings: 0, covered: 1 }),
      },
    );
    const { textContent } = await screen.findByRole("alert");
    expect(textContent).toContain("3 of 3: No consumer is active.");
    expect(textContent).toContain("2 messages would be sent for 3 dead letters.");
  });

  it("shows an error when the failure details cannot be refreshed", async () => {
    let answer = (): unknown => [{ why: "version moved from 3 to 4", outcome: "refused" }];
    const { readAgain } = renderWithMockServer(
      <BulkDryRunPane selection={SELECTION} dryRunJob={JOB} error={undefined} onAgain={() => {}} />,
      { "replayJobs.items": () => answer() },
    );
    await screen.findByText("Version moved from 3 to 4");
    expect(screen.queryByRole("alert")).toBeNull();
    answer = () => {
      throw refusal("INTERNAL_SERVER_ERROR", "the database did not answer");
    };
    await readAgain();
    expect((await screen.findByRole("alert")).textContent).toContain(
      "The failure details could not be refreshed: the database did not answer.",
    );
  });
});
