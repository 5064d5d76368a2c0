import { cleanup, screen } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { FamilyCard } from "./family-card.tsx";

afterEach(cleanup);

const root = { machineId: "order", subject: "o-1" };
const cause = (problem: object, letterId?: string) => ({
  letterId,
  problem,
  at: root,
  links: [],
  path: [root],
});
const LATE = {
  causes: [cause({ kind: "dead-letter" }, "l-1")],
  causesWithoutLateEvents: [cause({ kind: "ended" })],
};
const CHARGE = { ...root, step: "charge", path: [root], disposition: "applied" };

it.each([
  ["a repeated event, whose ledger was not read", LATE, undefined],
  ["a repeated event, whose ledger was read", { ...LATE, inEffect: [CHARGE] }, "charge"],
  [
    "a payment that the saga never took",
    { causes: [cause({ kind: "dead-letter", isUncompensated: true }, "l-1")] },
    undefined,
  ],
  ["a saga paused at its first step", { causes: [cause({ kind: "stopped" }, "l-1")] }, "Nothing."],
])("FamilyCard says only what is known for %s", (_, fields, text) => {
  const family = { isLoading: false, root, diagnosis: { inEffect: [], ...fields } as never };
  renderWithMockServer(<FamilyCard letterId="l-1" family={family} />, {});
  const card = screen.queryByRole("region", { name: "What is still in effect" });
  expect(card?.textContent).toEqual(text && expect.stringContaining(text));
});
