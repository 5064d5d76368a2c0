import { act, cleanup, fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeAll, describe, expect, it } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { InviteUser } from "./invite-user.tsx";

// jsdom does not implement modal dialogs.
beforeAll(() => {
  HTMLDialogElement.prototype.showModal = function show() {
    this.open = true;
  };
  HTMLDialogElement.prototype.close = function close() {
    this.open = false;
  };
});
afterEach(cleanup);

const invite = (open: boolean) => <InviteUser open={open} onClose={() => {}} />;
const make = () => screen.getByRole("button", { name: "Create link" });

describe("InviteUser", () => {
  it("does not show the previous invitation's link when reopened", async () => {
    let end = (): void => {};
    const invited = new Promise<{ readonly token: string }>((resolve) => {
      end = () => resolve({ token: "of-somebody-before" });
    });
    const { draw, callsOf } = renderWithMockServer(invite(true), {
      "roles.list": () => [],
      "users.invite": () => invited,
    });
    fireEvent.submit(make().closest("form") as HTMLFormElement);
    await waitFor(() => expect(callsOf("users.invite")).toHaveLength(1));
    draw(invite(false)); // closed before the response arrives
    await act(async () => end());
    draw(invite(true));
    expect(screen.queryByText(/of-somebody-before/)).toBeNull();
    expect(make()).toBeDefined();
  });
});
