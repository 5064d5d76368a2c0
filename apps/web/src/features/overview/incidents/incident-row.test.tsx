import { cleanup, screen } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import type { Incident } from "../overview.ts";
import { IncidentRow } from "./incident-row.tsx";

afterEach(cleanup);

function draw(count: number, answers = {}, parents: string[][] = []) {
  const part = { id: "p", kind: "retrying", count, filter: { machine: "pay", retrying: "c" } };
  const incident = {
    id: "i",
    error: "503",
    consumer: "pay",
    name: "charge",
    parents,
    parts: [part],
  };
  return renderWithMockServer(
    <IncidentRow
      incident={incident as unknown as Incident}
      jobs={[]}
      isOver={false}
      isOpen={false}
      onToggle={() => undefined}
    />,
    {
      "session.me": () => ({ permissions: [] }),
      "instances.list": () => ({
        rows: ["p-1", "p-2", "p-3"].map((subject) => ({ machineId: "pay", subject })),
      }),
      ...answers,
    },
  );
}

it("names and links up to three orders", async () => {
  draw(3);
  const link = await screen.findByRole("link", { name: "p-3" });
  expect(link.getAttribute("href")).toBe("/instances/pay/p-3");
});

it("names an order once for all its child sagas", async () => {
  const order = [{ machineId: "order", subject: "o-1" }];
  draw(3, { "incidents.ancestors": () => [order, order, order] }, [["order"]]);
  const link = await screen.findByRole("link", { name: "o-1" });
  expect(link.parentElement?.textContent).toBe("3 retrying: o-1");
});

it("reads no orders for a larger incident", async () => {
  const { callsOf } = draw(4);
  await screen.findByRole("link", { name: "4 retrying" });
  expect(callsOf("instances.list")).toEqual([]);
});
