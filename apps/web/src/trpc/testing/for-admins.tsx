import { screen } from "@testing-library/react";
import { expect, it } from "vitest";
import type { ReadPage } from "./read-states.tsx";
import { refusal, renderWithMockServer } from "./render-with-mock-server.tsx";

/** Tests that an admin page tells other users whom to ask, regardless of the server's response. */
export function testForAdmins({ page, path, shown }: ReadPage, what: string): void {
  it("tells a non-admin whom to ask, and shows neither rows nor an error", async () => {
    renderWithMockServer(page, {
      "session.me": () => ({ role: "viewer", permissions: ["view"] }),
      [path]: () => {
        throw refusal("FORBIDDEN", "the role 'viewer' may not do this");
      },
    });
    await screen.findByText(`Your role, viewer, may not see ${what}.`);
    expect(screen.queryByText(shown)).toBeNull();
    expect(screen.queryByRole("button", { name: /^(New|Invite)/ })).toBeNull();
    expect(screen.queryByRole("alert")).toBeNull();
  });
}
