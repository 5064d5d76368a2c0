import { cleanup, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { refusal, renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { ChainState } from "./chain-state.tsx";
import { LastCheck } from "./last-check.tsx";

const failWithDatabaseError = () => {
  throw refusal("INTERNAL_SERVER_ERROR", "the database did not answer");
};
const INTACT = { checked: 12, isPartial: false, brokenSeq: undefined, checkedAt: new Date(0) };

afterEach(cleanup);

describe("ChainState", () => {
  it("keeps the last result and shows the error when a later verification fails", async () => {
    let answer = (): unknown => INTACT;
    const { readAgain } = renderWithMockServer(<ChainState />, {
      "audit.verification": () => answer(),
    });
    await screen.findByText(/All 12 rows verified/);
    expect(screen.queryByText(/not since/)).toBeNull();
    answer = failWithDatabaseError;
    await readAgain();
    expect(await screen.findByText(/not since: the database did not answer/)).toBeDefined();
  });
});

describe("LastCheck", () => {
  it("shows an error when the last manual audit log check cannot be loaded", async () => {
    renderWithMockServer(<LastCheck />, { "audit.lastCheck": failWithDatabaseError });
    expect(
      await screen.findByText(/could not be loaded: the database did not answer/),
    ).toBeDefined();
  });

  it("shows only a 'Check now' button when the audit log has never been checked manually", async () => {
    renderWithMockServer(
      <>
        <ChainState />
        <LastCheck />
      </>,
      { "audit.verification": () => INTACT, "audit.lastCheck": () => null },
    );
    await screen.findByText(/All 12 rows verified/);
    expect(document.body.textContent).toMatch(
      /^All 12 rows verified\s*automatically at [^a-z]*(Jan 1970)?Check now$/,
    );
  });
});
