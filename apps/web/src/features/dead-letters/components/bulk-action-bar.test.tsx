import { act, cleanup, fireEvent, screen } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import { NEVER_RESPONDS, renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import type { Chosen } from "../use-chosen.ts";
import { BulkActionBar } from "./bulk-action-bar.tsx";

const CHOSEN = { ids: new Set(["l-1"]), isEverything: false } as unknown as Chosen;

afterEach(cleanup);

describe("BulkActionBar", () => {
  const ALL = "Select all 9 matching";
  it.each([
    [
      "a responder",
      ["dryRun", "resolve"],
      false,
      undefined,
      [ALL, "Replay…", "Resolve…", "Assign…"],
    ],
    ["a limited role", ["dryRun", "resolve"], true, undefined, ["Replay…", "Resolve…"]],
    [
      "a limited role on one machine",
      ["dryRun", "resolve"],
      true,
      "pay",
      [ALL, "Replay…", "Resolve…"],
    ],
    ["a role that cannot freeze a selection", ["resolve"], false, undefined, [ALL]],
  ])(
    "offers %s only what the server accepts",
    (_role, permissions, isLimited, machine, offered) => {
      renderWithMockServer(
        <BulkActionBar
          chosen={CHOSEN}
          permissions={permissions}
          isLimited={isLimited}
          filter={{ state: "open", machine }}
          count={9}
          onFrozen={() => {}}
        >
          {null}
        </BulkActionBar>,
        {},
      );
      const labels = screen.getAllByRole("button").map(({ textContent }) => textContent);
      expect(labels.filter((label) => label !== "Clear")).toEqual(offered);
    },
  );

  it("sends only one preview request when the replay shortcut is pressed repeatedly", async () => {
    const { callsOf } = renderWithMockServer(
      <BulkActionBar
        chosen={CHOSEN}
        permissions={["dryRun"]}
        isLimited={false}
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
