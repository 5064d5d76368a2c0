import { cleanup, fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeAll, expect, it, vi } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { ServicesCard } from "./services-card.tsx";
import type { Service } from "./use-services.ts";

// jsdom does not implement modal dialogs.
beforeAll(() => {
  HTMLDialogElement.prototype.showModal = function show() {
    this.open = true;
  };
});
afterEach(cleanup);

const step = (name: string, changes: Partial<Service> = {}): Service => ({
  project: "shop",
  target: `service:booking/${name}`,
  kind: "service",
  name: `booking/${name}`,
  machineId: "booking",
  status: "available",
  heldByLimit: null,
  pause: null,
  outage: null,
  waiting: 0,
  ...changes,
});
const pause = { reason: "<b>upgrade</b>", pausedBy: "ada", pausedAt: new Date(0), endsAt: null };
const OPERATOR = { permissions: ["view", "operate"] };

it("starts a long list with the paused services, and keeps a row that is resumed", async () => {
  const others = Array.from({ length: 8 }, (_, at) => step(`s${at}`));
  let hotel = step("hotel", { status: "paused", pause, waiting: 20 });
  renderWithMockServer(<ServicesCard />, {
    "session.me": () => OPERATOR,
    "services.list": () => [hotel, ...others],
    "services.resume": () => {
      hotel = step("hotel");
      return hotel;
    },
  });
  fireEvent.click(await screen.findByLabelText("Resume booking/hotel"));
  expect(document.body.textContent).toContain("by ada until it is resumed: <b>upgrade</b>");
  expect(screen.queryByText("booking/s0")).toBeNull();
  fireEvent.click(screen.getByText("Resume"));
  await screen.findByLabelText("Pause booking/hotel");
  fireEvent.click(screen.getByText("Show all services"));
  await screen.findByText("booking/s0");
});

it.each([undefined, "booking"])(
  "counts a limit's pause once, for the machine %s",
  async (machineId) => {
    const mailer = step("", { target: "limit:mailer", name: "mailer", machineId: null });
    renderWithMockServer(<ServicesCard {...(machineId && { machineId })} />, {
      "session.me": () => OPERATOR,
      "services.list": () => [
        ...["email", "receipt"].map((name) =>
          step(name, { status: "paused", heldByLimit: "mailer" }),
        ),
        step("charge", { status: "paused", pause }),
        { ...mailer, status: "paused", pause },
      ],
    });
    await screen.findByText("0 unavailable, 2 paused");
  },
);

it("pauses with a reason, until an instant with its time zone", async () => {
  const save = vi.fn((_input: unknown) => step("hotel"));
  renderWithMockServer(<ServicesCard />, {
    "session.me": () => OPERATOR,
    "services.list": () => [step("hotel")],
    "services.pause": save,
  });
  fireEvent.click(await screen.findByLabelText("Pause booking/hotel"));
  fireEvent.change(screen.getByLabelText(/^Until/), { target: { value: "2099-02-01T04:00" } });
  fireEvent.change(screen.getByLabelText(/^Reason/), { target: { value: "upgrade" } });
  fireEvent.click(screen.getByText("Pause"));
  await waitFor(() => expect(save).toHaveBeenCalled());
  expect(save.mock.calls[0]?.[0]).toEqual({
    project: "shop",
    name: "service:booking/hotel",
    reason: "upgrade",
    endsAt: new Date("2099-02-01T04:00").toISOString(),
  });
});

it("offers a limited role no action on a named limit", async () => {
  const stripe = step("", { target: "limit:stripe", name: "stripe", machineId: null });
  renderWithMockServer(<ServicesCard />, {
    "session.me": () => ({ ...OPERATOR, machines: ["booking"] }),
    "services.list": () => [step("hotel"), stripe],
  });
  await screen.findByLabelText("Pause booking/hotel");
  expect(screen.queryByLabelText("Pause stripe")).toBeNull();
});
