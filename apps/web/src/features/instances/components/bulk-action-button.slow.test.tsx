import { cleanup, fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { BulkActionButton } from "./bulk-action-button.tsx";

vi.mock("next/navigation", () => ({ useRouter: () => ({}) }));

const FILTER = { machine: "order", state: "open" };

async function startDryRun(instances: number) {
  const drawn = renderWithMockServer(
    <BulkActionButton filter={FILTER} count="3" chosen={[]} hiddenCount={0} />,
    {
      "session.me": () => ({ permissions: ["operate"] }),
      "instances.versions": () => ({ rows: [] }),
      "instanceJobs.preview": () => ({ id: "s-1", hash: "h", instances, action: { event: "GO" } }),
      "replayJobs.list": () => [],
      "instanceJobs.dryRun": () => ({ id: "j-1" }),
    },
  );
  fireEvent.click(await screen.findByText("Bulk action…"));
  fireEvent.click(screen.getByText("Send event"));
  fireEvent.change(screen.getByLabelText("Event"), { target: { value: "GO" } });
  fireEvent.click(screen.getByText("Start dry run"));
  return drawn;
}

beforeAll(() => {
  HTMLDialogElement.prototype.showModal = function show() {
    this.open = true;
  };
});
afterEach(cleanup);

describe("BulkActionButton", () => {
  it("saves the filter and action as a fixed selection of instances, and starts the selection's dry run", async () => {
    const { callsOf } = await startDryRun(3);
    await screen.findByText("Send GO to 3 instances");
    await waitFor(() =>
      expect(callsOf("instanceJobs.dryRun")).toMatchObject([{ input: { selectionId: "s-1" } }]),
    );
    expect(callsOf("instanceJobs.preview")[0]?.input).toEqual({
      ...FILTER,
      action: { kind: "send", event: "GO" },
    });
  });

  it("starts no job when the action applies to no instance", async () => {
    const { callsOf } = await startDryRun(0);
    await screen.findByText("This action applies to none of these instances.");
    expect(callsOf("instanceJobs.dryRun")).toEqual([]);
  });
});
