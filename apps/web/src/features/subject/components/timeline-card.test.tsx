import { screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { TimelineCard } from "./timeline-card.tsx";

it("does not tell a limited role that nothing is recorded in any machine", async () => {
  renderWithMockServer(<TimelineCard subject="payout-7" />, {
    "session.me": () => ({ role: "desk", permissions: ["view"], machines: ["order"] }),
    "subjects.timeline": () => ({ entries: [], more: false }),
  });
  await screen.findByText("Nothing that your role can see is recorded for this subject.");
  expect(screen.queryByText(/all machines/)).toBeNull();
});
