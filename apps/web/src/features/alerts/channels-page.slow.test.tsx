import { fireEvent, screen } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { testForAdmins } from "@/trpc/testing/for-admins.tsx";
import { type ReadPage, testReadStates } from "@/trpc/testing/read-states.tsx";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import type { Channel } from "./alert-format.ts";
import { ChannelsPage } from "./channels-page.tsx";

const CHANNEL: Channel = {
  id: "1",
  name: "on call",
  kind: "webhook",
  settings: { url: "https://hooks.example.com/on-call" },
  updatedAt: new Date(0),
};
const read: ReadPage = {
  page: <ChannelsPage />,
  path: "alerts.channels",
  unreadable: "Channels",
  consequence: "Existing channels are unaffected.",
  answer: [CHANNEL],
  shown: "on call",
  none: { answer: [], words: "No alert channels yet." },
};

HTMLDialogElement.prototype.showModal = function show() {
  this.open = true; // jsdom does not implement `showModal`
};

describe("ChannelsPage", () => {
  testReadStates(read);
  testForAdmins(read, "alert channels");

  it.each([true, false])(
    "saves a new channel with the rule for incidents, unless it is deselected (%s)",
    async (isKept) => {
      const { callsOf } = renderWithMockServer(<ChannelsPage />, {
        "session.me": () => ({ permissions: ["administer"], role: "admin" }),
        "alerts.channels": () => [CHANNEL],
      });
      fireEvent.click(await screen.findByRole("button", { name: "New channel" }));
      fireEvent.change(screen.getByLabelText(/^Name/), { target: { value: "pager" } });
      if (!isKept) fireEvent.click(screen.getByLabelText(/every incident/));
      fireEvent.click(screen.getByRole("button", { name: "Save channel" }));
      await expect
        .poll(() => callsOf("alerts.saveChannel"))
        .toMatchObject([{ input: { name: "pager", notifiesOfIncidents: isKept } }]);
    },
  );

  it.each([
    ["Slack", "warning"],
    ["PagerDuty", "error"],
  ])("saves a new %s channel with the minimum severity %s", async (kind, minSeverity) => {
    const { callsOf } = renderWithMockServer(<ChannelsPage />, {
      "session.me": () => ({ permissions: ["administer"], role: "admin" }),
      "alerts.channels": () => [CHANNEL],
    });
    fireEvent.click(await screen.findByRole("button", { name: "New channel" }));
    fireEvent.change(screen.getByLabelText(/^Name/), { target: { value: "pager" } });
    fireEvent.click(screen.getByText(kind));
    fireEvent.click(screen.getByLabelText("Omit error messages"));
    fireEvent.click(screen.getByRole("button", { name: "Save channel" }));
    await expect
      .poll(() => callsOf("alerts.saveChannel"))
      .toMatchObject([{ input: { minSeverity, omitsErrors: true } }]);
  });
});
