import { cleanup, screen } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { AuditPage } from "./audit-page.tsx";

const address = vi.hoisted(() => ({ search: "" }));
vi.mock("next/navigation", () => ({
  useRouter: () => ({ push: () => {} }),
  usePathname: () => "/audit",
  useSearchParams: () => new URLSearchParams(address.search),
}));

const answers = {
  "session.me": () => ({ permissions: [], role: "viewer" }),
  "audit.list": () => ({ rows: [], nextCursor: undefined, count: 0, countMax: 10 }),
};

afterEach(cleanup);

describe("AuditPage", () => {
  it("shows 'No audit entries yet' when the first page is empty", async () => {
    address.search = "";
    renderWithMockServer(<AuditPage />, answers);
    expect(await screen.findByText("No audit entries yet.")).toBeDefined();
  });

  it("offers a button back to the first page when a later page is empty", async () => {
    address.search = "after=1";
    renderWithMockServer(<AuditPage />, answers);
    expect(await screen.findByText(/^No older results/)).toBeDefined();
    expect(screen.queryByText("No audit entries yet.")).toBeNull();
    expect(screen.getByRole("button", { name: /^Back to the/ })).toBeDefined();
  });
});
