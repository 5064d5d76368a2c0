import { cleanup, screen } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { JobsPage } from "./jobs-page.tsx";

const address = vi.hoisted(() => ({ search: "" }));
vi.mock("next/navigation", () => ({
  useRouter: () => ({ push: () => {} }),
  usePathname: () => "/replay-jobs",
  useSearchParams: () => new URLSearchParams(address.search),
}));

const answers = {
  "session.me": () => ({ permissions: [], role: "viewer" }),
  "replayJobs.list": () => [],
};

afterEach(cleanup);

describe("JobsPage", () => {
  it("shows the 'No replay jobs yet' message on an empty first page", async () => {
    address.search = "";
    renderWithMockServer(<JobsPage />, answers);
    expect(await screen.findByText("No replay jobs yet.")).toBeDefined();
  });

  it("links back to the first page from an empty later page", async () => {
    address.search = "after=j-50";
    renderWithMockServer(<JobsPage />, answers);
    expect(await screen.findByText(/^No older results/)).toBeDefined();
    expect(screen.queryByText("No replay jobs yet.")).toBeNull();
    expect(screen.getByRole("button", { name: /^Back to the/ })).toBeDefined();
  });
});
