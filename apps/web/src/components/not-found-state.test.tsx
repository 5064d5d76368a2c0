import { cleanup, screen } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { useMe } from "@/trpc/use-me.ts";
import { NotFoundState } from "./not-found-state.tsx";

afterEach(cleanup);

function Page({ machineId }: { machineId: string | undefined }) {
  return useMe().data && <NotFoundState title="No instance." machineId={machineId} />;
}

it.each([
  [undefined, "payout", "No instance."],
  [["order"], "order", "No instance."],
  [["order"], "payout", "It does not exist, or your role cannot see it."],
  [["order"], undefined, "It does not exist, or your role cannot see it."],
])("tells a role with the machines %j about %s: %s", async (machines, machineId, text) => {
  renderWithMockServer(<Page machineId={machineId} />, {
    "session.me": () => ({ role: "desk", permissions: ["view"], machines }),
  });
  expect(await screen.findByText(text)).toBeTruthy();
});
