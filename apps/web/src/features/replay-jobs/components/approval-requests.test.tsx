import { cleanup, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { NEVER_RESPONDS, renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { ApprovalDryRun } from "./approval-dry-run.tsx";
import { type Approval, ApprovalFacts } from "./approval-facts.tsx";
import { ApprovalRequests } from "./approval-requests.tsx";

vi.mock("next/navigation", () => ({ useRouter: () => ({}) }));

const action = { answer: "no-effect", evidence: { pending: 3 } };
const REQUEST: Approval = {
  id: "r",
  permission: "resolve",
  targetId: "s",
  hash: "h",
  dryRunId: "d",
  options: {},
  reason: "not on the statement",
  state: "pending",
  requestedBy: "ada",
  decidedBy: null,
  expiresAt: new Date(),
  project: "shop",
  count: 3,
  members: ["debit-1", "debit-2"],
  filter: { reason: "unknown_outcome" },
  machineId: null,
  action,
  isOwn: false,
  isPermitted: true,
};
const COUNTS = { letters: 3, succeeded: 3, failed: 0, held: 0, skipped: 0, open: 0, waiting: 0 };
const SERVER = {
  "replayJobs.selection": () => ({ id: "s", purpose: "resolve", letters: 3, action }),
  "replayJobs.get": () => ({
    ...COUNTS,
    id: "d",
    kind: "resolve",
    dryRun: true,
    state: "done",
    action,
    outcomes: { processed: 3 },
    createdAt: new Date(),
  }),
  "replayJobs.summary": () => ({
    letters: 3,
    warnings: [{ text: "it may still finish", count: 3 }],
    moreWarnings: 0,
    covered: 0,
  }),
};

afterEach(cleanup);

it("a request names its members and their evidence, without filters or JSON", () => {
  renderWithMockServer(<ApprovalFacts request={REQUEST} />, SERVER);
  expect(screen.getByRole("link").textContent).toBe("debit-1, debit-2 and 1 more");
  expect(document.body.textContent).toContain("3 still pending");
  expect(document.body.textContent).not.toMatch(/unknown_outcome|[{}]|undefined/);
});

it.each([
  ["d", /3 of 3: It may still finish/],
  [null, /requested without a dry run/],
])("a request with the dry run %s warns: %s", async (dryRunId, warning) => {
  renderWithMockServer(<ApprovalDryRun request={{ ...REQUEST, dryRunId }} />, SERVER);
  expect(await screen.findAllByText(warning)).toHaveLength(1);
});

const approve = () => screen.getByRole<HTMLButtonElement>("button", { name: "Approve" });

it.each(Object.keys(SERVER))("a request cannot be approved while %s is loading", async (path) => {
  const { callsOf } = renderWithMockServer(<ApprovalRequests />, {
    ...SERVER,
    "approvals.list": () => [REQUEST],
    [path]: () => NEVER_RESPONDS,
  });
  await waitFor(() => expect(callsOf(path)).toHaveLength(1));
  await waitFor(() => expect(approve().disabled).toBe(true));
});

it("a request can be approved once its warnings are shown", async () => {
  renderWithMockServer(<ApprovalRequests />, { ...SERVER, "approvals.list": () => [REQUEST] });
  await screen.findByText(/It may still finish/);
  await waitFor(() => expect(approve().disabled).toBe(false));
});
