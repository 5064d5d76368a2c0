import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { acceptLink, inviteUser } from "../people/invitations.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { actorAs } from "../trpc/testing/caller-as.ts";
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
let person = { sub: "p-1", email: "nobody@example.com", email_verified: true };
let served: ServedConsole;
let hashOf: (password: string) => Promise<string>;
let people = 0;

beforeAll(async () => {
  database = await openTestDatabase();
  const { id, name, email, role } = actorAs("admin");
  await database.prisma.user.create({ data: { id, name, email, role } });
  issuer = await startTestOidcIssuer(`http://${HOST}`, () => person);
  process.env.DATABASE_URL = database.url;
  process.env.PORT = "3999";
  process.env.BETTER_AUTH_SECRET = "a secret of a test that is long enough";
  process.env.SAGASCOPE_OIDC_ISSUER = issuer.address;
  process.env.SAGASCOPE_OIDC_CLIENT_ID = TEST_OIDC_CLIENT.id;
  process.env.SAGASCOPE_OIDC_CLIENT_SECRET = TEST_OIDC_CLIENT.secret;
  process.env.SAGASCOPE_SIGN_UP_ROLE = "viewer";
  process.env.SAGASCOPE_OIDC_SIGN_UP_ROLE = "responder";
  const { serveAuth } = await import("./serve-auth.ts");
  const { findActor } = await import("./find-actor.ts");
  const { auth } = await import("./auth.ts");
  served = { serveAuth, findActor };
  hashOf = async (password) => (await auth().$context).password.hash(password);
}, 120_000);
afterAll(async () => {
  const { database: own } = await import("../database/database.ts");
  await own().pool.end();
  issuer.stop();
  await database.drop();
});

const browser = () => openBrowser(served);
const newAddress = () => `new-${++people}@example.com`;

async function register(email: string, more: Readonly<Record<string, unknown>> = {}) {
  const tab = browser();
  const answer = await tab.post("/sign-up/email", {
    name: "New",
    email,
    password: PASSWORD,
    ...more,
  });
  return { tab, answer };
}

/** Sign in with single sign-on as the given address. */
async function signInWithSso(email: string, verified = true) {
  person = { sub: `sub-${email}`, email, email_verified: verified };
  const tab = browser();
  await throughIssuer(tab);
  return tab;
}

const signIn = async (email: string) =>
  (await browser().post("/sign-in/email", { email, password: PASSWORD })).status;

const auditOf = async (id: string | undefined) =>
  (
    await database.prisma.auditEntry.findMany({
      where: { target: `user:${id}`, action: { not: "user.sign_in" } },
      orderBy: { seq: "asc" },
    })
  ).map(({ action }) => action);

describe("open registration", () => {
  it("creates an account with the configured role, ignoring a requested role", async () => {
    const email = newAddress();
    const asked = { role: "admin", emailVerified: true, banned: false, id: "chosen" };
    const { tab, answer } = await register(email, asked);
    expect(answer.status).toBe(200);
    expect(await tab.actor()).toMatchObject({ email, role: "viewer" });
    const row = await database.prisma.user.findUniqueOrThrow({ where: { email } });
    expect(row).toMatchObject({ role: "viewer", emailVerified: false });
    expect(row.id).not.toBe("chosen");
  });

  it("enforces the password rules", async () => {
    const email = newAddress();
    const { answer } = await register(email, { password: "short" });
    expect(answer.status).toBe(400);
    expect(await database.prisma.user.count({ where: { email } })).toBe(0);
  });

  it("refuses an email address that already has an account, without changing or signing in to that account", async () => {
    const email = newAddress();
    await register(email);
    const { tab, answer } = await register(email.toUpperCase(), {
      password: "another long password",
    });
    expect(answer.status).toBe(422);
    expect(await tab.actor()).toBeUndefined();
    expect(await signIn(email)).toBe(200);
  });

  it("does not set a password on an invited account that has none", async () => {
    const email = newAddress();
    const guest = { name: "Guest", email, role: "admin" };
    await inviteUser(database.prisma, actorAs("admin"), guest);
    const { tab, answer } = await register(email);
    expect(answer.status).toBe(422);
    expect(await tab.actor()).toBeUndefined();
    expect(await signIn(email)).toBe(401);
  });
});

describe("single sign-on without an invitation", () => {
  it("creates an account with the role in SAGASCOPE_OIDC_SIGN_UP_ROLE", async () => {
    const email = newAddress();
    const tab = await signInWithSso(email);
    expect(await tab.actor()).toMatchObject({ email, role: "responder" });
  });

  it("creates no account for an unverified email address", async () => {
    const email = newAddress();
    expect(await (await signInWithSso(email, false)).actor()).toBeUndefined();
    expect(await database.prisma.user.count({ where: { email } })).toBe(0);
  });

  it("prevents a later password registration with the same email address", async () => {
    const email = newAddress();
    const owner = await signInWithSso(email);
    expect((await register(email)).answer.status).toBe(422);
    expect(await signIn(email)).toBe(401);
    expect(await owner.actor()).toMatchObject({ email });
  });
});

describe("an account that a stranger registered with another person's email address", () => {
  it("passes to the address's owner at their first single sign-on, and loses the stranger's password, sessions and second factor", async () => {
    const email = newAddress();
    const { tab: stranger } = await register(email);
    expect((await stranger.post("/two-factor/enable", { password: PASSWORD })).status).toBe(200);
    const squatted = await stranger.actor();
    expect(squatted).toMatchObject({ email });
    const owner = await signInWithSso(email);
    expect(await owner.actor()).toMatchObject({ id: squatted?.id, email });
    expect(await stranger.actor()).toBeUndefined();
    expect(await signIn(email)).toBe(401);
    const where = { userId: squatted?.id ?? "" };
    expect(await database.prisma.twoFactor.count({ where })).toBe(0);
    expect(await auditOf(squatted?.id)).toEqual(["user.remove_unproven_password"]);
  });

  it("is unchanged by a single sign-on whose issuer has not verified the address", async () => {
    const email = newAddress();
    const { tab: stranger } = await register(email);
    const other = await signInWithSso(email, false);
    expect(await other.actor()).toBeUndefined();
    expect(await stranger.actor()).toMatchObject({ email });
    expect(await signIn(email)).toBe(200);
  });
});

describe("an unused invitation", () => {
  it("cannot set a password once the user has signed in with single sign-on", async () => {
    const guest = { name: "Guest", email: newAddress(), role: "admin" };
    const { token } = await inviteUser(database.prisma, actorAs("admin"), guest);
    expect(await (await signInWithSso(guest.email)).actor()).toMatchObject({ role: "admin" });
    const accepted = acceptLink(database.prisma, { token, passwordHash: "a hash" });
    await expect(accepted).rejects.toThrow("the password cannot be set: the link is not valid");
  });
});

describe("a user who set a password through an invitation", () => {
  it("keeps the password and all sessions after a single sign-on", async () => {
    const email = newAddress();
    const guest = { name: "Guest", email, role: "admin" };
    const { token, userId } = await inviteUser(database.prisma, actorAs("admin"), guest);
    await acceptLink(database.prisma, { token, passwordHash: await hashOf(PASSWORD) });
    const first = browser();
    await first.post("/sign-in/email", { email, password: PASSWORD });
    const second = await signInWithSso(email);
    expect(await second.actor()).toMatchObject({ id: userId, role: "admin" });
    expect(await first.actor()).toMatchObject({ id: userId });
    expect(await signIn(email)).toBe(200);
    expect(await auditOf(userId)).toEqual(["user.invite", "user.accept_invitation"]);
  });
});
