import { createHmac } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { countedEmail } from "../limits/limits.ts";
import { changeUser } from "../people/change-user.ts";
import { resetPassword } from "../people/invitations.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { actorAs } from "../trpc/testing/caller-as.ts";
import { auditSignIn, ENTRIES_PER_HOUR } from "./audit-sign-in.ts";
import { HOST, openBrowser, type ServedConsole, throughIssuer } from "./testing/auth-browser.ts";
import {
  startTestOidcIssuer,
  TEST_OIDC_CLIENT,
  type TestOidcIssuer,
} from "./testing/oidc-issuer.ts";

vi.setConfig({ testTimeout: 600_000 }); // password hashing is deliberately slow

const PASSWORD = "a long enough password";

let database: WebTestDatabase;
let issuer: TestOidcIssuer;
/** The identity that the test issuer signs in. */
let person = { sub: "p-1", email: "nobody@example.com", email_verified: true };
let served: ServedConsole;
let authOf: typeof import("./auth.ts").auth;

beforeAll(async () => {
  database = await openTestDatabase();
  issuer = await startTestOidcIssuer(`http://${HOST}`, () => person);
  process.env.DATABASE_URL = database.url;
  process.env.PORT = "3999";
  process.env.BETTER_AUTH_SECRET = "a secret of a test that is long enough";
  process.env.SAGASCOPE_OIDC_ISSUER = issuer.address;
  process.env.SAGASCOPE_OIDC_CLIENT_ID = TEST_OIDC_CLIENT.id;
  process.env.SAGASCOPE_OIDC_CLIENT_SECRET = TEST_OIDC_CLIENT.secret;
  process.env.SAGASCOPE_REQUIRE_TOTP = "admins";
  const { serveAuth } = await import("./serve-auth.ts");
  const { findActor } = await import("./find-actor.ts");
  served = { serveAuth, findActor };
  ({ auth: authOf } = await import("./auth.ts"));
}, 120_000);
afterAll(async () => {
  const { database: own } = await import("../database/database.ts");
  await own().pool.end();
  issuer.stop();
  await database.drop();
});

const browser = (address?: string) => openBrowser(served, address);

let people = 0;
async function addPerson(role: string | null, password: string | undefined = PASSWORD) {
  people += 1;
  const id = `person-${people}`;
  const email = `${id}@example.com`;
  const hash = await (await authOf().$context).password.hash(PASSWORD);
  await database.prisma.user.create({
    data: {
      id,
      name: id,
      email,
      role,
      accounts: password
        ? { create: { id: `a-${id}`, accountId: id, providerId: "credential", password: hash } }
        : {},
    },
  });
  return { id, email };
}

async function auditOf(id: string): Promise<readonly string[]> {
  const where = { target: `user:${id}` };
  const rows = await database.prisma.auditEntry.findMany({ where, orderBy: { seq: "asc" } });
  return rows.map(({ action, outcome, reason }) =>
    action === "user.sign_in" ? `${outcome} (${reason})` : action,
  );
}

describe("signing in with a password", () => {
  it("sets an HttpOnly session cookie and returns no token", async () => {
    const { email, id } = await addPerson("responder");
    const tab = browser();
    const answer = await tab.post("/sign-in/email", { email, password: PASSWORD });
    expect(answer.status).toBe(200);
    expect(await answer.json()).toEqual({});
    const [cookie = ""] = answer.headers.getSetCookie();
    expect(cookie).toMatch(/HttpOnly/i);
    expect(cookie).toMatch(/SameSite=Lax/i);
    expect(await tab.actor()).toMatchObject({ id, role: "responder" });
    await tab.post("/sign-out", {});
    expect(await tab.actor()).toBeUndefined();
  });

  it("gives the same response for a wrong password and an unknown email address", async () => {
    const { email } = await addPerson("viewer");
    const wrong = await browser().post("/sign-in/email", { email, password: "not this one" });
    const nobody = await browser().post("/sign-in/email", {
      email: "who@example.com",
      password: PASSWORD,
    });
    expect([wrong.status, nobody.status]).toEqual([401, 401]);
    expect(await wrong.text()).toBe(await nobody.text());
  });

  it("refuses a disabled user and a user whose role does not exist", async () => {
    const { id, email } = await addPerson("viewer");
    const tab = browser();
    await tab.post("/sign-in/email", { email, password: PASSWORD });
    await database.prisma.user.update({ where: { id }, data: { banned: true } });
    expect(await tab.actor()).toBeUndefined();
    const again = await browser().post("/sign-in/email", { email, password: PASSWORD });
    expect(again.status).toBe(403);
    const ghost = await addPerson("a-role-that-was-removed");
    const other = browser();
    await other.post("/sign-in/email", { email: ghost.email, password: PASSWORD });
    expect(await other.actor()).toBeUndefined();
  });

  it("is rate-limited by email address across IP addresses", async () => {
    const { email } = await addPerson("viewer");
    await useUp(keyOf(email), 10);
    const right = await browser().post("/sign-in/email", { email, password: PASSWORD });
    expect(right.status).toBe(429);
    expect(Number(right.headers.get("retry-after"))).toBeGreaterThan(0);
    const shouted = { email: email.toUpperCase(), password: PASSWORD };
    expect((await browser().post("/sign-in/email", shouted)).status).toBe(429);
  });

  it("cannot bypass the per-email rate limit by using a form content type", async () => {
    const { email } = await addPerson("viewer");
    await useUp(keyOf(email), 10);
    const headers = {
      ...browser().headers(),
      "content-type": "application/x-www-form-urlencoded",
    };
    const send = (body: string) =>
      served.serveAuth(
        new Request(`http://${HOST}/api/auth/sign-in/email`, { method: "POST", headers, body }),
      );
    const form = new URLSearchParams({ email, password: PASSWORD });
    expect((await send(form.toString())).status).toBe(400); // parsed as JSON, so the form body is invalid
    expect((await send(JSON.stringify({ email, password: PASSWORD }))).status).toBe(429);
  });

  it("stores the trusted IP address in the session, ignoring a forged one", async () => {
    const { email, id } = await addPerson("viewer");
    const forged = { "x-forwarded-for": "198.51.100.1, 203.0.113.77:4711" };
    await browser().post("/sign-in/email", { email, password: PASSWORD }, forged);
    const sessions = await database.prisma.session.findMany({ where: { userId: id } });
    expect(sessions.map(({ ipAddress }) => ipAddress)).toEqual(["203.0.113.77"]);
  });

  it.each(["/sign-in/email", "/sign-in/social"])(
    "is rate-limited by IP address on %s, even with valid credentials",
    async (path) => {
      const { email } = await addPerson("viewer");
      await useUp("sign-in:192.0.2.7", 20);
      const body = { email, password: PASSWORD, provider: "oidc" };
      expect((await browser("192.0.2.7").post(path, body)).status).toBe(429);
      expect((await browser("192.0.2.8").post(path, body)).status).toBe(200);
    },
  );

  it("counts both failed and successful attempts toward the rate limit", async () => {
    const { email } = await addPerson("viewer");
    const used = () => database.prisma.rateLimit.findUnique({ where: { key: keyOf(email) } });
    await useUp(keyOf(email), 0);
    await browser().post("/sign-in/email", { email, password: "a wrong password" });
    await browser().post("/sign-in/email", { email, password: PASSWORD });
    expect(await used()).toMatchObject({ used: 2 });
  });
});

const keyOf = (email: string): string =>
  `sign-in:${countedEmail(email, process.env.BETTER_AUTH_SECRET ?? "")}`;

/** Record `used` attempts in a rate-limit window that outlasts the test. */
async function useUp(key: string, used: number): Promise<void> {
  const resetsAt = new Date(Date.now() + 3_600_000);
  const row = { key, used, resetsAt };
  await database.prisma.rateLimit.upsert({ where: { key }, create: row, update: row });
}

describe("the better-auth endpoint", () => {
  it.each([
    "/sign-up/email",
    "/admin/list-users",
    "/admin/impersonate-user",
    "/admin/set-role",
    "/update-user",
    "/delete-user",
    "/list-sessions",
    "/change-email",
    "/link-social",
    "/get-session",
    "/request-password-reset",
  ])("refuses requests to %s", async (path) => {
    const answer = await browser().post(path, {
      email: "new@example.com",
      password: PASSWORD,
      name: "New",
    });
    expect(answer.status).toBeGreaterThanOrEqual(400);
    expect(await database.prisma.user.count({ where: { email: "new@example.com" } })).toBe(0);
  });

  it("refuses cross-site requests and oversized bodies", async () => {
    const { email } = await addPerson("viewer");
    const body = { email, password: PASSWORD };
    const foreign = await browser().post("/sign-in/email", body, {
      origin: "https://evil.example",
    });
    expect(foreign.status).toBe(403);
    const large = await browser().post("/sign-in/email", { ...body, pad: "x".repeat(20_000) });
    expect(large.status).toBe(413);
  });
});

describe("signing out", () => {
  it("fails and keeps the cookie if the session cannot be deleted", async () => {
    const { email, id } = await addPerson("viewer");
    const tab = browser();
    await tab.post("/sign-in/email", { email, password: PASSWORD });
    await database.pool.query(`
      CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'down' USING errcode = '57P01'; END $$;
      CREATE TRIGGER refuse BEFORE DELETE ON sagascope.session FOR EACH ROW EXECUTE FUNCTION refuse()`);
    const failed = await tab
      .post("/sign-out", {})
      .finally(() => database.pool.query("DROP FUNCTION refuse CASCADE"));

    expect(failed.status).toBe(503);
    expect(await tab.actor()).toMatchObject({ id });
    expect((await tab.post("/sign-out", {})).status).toBe(200);
    expect(await database.prisma.session.count({ where: { userId: id } })).toBe(0);
  });
});

describe("a change of the second factor", () => {
  it.each(["the user", "an admin"])(
    "ends the other sessions, also if %s removes it",
    async (who) => {
      const { email, id } = await addPerson("viewer");
      const [here, there, waiting] = [browser(), browser(), browser()];
      const signIn = (tab: typeof here) =>
        tab.post("/sign-in/email", { email, password: PASSWORD });
      await signIn(here);
      await signIn(there);
      const enabled = await here.post("/two-factor/enable", { password: PASSWORD });
      const { totpURI, backupCodes } = Object(await enabled.json());
      await here.post("/two-factor/verify-totp", { code: totp(secretIn(totpURI)) });
      expect(await there.actor()).toBeUndefined();
      await signIn(there);
      await there.post("/two-factor/verify-backup-code", { code: backupCodes[0] });
      await signIn(waiting);
      expect([await here.actor(), await there.actor()]).toMatchObject([{ id }, { id }]);

      if (who === "the user") await here.post("/two-factor/disable", { password: PASSWORD });
      else await changeUser(database.prisma, actorAs("admin"), id, { kind: "removeSecondFactor" });

      expect(await there.actor()).toBeUndefined();
      expect((await here.actor())?.id).toBe(who === "the user" ? id : undefined);
      expect(await database.prisma.verification.count({ where: { value: id } })).toBe(0);
    },
  );
});

describe("a user's own account", () => {
  it("allows a password change only with the old password and a valid new one, and then ends the user's other sessions", async () => {
    const { email, id } = await addPerson("viewer");
    const [here, there] = [browser(), browser()];
    await here.post("/sign-in/email", { email, password: PASSWORD });
    await there.post("/sign-in/email", { email, password: PASSWORD });
    const change = (currentPassword: string, newPassword: string) =>
      here.post("/change-password", { currentPassword, newPassword, revokeOtherSessions: false });
    expect((await change("wrong wrong wrong", "another long password")).status).toBe(400);
    expect((await change(PASSWORD, "short")).status).toBe(400);
    expect((await change(PASSWORD, "another long password")).status).toBe(200);
    expect(await here.actor()).toMatchObject({ id });
    expect(await there.actor()).toBeUndefined();
    const again = await browser().post("/sign-in/email", { email, password: PASSWORD });
    expect(again.status).toBe(401);
    expect(await auditOf(id)).toEqual([
      "done (password)",
      "done (password)",
      "user.change_password",
      "failed (password: incorrect email or password)",
    ]);
  });

  it("can enrol a second factor, which is then required at sign-in, and accepts each recovery code only once", async () => {
    const { email, id } = await addPerson("admin");
    const tab = browser();
    await tab.post("/sign-in/email", { email, password: PASSWORD });
    expect(await tab.actor()).toMatchObject({ mustEnrol: true }); // this console requires a second factor
    const enabled = await tab.post("/two-factor/enable", { password: PASSWORD });
    const { totpURI, backupCodes } = (await enabled.json()) as {
      totpURI: string;
      backupCodes: string[];
    };
    expect((await tab.actor())?.mustEnrol).toBe(true); // enrolment completes only with a valid code
    const secret = secretIn(totpURI);
    const code = () => totp(secret);
    expect((await tab.post("/two-factor/verify-totp", { code: code() })).status).toBe(200);
    expect((await tab.actor())?.mustEnrol).toBeUndefined();

    const next = browser();
    const first = await next.post("/sign-in/email", { email, password: PASSWORD });
    expect(await first.json()).toEqual({ twoFactorRedirect: true });
    expect(await next.actor()).toBeUndefined(); // the password alone creates no session
    const shown = { code: code(), trustDevice: true };
    expect((await next.post("/two-factor/verify-totp", shown)).status).toBe(200);
    expect(await next.actor()).toMatchObject({ id });
    expect(next.jar.header).not.toContain("trust"); // the next sign-in needs a code again

    const overTheShoulder = browser();
    await overTheShoulder.post("/sign-in/email", { email, password: PASSWORD });
    const again = await overTheShoulder.post("/two-factor/verify-totp", shown);
    expect(again.status).toBe(401);
    expect(await again.json()).toMatchObject({ code: "INVALID_CODE" });
    expect(again.headers.getSetCookie()).toEqual([]);
    expect(await overTheShoulder.actor()).toBeUndefined();

    const lost = browser();
    await lost.post("/sign-in/email", { email, password: PASSWORD });
    const recovery = { code: backupCodes[0] };
    expect((await lost.post("/two-factor/verify-backup-code", recovery)).status).toBe(200);
    expect(await lost.actor()).toMatchObject({ id });
    const twice = browser();
    await twice.post("/sign-in/email", { email, password: PASSWORD });
    expect((await twice.post("/two-factor/verify-backup-code", recovery)).status).toBe(401);

    const rows = JSON.stringify(
      await database.prisma.twoFactor.findMany({ where: { userId: id } }),
    );
    expect(rows).not.toContain(secret);
    expect(rows).not.toContain(backupCodes[1]);
    expect(await auditOf(id)).toEqual([
      "done (password)",
      "user.add_second_factor",
      "needs second factor (password)",
      "done (authenticator code)",
      "needs second factor (password)",
      "failed (authenticator code: incorrect or reused code)",
      "needs second factor (password)",
      "done (recovery code)",
      "needs second factor (password)",
      "failed (recovery code: incorrect or reused code)",
    ]);

    const waiting = browser();
    await waiting.post("/sign-in/email", { email, password: PASSWORD });
    await resetPassword(database.prisma, actorAs("admin"), id);
    const late = await waiting.post("/two-factor/verify-backup-code", { code: backupCodes[1] });
    expect(await late.json()).toMatchObject({ code: "INVALID_TWO_FACTOR_COOKIE" });
  });
});

describe("single sign-on", () => {
  it("signs in an invited user whose email address is verified, with the role from the invitation", async () => {
    const { email, id } = await addPerson("responder", "");
    person = { sub: `sub-${id}`, email, email_verified: true };
    const tab = browser();
    const end = await throughIssuer(tab);
    expect(end.headers.get("location")).toMatch(/\/instances$/);
    expect(await tab.actor()).toMatchObject({ id, role: "responder", email });
  });

  it("redirects to the issuer even if the request includes an ID token", async () => {
    const idToken = { token: "a.b.c", nonce: "n" };
    const answer = await browser().post("/sign-in/social", { provider: "oidc", idToken });
    expect(answer.status).toBe(200); // if the ID token had been forwarded, better-auth would have checked it directly, with no redirect
    const { url } = (await answer.json()) as { url: string };
    const asked = new URL(url).searchParams;
    expect(url).toMatch(new RegExp(`^${issuer.address}`));
    expect(["state", "nonce", "code_challenge"].filter((name) => !asked.get(name))).toEqual([]);
  });

  it("refuses an uninvited user", async () => {
    person = { sub: "sub-stranger", email: "stranger@example.com", email_verified: true };
    const tab = browser();
    const end = await throughIssuer(tab);
    expect(end.headers.get("location")).toMatch(/\/sign-in\?error=/);
    expect(await tab.actor()).toBeUndefined();
    expect(await database.prisma.user.count({ where: { email: person.email } })).toBe(0);
  });

  it("does not sign in to an existing account when the issuer has not verified the email address", async () => {
    const { email } = await addPerson("admin");
    person = { sub: "sub-thief", email, email_verified: false };
    const tab = browser();
    await throughIssuer(tab);
    expect(await tab.actor()).toBeUndefined();
  });

  it("refuses an OIDC callback for a sign-in that the browser never started", async () => {
    const tab = browser();
    const forged = await tab.get("/api/auth/callback/oidc?code=x&state=y");
    expect(forged.status).toBeGreaterThanOrEqual(300);
    expect(await tab.actor()).toBeUndefined();
  });
});

describe("a password reset", () => {
  it("ends the sessions and invalidates the old password at once", async () => {
    const { email, id } = await addPerson("viewer");
    const tab = browser();
    await tab.post("/sign-in/email", { email, password: PASSWORD });
    await resetPassword(database.prisma, actorAs("admin"), id);
    expect(await tab.actor()).toBeUndefined();
    expect((await tab.post("/sign-in/email", { email, password: PASSWORD })).status).toBe(401);
  });

  it("rejects a sign-in that was checking the old password at the time of the reset", async () => {
    const { email, id } = await addPerson("viewer");
    const verify = vi.spyOn((await authOf().$context).password, "verify");
    verify.mockImplementationOnce(async () => {
      await resetPassword(database.prisma, actorAs("admin"), id);
      return true;
    });
    const answer = await browser().post("/sign-in/email", { email, password: PASSWORD });
    expect(verify).toHaveBeenCalledOnce();
    verify.mockRestore();
    expect(answer.status).toBe(401);
    expect(await database.prisma.session.count({ where: { userId: id } })).toBe(0);
  });
});

describe("audit logging of failed sign-ins", () => {
  it.each(["hunter2-typed-here", "hunter2@typed.here", "hunter2\u0000"])(
    "neither stores nor logs the text of an unknown email address: %j",
    async (email) => {
      await database.prisma.rateLimit.deleteMany();
      const log = vi.spyOn(process.stdout, "write");
      const answer = await browser().post("/sign-in/email", { email, password: PASSWORD });
      const logged = log.mock.calls.join();
      log.mockRestore();
      expect([400, 401]).toContain(answer.status);
      const last = await database.prisma.auditEntry.findFirst({ orderBy: { seq: "desc" } });
      expect(last).toMatchObject({ actor: "anonymous", outcome: "failed" });
      const { rows } = await database.pool.query(
        "SELECT a::text FROM sagascope.audit_entry a UNION ALL SELECT key FROM sagascope.rate_limit",
      );
      expect(logged).toContain("anonymous");
      expect(JSON.stringify(rows) + logged).not.toContain("hunter2");
    },
  );

  it("has separate limits for unknown addresses, for each account and for all accounts, and records when a limit is reached", async () => {
    await database.prisma.rateLimit.deleteMany();
    const before = await database.prisma.audit.count();
    const log = vi.spyOn(process.stdout, "write").mockReturnValue(true);
    const users = Array.from({ length: 15 }, (_, n) => ({ id: `f-${n}`, email: `f-${n}@x.test` }));
    for (const user of [undefined, ...users]) {
      const failure = { method: "password", outcome: "failed", user, detail: {} } as const;
      await Promise.all(Array.from({ length: 14 }, () => auditSignIn(database.pool, failure)));
    }
    log.mockRestore();
    const { account, accounts, unknown } = ENTRIES_PER_HOUR;
    const rows = await database.prisma.auditEntry.findMany({ where: { seq: { gt: before } } });
    expect(rows).toHaveLength(unknown + 1 + accounts + 1);
    expect(rows.filter(({ target }) => target === "user:f-0")).toHaveLength(account + 1);
    const limits = rows.filter(({ outcome }) => outcome === "limit reached");
    expect(limits.map(({ target }) => target)).toEqual(
      expect.arrayContaining(["user:unknown", "user:f-0", "user:any"]),
    );
    const { email, id } = await addPerson("viewer");
    await browser().post("/sign-in/email", { email, password: PASSWORD });
    expect(await auditOf(id)).toEqual(["done (password)"]);
  });
});

const BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

/** Decode the secret from an otpauth URI, as an authenticator does (RFC 4648, base32). */
function secretIn(uri: string): string {
  const text = new URL(uri).searchParams.get("secret") ?? "";
  const bits = [...text.replaceAll("=", "")]
    .map((letter) => BASE32.indexOf(letter).toString(2).padStart(5, "0"))
    .join("");
  const bytes = bits.match(/.{8}/g) ?? [];
  return bytes.map((byte) => String.fromCharCode(Number.parseInt(byte, 2))).join("");
}

/** The current TOTP code (RFC 6238: SHA-1, 30 s, 6 digits). */
function totp(secret: string): string {
  const counter = Buffer.alloc(8);
  counter.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000)));
  const hash = createHmac("sha1", secret).update(counter).digest();
  const offset = (hash.at(-1) ?? 0) & 15;
  return String((hash.readUInt32BE(offset) & 0x7fffffff) % 1_000_000).padStart(6, "0");
}
