import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import type { Document, Traffic } from "../document.ts";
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
      text=""
      onText={() => undefined}
      current={undefined}
    />,
  );
  expect(screen.getByRole("heading", { name: /Direct starts/ })).toBeDefined();
  const link = screen.getByRole("link", { name: /audit\s*2/ });
  expect(link.getAttribute("href")).toBe("/instances?machine=audit");
});
