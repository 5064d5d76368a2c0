import { act, cleanup, screen } from "@testing-library/react";
import { useState } from "react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { NEVER_RESPONDS, renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { LettersPage } from "./letters-page.tsx";

const address = vi.hoisted(() => ({ search: "", onChange: () => {} }));
vi.mock("next/navigation", () => ({
  useRouter: () => ({ push: () => {} }),
  usePathname: () => "/dead-letters",
  useSearchParams: () => {
    const [, rerender] = useState(0);
    address.onChange = () => rerender((times) => times + 1);
    return new URLSearchParams(address.search);
  },
}));

const VIEWER = { permissions: [], role: "viewer" };
const FACETS = { letters: 12, machines: [], reasons: [], types: [], resolvedInWeek: 0 };
const NO_ROWS = { rows: [], nextCursor: undefined, lookedEnough: false };
const answers = {
  "session.me": () => VIEWER,
  "deadLetters.facets": (): unknown => FACETS,
  "deadLetters.causes": () => ({ causes: [], more: false }),
  "deadLetters.list": (): unknown => NO_ROWS,
};

beforeEach(() => {
  address.search = "";
});
afterEach(cleanup);

describe("LettersPage", () => {
  it("shows 'No dead letters' when there are none", async () => {
    renderWithMockServer(<LettersPage />, answers);
    expect(await screen.findByText("No dead letters.")).toBeDefined();
  });

  it("shows 'No more results' instead of 'No dead letters' when a later page is empty", async () => {
    address.search = "after=cursor";
    renderWithMockServer(<LettersPage />, answers);
    expect(await screen.findByText("No more results.")).toBeDefined();
    expect(screen.queryByText("No dead letters.")).toBeNull();
    expect(screen.getByRole("button", { name: "Back to the newest" })).toBeDefined();
  });

  it("offers to search older dead letters when the search limit is reached without a match", async () => {
    address.search = "q=42";
    const list = () => ({ rows: [], nextCursor: "c", lookedEnough: true });
    renderWithMockServer(<LettersPage />, { ...answers, "deadLetters.list": list });
    expect(
      await screen.findByText("No matches in the dead letters searched so far."),
    ).toBeDefined();
    expect(screen.queryByText("No matching dead letters.")).toBeNull();
    expect(screen.getByRole("button", { name: "Search older" })).toBeDefined();
  });

  it("refetches its counts when reopened, since it received no notifications while closed", async () => {
    let letters = 12;
    const read = { ...answers, "deadLetters.facets": () => ({ ...FACETS, letters }) };
    const { draw } = renderWithMockServer(<LettersPage />, read, Number.POSITIVE_INFINITY);
    await screen.findByText("12 open in 0 causes");
    draw(null);
    letters = 0;
    draw(<LettersPage />);
    expect(await screen.findByText("0 open in 0 causes")).toBeDefined();
  });

  it("does not show the previous filter's counts while the new ones load", async () => {
    const facets = ({ filter }: { readonly filter: { readonly state: string } }) =>
      filter.state === "open" ? FACETS : NEVER_RESPONDS;
    const read = { ...answers, "deadLetters.facets": facets };
    renderWithMockServer(<LettersPage />, read);
    expect(await screen.findByText("12 open in 0 causes")).toBeDefined();
    address.search = "state=resolved";
    act(() => address.onChange());
    expect(await screen.findByText("…")).toBeDefined();
    expect(screen.queryByText(/12 resolved/)).toBeNull();
  });
});
