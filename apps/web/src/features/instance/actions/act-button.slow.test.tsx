import { cleanup, fireEvent, screen } from "@testing-library/react";
import { afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { refusal, renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { makeMoment } from "../testing/make-instance.ts";
import { ActButton } from "./act-button.tsx";

vi.mock("next/navigation", () => ({
  useRouter: () => ({ push: () => {}, replace: () => {} }),
  usePathname: () => "/instances/fulfil/order-42",
  useSearchParams: () => new URLSearchParams("act=send"),
}));
beforeAll(() => {
  HTMLDialogElement.prototype.showModal = function show() {
    this.open = true; // jsdom does not implement `showModal`
  };
});
afterEach(cleanup);

const button = <ActButton moment={makeMoment()} renderPreview={() => null} />;

describe("ActButton", () => {
  it.each([
    [1, "?act=rewind"],
    [undefined, "?act=choose"],
  ])(
    "opens rewind for a past step and no action for a running saga (past revision: %s, URL query: %s)",
    (pastRevision, search) => {
      renderWithMockServer(
        <ActButton moment={makeMoment()} pastRevision={pastRevision} renderPreview={() => null} />,
        { "session.me": () => ({ role: "viewer", permissions: [] }) },
      );
      fireEvent.click(screen.getByRole("button", { name: "Act…" }));
      expect(location.search).toBe(search);
    },
  );
  it("shows an error and a retry button when permissions cannot be loaded", async () => {
    renderWithMockServer(button, {
      "session.me": () => {
        throw refusal("INTERNAL_SERVER_ERROR", "the database did not answer");
      },
    });
    expect((await screen.findByRole("alert")).textContent).toContain("The database did not answer");
    expect(screen.getByRole("button", { name: /again/i })).toBeDefined();
  });

  it("names the user's role and the missing permission, without suggesting a built-in role", async () => {
    renderWithMockServer(button, {
      "session.me": () => ({ role: "night watch", permissions: ["view"] }),
    });
    const words = (await screen.findByText(/Your role, night watch/)).textContent;
    expect(words).toContain("require the operate permission");
    expect(words).not.toMatch(/responder|admin\b/);
  });
});
