import { cleanup, fireEvent, screen } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { ErasurePage } from "./erasure-page.tsx";

const address = vi.hoisted(() => ({ search: "" }));
vi.mock("next/navigation", () => ({
  useRouter: () => ({ push: () => {} }),
  usePathname: () => "/settings/erasure",
  useSearchParams: () => new URLSearchParams(address.search),
}));

const me = { permissions: ["erase"], role: "dpo" };

Element.prototype.scrollIntoView = () => {}; // not implemented by jsdom

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

it("shows a role that is limited to machines why it cannot erase, instead of the form", async () => {
  address.search = "";
  renderWithMockServer(<ErasurePage />, { "session.me": () => ({ ...me, machines: ["order"] }) });
  expect(await screen.findByText(/limited to some machines/)).toBeDefined();
  expect(screen.queryByRole("button", { name: "Dry run" })).toBeNull();
});

it("copies the report with what remains", async () => {
  address.search = "id=e-1";
  const writeText = vi.fn(async () => {});
  vi.stubGlobal("navigator", { userAgent: "", clipboard: { writeText } });
  const words = {
    counts: [{ label: "Instances", count: 2 }],
    warnings: [],
    remains: ["payout/42"],
    next: [],
  };
  renderWithMockServer(<ErasurePage />, {
    "session.me": () => me,
    "erasure.get": () => ({ id: "e-1", status: "done", plan: null, finishedAt: null, words }),
  });
  fireEvent.click(await screen.findByRole("button", { name: "Copy report" }));
  expect(writeText).toHaveBeenCalledWith("Erasure e-1\nInstances: 2\nRemains: payout/42");
});
