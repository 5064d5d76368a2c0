import { screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { HeldServicesNote } from "./held-services-note.tsx";

it("names only the machine's own paused and unavailable services", async () => {
  renderWithMockServer(<HeldServicesNote machineId="booking" />, {
    "services.list": () => [
      { machineId: "booking", name: "booking/charge", status: "paused" },
      { machineId: "booking", name: "booking/email", status: "available" },
      { machineId: "booking", name: "booking/hotel", status: "unavailable" },
      { machineId: "trip", name: "trip/hotel", status: "unavailable" },
    ],
  });
  expect((await screen.findByRole("alert")).querySelector("b")?.textContent).toBe(
    "booking/charge is paused. booking/hotel is unavailable. ",
  );
});
