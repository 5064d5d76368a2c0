import { cleanup, screen } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { FailedStep } from "./failed-step.tsx";

vi.mock("next/navigation", () => ({ useRouter: () => ({}) }));
vi.mock("@/components/saga/saga-diagram.tsx", () => ({
  SagaDiagram: ({ marks }: { marks: unknown }) => <p>{marks ? "with statuses" : "plain"}</p>,
}));
afterEach(cleanup);

it.each([
  ["its own saga's statuses", { status: "done" }, "with statuses", /Statuses are current/],
  ["no statuses of a later saga with its subject", undefined, "plain", /A later saga/],
])("a resolved dead letter shows %s", async (_, instance, diagram, note) => {
  const letter = { machineId: "order", subject: "locker", resolvedAt: new Date(), instance };
  renderWithMockServer(<FailedStep letter={letter as never} saga={{ steps: [] } as never} />, {
    "instances.saga": () => ({ steps: [], declared: [] }),
  });
  expect(await screen.findByText(note)).toBeDefined();
  expect(screen.getByText(diagram)).toBeDefined();
});
