import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { UserMenu } from "./user-menu.tsx";

afterEach(cleanup);

describe("UserMenu", () => {
  it("links to the audit log filtered to the current user", () => {
    const user = { name: "Mara Kovač", email: "mara+oncall@shop.example", role: "admin" };
    render(<UserMenu hasAudit user={user} onKeys={() => {}} />);
    fireEvent.keyDown(screen.getByRole("button"), { key: "Enter" });
    const link = screen.getByRole("menuitem", { name: "My activity" });
    const { pathname, searchParams } = new URL(link.getAttribute("href") ?? "", "http://console");
    expect(pathname).toBe("/audit");
    expect(searchParams.get("actor")).toBe("mara+oncall@shop.example");
  });
});
