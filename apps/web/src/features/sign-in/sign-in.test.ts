import { afterEach, describe, expect, it, vi } from "vitest";
import { safeRedirectPath, signInWithCode, signOut } from "./sign-in.ts";

afterEach(() => {
  vi.unstubAllGlobals();
});

function answerWith(status: number, body: object = {}) {
  const fetch = vi.fn(async (_url: string, _init: RequestInit) => Response.json(body, { status }));
  vi.stubGlobal("fetch", fetch);
  return fetch;
}

it("sends a code that is typed with a space as an authenticator's code", async () => {
  const fetch = answerWith(200);
  await signInWithCode(" 123 456");
  expect(fetch.mock.calls).toMatchObject([
    ["/api/auth/two-factor/verify-totp", { body: '{"code":"123456"}' }],
  ]);
});

it.each([
  [401, "INVALID_CODE", "The code is incorrect."],
  [400, "TOO_MANY_ATTEMPTS_REQUEST_NEW_CODE", "Too many wrong codes. Go back"],
  [429, "ACCOUNT_TEMPORARILY_LOCKED", "Wait 15 minutes."],
  [429, undefined, "Wait a minute"],
])("says why a code was refused with %i %s", async (status, code, words) => {
  answerWith(status, { code });
  await expect(signInWithCode("123456")).rejects.toThrow(words);
});

it("reports a sign-out that failed", async () => {
  answerWith(503);
  await expect(signOut()).rejects.toThrow("The console did not answer");
});

describe("safeRedirectPath", () => {
  it("returns the requested path when it is a page of this console", () => {
    expect(safeRedirectPath("/instances/fulfil/order-42?rev=3")).toBe(
      "/instances/fulfil/order-42?rev=3",
    );
  });

  it.each([
    null,
    "",
    "https://evil.example",
    "//evil.example",
    "/\\evil.example",
    "/\t/evil.example",
    "/\n\\evil.example",
    "/.//evil.example",
    "javascript:x",
  ])("returns / for the missing or unsafe redirect target %s", (next) => {
    expect(safeRedirectPath(next)).toBe("/");
  });
});
