import type { DiagnosedEffect } from "@sagascope/core/internal";
import { cleanup, screen } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { InEffectList } from "./in-effect-list.tsx";

afterEach(cleanup);

function applied(machineId: string, step: string): DiagnosedEffect {
  const at = { machineId, subject: "order-16", step };
  return { ...at, path: [at], standing: "in-effect", disposition: "applied" } as DiagnosedEffect;
}

it.each([
  ["order", ["reserve", "charge"]],
  ["payout", ["reserve in payout", "charge in order"]],
])("names each step's saga only if there are several: order and %s", (machineId, rows) => {
  const inEffect = [applied("order", "charge"), applied(machineId, "reserve")];
  renderWithMockServer(<InEffectList inEffect={inEffect} inEffectCount={2} causes={[]} />, {});
  expect(screen.getAllByRole("listitem").map((row) => row.textContent?.trim())).toEqual(rows);
});

it("links to the record dialog of the saga that has the entry, if the diagnosis offers that", () => {
  const record = { kind: "record" } as DiagnosedEffect["record"];
  const inEffect = [
    { ...applied("payment", "charge"), key: "k/1", record },
    applied("order", "mail"),
  ];
  renderWithMockServer(<InEffectList inEffect={inEffect} inEffectCount={2} causes={[]} />, {});
  expect(screen.getAllByRole("link").map((link) => link.getAttribute("href"))).toEqual([
    "/instances/payment/order-16?act=record&entry=k%2F1",
  ]);
});
