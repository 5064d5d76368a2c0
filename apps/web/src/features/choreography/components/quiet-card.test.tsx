import type { QuietOrders } from "@sagascope/core/internal";
import { cleanup, fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { QuietCard } from "./quiet-card.tsx";

afterEach(cleanup);
HTMLDialogElement.prototype.showModal = function show() {
  this.open = true; // jsdom does not implement `showModal`
};

const group = (subject: string, count: number, stall?: object) => ({
  ...{ count, stall, orders: [{ subject, waitedMs: 60_000 }] },
  usually: { verdict: "quiet", after: { event: "paid" }, next: [{ event: "picked" }] },
  receivers: [{ address: "stock" }, { address: "mailer" }],
});
const LOST = { key: "lost", isOvertaken: true };
const QUIET = {
  groups: [group("order-1", 20, LOST), group("order-2", 3)],
  possible: [group("order-3", 6, LOST)],
  at: new Date(0),
} as unknown as QuietOrders;

it("lists only an incident's orders and its candidates, and resolves them with a reason", async () => {
  const resolve = vi.fn((_input: unknown) => ({ count: 26 }));
  renderWithMockServer(<QuietCard quiet={QUIET} stallKey="lost" onClose={() => undefined} />, {
    "session.me": () => ({ permissions: ["view", "resolve"] }),
    "choreography.resolveOrders": resolve,
  });
  expect(screen.getByText("26 in this incident")).toBeDefined();
  expect(screen.getAllByRole("link").map((one) => one.textContent)).toEqual(["order-1", "order-3"]);
  expect(screen.getAllByText(/The cause may be stock, .*, or mailer/)).toHaveLength(2);

  const [button] = await screen.findAllByRole("button", { name: "Resolve…" }, { timeout: 20_000 });
  fireEvent.click(button ?? expect.unreachable());
  fireEvent.change(screen.getByRole("textbox", { name: /Reason/ }), { target: { value: "sent" } });
  fireEvent.click(screen.getByRole("button", { name: "Resolve" }));
  await waitFor(() => expect(resolve).toHaveBeenCalled());
  expect(resolve.mock.calls[0]?.[0]).toEqual({ subject: "order-1", count: 26, reason: "sent" });
}, 60_000);
