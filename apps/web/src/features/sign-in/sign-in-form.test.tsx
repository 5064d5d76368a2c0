import { cleanup, fireEvent, screen } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { SignInForm } from "./sign-in-form.tsx";

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

it.each([
  ["no_group", true],
  ["access_denied", true],
  ["invalid_request", false],
  [null, false],
])("after the error %s, single sign-on asks to switch accounts: %s", async (error, expected) => {
  const fetch = vi.fn(async (_url: string, _init: RequestInit) => ({ ok: false }));
  vi.stubGlobal("fetch", fetch);
  renderWithMockServer(<SignInForm next={null} error={error} isSsoOnly={false} />, {
    "welcome.ways": () => ({ companyName: "Acme" }),
  });
  fireEvent.click(await screen.findByText("Sign in with Acme"));
  await screen.findByText("The single sign-on provider cannot be reached.");
  expect(JSON.parse(String(fetch.mock.calls[0]?.[1].body)).switchAccount).toBe(expected);
});
