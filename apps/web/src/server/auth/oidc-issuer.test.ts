import { afterEach, expect, it, vi } from "vitest";
import { claimNamesOf } from "./oidc-claims.ts";
import { discoverIssuer } from "./oidc-issuer.ts";

afterEach(() => vi.unstubAllGlobals());

it.each([
  ["login", { prompt_values_supported: ["none", "login", "consent"] }],
  ["login", {}],
  ["select_account", { prompt_values_supported: ["login", "select_account"] }],
  ["select_account", { issuer: "https://accounts.google.com" }],
])("switches accounts with prompt=%s at an issuer that declares %j", async (prompt, declared) => {
  const issuer = "https://login.example.com";
  vi.stubGlobal("fetch", async () =>
    Response.json({ issuer, token_endpoint: `${issuer}/token`, ...declared }),
  );
  expect((await discoverIssuer(issuer)).switchPrompt).toBe(prompt);
});

it("names claims and the lists inside them, without values", () => {
  const claims = { sub: "olga", address: { locality: "Oslo" }, realm_access: { roles: ["ops"] } };
  expect(claimNamesOf(claims)).toEqual(["address", "realm_access", "realm_access.roles", "sub"]);
});
