import { cleanup, screen } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { SubjectPreview } from "./subject-preview.tsx";

afterEach(cleanup);

it("SubjectPreview says how long is left until a deadline", async () => {
  const deadline = new Date(Date.now() + 20.5 * 60_000).toISOString();
  const at = { machineId: "order", subject: "o-1", isStarted: true, states: ["paying"] };
  const problem = { kind: "awaits-timer", timer: "expiry", events: [], deadline };
  const exits = { events: [], deadline, onTimeout: "fail" };
  renderWithMockServer(<SubjectPreview subject="o-1" />, {
    "subjects.diagnosis": () => ({
      diagnosis: { causes: [{ status: "waiting", at, links: [], problem, exits }] },
      labelled: { instances: [] },
    }),
  });
  expect((await screen.findByText(/^order /)).textContent).toMatch(/times out in \d+ min/);
  expect(document.body.textContent).not.toContain(deadline);
});
