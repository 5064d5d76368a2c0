import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import type { Document, Message, Traffic } from "../document.ts";
import { OperationsCard } from "./operations-card.tsx";

afterEach(cleanup);

it("shows the starts that no message describes, and links to their instances", () => {
  const document = { messages: [], schemas: {}, channels: [], servers: [] };
  const traffic = { types: [], starts: [{ machineId: "audit", count: 2 }] };
  render(
    <OperationsCard
      document={document as unknown as Document}
      traffic={traffic as unknown as Traffic}
      changes={undefined}
      found={[]}
      folded={[]}
      text=""
      onText={() => undefined}
      current={undefined}
    />,
  );
  expect(screen.getByRole("heading", { name: /Direct starts/ })).toBeDefined();
  const link = screen.getByRole("link", { name: /audit\s*2/ });
  expect(link.getAttribute("href")).toBe("/instances?machine=audit");
});

it.each([
  ["paid", false],
  ["step", true],
])("folds generated messages, unless one is selected (%s)", (current, isOpen) => {
  const [paid, step] = ["paid", "step"].map((key) => ({ key, type: key, direction: "sends" }));
  const document = { messages: [paid, step], schemas: {}, channels: [], servers: [] };
  render(
    <OperationsCard
      document={document as unknown as Document}
      traffic={undefined}
      changes={undefined}
      found={[paid as Message]}
      folded={[step as Message]}
      text=""
      onText={() => undefined}
      current={current}
    />,
  );
  const fold = screen.getByText("1 generated event").closest("details");
  expect(fold?.open).toBe(isOpen);
  expect(fold?.querySelector("a")?.textContent).toContain("step");
});
