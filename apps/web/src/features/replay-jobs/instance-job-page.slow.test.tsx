import { cleanup, screen } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { JobPage } from "./job-page.tsx";

vi.mock("next/navigation", () => ({
  useRouter: () => ({ push: () => {} }),
  usePathname: () => "/replay-jobs/j-1",
  useSearchParams: () => new URLSearchParams(),
}));

const AT = new Date("2026-12-01T00:00:00Z");
const JOB = {
  id: "j-1",
  kind: "send",
  state: "done",
  dryRun: true,
  machineId: "order",
  hash: "h",
  actor: "mara",
  action: { kind: "send", event: "GO", payload: { n: 1 } },
  filter: { machine: "order" },
  letters: 1,
  succeeded: 1,
  failed: 0,
  held: 0,
  skipped: 0,
  open: 0,
  waiting: 0,
  canary: 0,
  canaryPassed: true,
  parallel: 32,
  pauseShare: 1,
  ratePerSecond: null,
  createdAt: AT,
  cutOffAt: AT,
  resumedAt: null,
  finishedAt: AT,
  reason: null,
  why: null,
  outcomes: {},
};
const ITEM = {
  ordinal: 1,
  letterId: "",
  machineId: "order",
  subject: "order-42",
  state: "succeeded",
  outcome: "processed",
  why: null,
};

afterEach(cleanup);

it("JobPage shows the action of a bulk dry run on instances, and links each row to its instance", async () => {
  renderWithMockServer(<JobPage id="j-1" />, {
    "session.me": () => ({ permissions: ["operate"], role: "operator" }),
    "replayJobs.get": () => JOB,
    "replayJobs.items": () => [ITEM],
  });
  expect((await screen.findByText("order-42")).getAttribute("href")).toBe(
    "/instances/order/order-42",
  );
  expect(await screen.findByText("Send GO to 1 instance…")).toBeDefined();
  for (const text of [
    "Dry run: Send GO to 1 instance",
    "Send GO",
    '{"payload":{"n":1}}',
    "would be sent",
  ]) {
    expect(screen.getByText(text)).toBeDefined();
  }
});

it("JobPage does not offer to apply a dry run in which no instance would succeed", async () => {
  renderWithMockServer(<JobPage id="j-1" />, {
    "session.me": () => ({ permissions: ["operate"], role: "operator" }),
    "replayJobs.get": () => ({ ...JOB, letters: 3, succeeded: 0, failed: 2, skipped: 1 }),
    "replayJobs.items": () => [{ ...ITEM, state: "failed", outcome: "refused" }],
  });
  expect(await screen.findByText("Nothing to apply: no instance would succeed.")).toBeDefined();
  expect(screen.queryByRole("button", { name: /^Send/ })).toBeNull();
  expect(await screen.findByRole("columnheader", { name: "Machine" })).toBeDefined();
});

it.each([
  [1, true],
  [0, false],
])(
  "JobPage offers a retry only if failures are left to retry (%i left, offered: %s)",
  async (left, isOffered) => {
    renderWithMockServer(<JobPage id="j-1" />, {
      "session.me": () => ({ permissions: ["operate"], role: "operator" }),
      "replayJobs.get": () => ({
        ...JOB,
        dryRun: false,
        succeeded: 0,
        failed: 1,
        outcomes: { failed: 1 },
      }),
      "replayJobs.items": () => [],
      "replayJobs.leftToRetry": () => left,
    });
    await screen.findByText(isOffered ? "Retry failed" : /^Nothing is left to retry/);
    expect(screen.queryByText("Retry failed") !== null).toBe(isOffered);
    expect(screen.queryByText(/the cause is fixed/) !== null).toBe(isOffered);
  },
);

it("JobPage shows the failed step and error by which a job's sagas were selected", async () => {
  const filter = { machine: "pay", failure: "b0d9", failedStep: "ship", failedWith: "timed out" };
  renderWithMockServer(<JobPage id="j-1" />, {
    "session.me": () => ({ permissions: [], role: "viewer" }),
    "replayJobs.get": () => ({ ...JOB, filter }),
    "replayJobs.items": () => [],
  });
  expect(await screen.findByText("machine pay, failed at ship, error: timed out")).toBeDefined();
});

it.each([
  ["by mara", "Paused by mara."],
  ["the canary failed", "Paused: the canary failed."],
])("JobPage says who paused a job, or why it paused (%s)", async (why, title) => {
  renderWithMockServer(<JobPage id="j-1" />, {
    "session.me": () => ({ permissions: [], role: "viewer" }),
    "replayJobs.get": () => ({ ...JOB, state: "paused", finishedAt: null, why }),
    "replayJobs.items": () => [],
  });
  expect(await screen.findByText(title)).toBeDefined();
});
