import { act, cleanup, fireEvent } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import { NEVER_RESPONDS, renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import type { Chosen } from "../use-chosen.ts";
import { BulkActionBar } from "./bulk-action-bar.tsx";

const CHOSEN = { ids: new Set(["l-1"]), isEverything: false } as unknown as Chosen;

afterEach(cleanup);

describe("BulkActionBar", () => {
  it("sends only one preview request when the replay shortcut is pressed repeatedly", async () => {
    const { callsOf } = renderWithMockServer(
      <BulkActionBar
        chosen={CHOSEN}
        permissions={["dryRun"]}
        filter={{ state: "open" }}
        count={1}
        onFrozen={() => {}}
      >
        {null}
      </BulkActionBar>,
      { "replayJobs.preview": () => NEVER_RESPONDS },
    );
    fireEvent.keyDown(document.body, { key: "r" });
    await vi.waitFor(() => expect(callsOf("replayJobs.preview")).toHaveLength(1));
    fireEvent.keyDown(document.body, { key: "r" });
    fireEvent.keyDown(document.body, { key: "r" });
    await act(async () => {}); // flush any pending requests
    expect(callsOf("replayJobs.preview")).toHaveLength(1);
  });
});
