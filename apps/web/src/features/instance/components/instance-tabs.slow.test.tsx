import { cleanup, screen } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import type { Steps } from "@/trpc/story/use-steps.ts";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { makeMoment } from "../testing/make-instance.ts";
import { InstanceTabs } from "./instance-tabs.tsx";

vi.mock("next/navigation", () => ({
  usePathname: () => "/instances/fulfil/order-42",
  useSearchParams: () => new URLSearchParams("tab=envelopes"),
}));
afterEach(cleanup);

describe("InstanceTabs", () => {
  it("does not show the conversation's envelope count on the Envelopes tab, because the tab lists only the subject's envelopes", async () => {
    const moment = makeMoment({ chain: { envelopes: 812, envelopesMax: 10_000 } });
    renderWithMockServer(
      <InstanceTabs moment={moment} story={{} as unknown as Steps} onSelect={() => {}} />,
      { "envelopes.list": () => ({ rows: [], more: false }) },
    );
    await screen.findByText("No envelope is recorded.");
    expect(screen.getByRole("tab", { name: /Envelopes/ }).textContent).toBe("Envelopes");
  });
});
