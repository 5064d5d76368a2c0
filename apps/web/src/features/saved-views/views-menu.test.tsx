import { cleanup, fireEvent, screen } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { ViewsMenu } from "./views-menu.tsx";

vi.mock("next/navigation", () => ({
  usePathname: () => "/instances",
  useSearchParams: () => new URLSearchParams(),
}));
afterEach(cleanup);

const VIEW = {
  id: "v-1",
  name: "Stuck",
  query: "stuck=1",
  shared: true,
  own: false,
  ownerName: "Mara",
};

async function drawMenu(count: number): Promise<void> {
  renderWithMockServer(<ViewsMenu page="instances" />, {
    "session.me": () => ({ role: "viewer", permissions: ["view"] }),
    "views.list": () => ({ views: [VIEW], count }),
  });
  fireEvent.click(screen.getByRole("button", { name: "Views" }));
  await screen.findByText("Stuck");
}

describe("ViewsMenu", () => {
  it("shows 'The first N of M views' when not all saved views are listed", async () => {
    await drawMenu(1_234);
    expect(screen.getByText("The first 1 of 1,234 views.")).toBeDefined();
  });

  it("shows no truncation note when all saved views are listed", async () => {
    await drawMenu(1);
    expect(screen.queryByText(/^The first/)).toBeNull();
  });
});
