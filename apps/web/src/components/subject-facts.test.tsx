import { cleanup, fireEvent, screen } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { SubjectFacts } from "./subject-facts.tsx";

afterEach(cleanup);

it("shows a subject's values, its trace and the start of a long input, and the rest on request", async () => {
  const value = { email: "***", note: "x".repeat(5_000), last: "the end" };
  renderWithMockServer(<SubjectFacts subject="order-1" machineIds={["order"]} />, {
    "subjects.describe": () => ({
      fields: [{ field: "sku", values: ["tea", "cup", "pot"], more: 2 }],
      input: { machineId: "order", value },
      traceUrl: "https://traces.test/1",
    }),
  });
  const facts = await screen.findByRole("region", { name: "About the subject" });
  expect(facts.textContent).toMatch(
    /^sku tea, cup, pot and 2 more.*"email": redacted, "note": "x{200,240}… Show all$/,
  );
  expect(screen.getByRole("link", { name: "Open trace" }).getAttribute("href")).toBe(
    "https://traces.test/1",
  );
  fireEvent.click(screen.getByRole("button", { name: "Show all" }));
  expect(facts.textContent).toContain('"last": "the end"');
});
