// @vitest-environment node
import { describe, expect, it } from "vitest";
import { parseEnv } from "./env.ts";

const NEEDED = {
  DATABASE_URL: "postgresql://sagascope@db/sagascope",
  BETTER_AUTH_SECRET: "a secret of a test that is long enough",
};

describe("parseEnv", () => {
  it("treats an empty setting as unset", () => {
    const empty = { SAGASCOPE_PUBLIC_URL: "", PORT: "", SAGASCOPE_OIDC_ISSUER: "" };
    expect(parseEnv({ ...NEEDED, ...empty })).toMatchObject({ PORT: 3000 });
    expect(parseEnv({ ...NEEDED, ...empty }).SAGASCOPE_PUBLIC_URL).toBeUndefined();
  });

  it.each(["saga.example.com:443", "saga.example.com", "javascript:alert(1)", "file:///etc"])(
    "rejects a public URL that is not http or https: %s",
    (url) => {
      expect(() => parseEnv({ ...NEEDED, SAGASCOPE_PUBLIC_URL: url })).toThrow(
        "SAGASCOPE_PUBLIC_URL must begin with http:// or https://",
      );
    },
  );

  it("keeps a trace URL as it is written, if it is a web address with a place for the id", () => {
    const parse = (url: string) => () => parseEnv({ ...NEEDED, SAGASCOPE_TRACE_URL: url });
    const url = 'https://grafana.test/explore?left={"query":"{traceId}"}';
    expect(parse(url)().SAGASCOPE_TRACE_URL).toBe(url);
    expect(parse("javascript:alert('{traceId}')")).toThrow("must begin with http:// or https://");
    expect(parse("https://jaeger.test/trace/")).toThrow(
      "SAGASCOPE_TRACE_URL must contain {traceId}",
    );
  });

  it.each([
    ["eu=https://eu.test", "", "has no token for 'eu'"],
    ["eu=https://eu.test", "ue=sgs_secret", "has no token for 'eu'"],
    ["https://eu.test", "eu=sgs_secret", "must be comma-separated pairs"],
    ["eu=https://eu.test", "sgs_secret", "must be comma-separated pairs"],
    ["eu=https://a.test,eu=https://b.test", "eu=sgs_secret", "lists the name 'eu' twice"],
    ["eu=eu.test", "eu=sgs_secret", "must list https:// URLs"],
    ["eu=http://eu.test", "eu=sgs_secret", "must list https:// URLs"],
    ["eu=https://eu.test/console", "eu=sgs_secret", "without a path"],
    ["eu=https://sgs_secret@eu.test", "eu=sgs_secret", "or credentials: check 'eu'"],
  ])(
    "rejects invalid settings for linked consoles without revealing a token (SAGASCOPE_SIBLINGS %j, tokens %j)",
    (urls, tokens, message) => {
      const parse = () =>
        parseEnv({ ...NEEDED, SAGASCOPE_SIBLINGS: urls, SAGASCOPE_SIBLING_TOKENS: tokens });
      expect(parse).toThrow(message);
      expect(parse).not.toThrow("sgs_secret");
    },
  );

  const ISSUER = { SAGASCOPE_OIDC_ISSUER: "https://id.test", SAGASCOPE_OIDC_CLIENT_ID: "console" };

  it.each([
    [{ SAGASCOPE_OIDC_ONLY: "true" }, "SAGASCOPE_OIDC_ONLY requires SAGASCOPE_OIDC_ISSUER"],
    [{ SAGASCOPE_OIDC_GROUP_ROLES: "a=admin" }, "GROUP_ROLES requires SAGASCOPE_OIDC_ISSUER"],
    [{ ...ISSUER, SAGASCOPE_OIDC_ONLY: "yes" }, "SAGASCOPE_OIDC_ONLY must be true or false"],
    [{ ...ISSUER, SAGASCOPE_OIDC_ONLY: "1", SAGASCOPE_SIGN_UP_ROLE: "viewer" }, "needs passwords"],
    [{ ...ISSUER, SAGASCOPE_OIDC_GROUP_ROLES: "admins" }, "group=role pairs"],
    [{ ...ISSUER, SAGASCOPE_OIDC_GROUP_ROLES: "cn=ops,ou=eu=admin" }, "group=role pairs"],
    [{ ...ISSUER, SAGASCOPE_OIDC_GROUP_ROLES: "a=admin,a=viewer" }, "lists a group twice"],
    [{ SAGASCOPE_SESSION_LENGTH: "12" }, "SAGASCOPE_SESSION_LENGTH must be a duration"],
    [{ SAGASCOPE_SESSION_LENGTH: "0h" }, "must be from 1s to 365d"],
  ])("rejects the invalid sign-in settings %j", (settings, message) => {
    expect(() => parseEnv({ ...NEEDED, ...settings })).toThrow(message);
  });

  it("parses a session length such as 1h30m, and OIDC group names that contain spaces", () => {
    const more = { SAGASCOPE_SESSION_LENGTH: "1h30m", SAGASCOPE_OIDC_GROUP_ROLES: "On call = ops" };
    expect(parseEnv({ ...NEEDED, ...ISSUER, ...more })).toMatchObject({
      SAGASCOPE_SESSION_LENGTH: 5_400_000,
      SAGASCOPE_OIDC_GROUP_ROLES: [{ group: "On call", role: "ops" }],
    });
  });

  it("keeps the port of the public URL, and drops its path", () => {
    const url = "https://saga.example.com:8443/";
    expect(parseEnv({ ...NEEDED, SAGASCOPE_PUBLIC_URL: url }).SAGASCOPE_PUBLIC_URL).toBe(url);
    expect(parseEnv({ ...NEEDED, SAGASCOPE_PUBLIC_URL: `${url}sagas` }).SAGASCOPE_PUBLIC_URL).toBe(
      "https://saga.example.com:8443",
    );
  });
});
