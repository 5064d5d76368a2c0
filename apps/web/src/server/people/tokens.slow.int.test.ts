import { checkApiToken, findTokenOwners } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Actor } from "../access/actor.ts";
import { findTokenActor } from "../auth/find-token-actor.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { actorAs } from "../trpc/testing/caller-as.ts";
import { changeUser } from "./change-user.ts";
import { listUsers } from "./list-users.ts";
import { saveRole } from "./roles.ts";
import { createToken, listTokens, revokeToken } from "./tokens.ts";

const ADA = actorAs("admin");

let database: WebTestDatabase;
let count = 0;

beforeAll(async () => {
  database = await openTestDatabase();
  await addAdmin(ADA.id, ADA.email);
});
afterAll(() => database.drop());

async function addAdmin(id: string, email: string): Promise<void> {
  const account = { id: `a-${id}`, accountId: id, providerId: "credential", password: "a hash" };
  const person = { id, name: id, email, role: "admin", accounts: { create: account } };
  await database.prisma.user.create({ data: person });
}

async function actorOf({ token }: { readonly token: string }): Promise<Actor> {
  const actor = await findTokenActor(fromPg(database.pool), token);
  if (actor === undefined) throw new Error("the token is not valid");
  return actor;
}

const auditOf = (target: string) =>
  database.prisma.auditEntry.findMany({ where: { target }, orderBy: { seq: "asc" } });

describe("tokens of a user who loses the administer permission", () => {
  async function adminWithTokens() {
    count += 1;
    const id = `boss-${count}`;
    const boss = { ...ADA, id, email: `${id}@example.com` };
    await addAdmin(id, boss.email);
    const { pool } = database;
    const own = await createToken(pool, boss, { name: `own-${id}`, scopes: ["administer"] });
    const till = await createToken(pool, boss, { name: `till-${id}`, scopes: ["ingest"] });
    const byToken = await actorOf(own);
    const child = await createToken(pool, byToken, { name: `child-${id}`, scopes: ["read"] });
    const actors = async () =>
      Promise.all([own, child].map(({ token }) => findTokenActor(fromPg(pool), token)));
    return { boss, own, till, child, actors };
  }

  it.each([{ kind: "disable" }, { kind: "role", role: "viewer" }] as const)(
    "are revoked along with the tokens that they created, but ingest tokens stay valid (change: %o)",
    async (change) => {
      const { pool, prisma } = database;
      const { boss, own, till, child, actors } = await adminWithTokens();
      const bystander = await createToken(pool, ADA, { name: "ada", scopes: ["administer"] });
      expect((await actors()).every(Boolean)).toBe(true);
      const { users } = await listUsers(prisma);
      const listed = users.find(({ id }) => id === boss.id);
      expect(listed?.tokens).toEqual({ theirs: 1, ofServices: 1 });
      await changeUser(prisma, ADA, boss.id, change);
      expect(await actors()).toEqual([undefined, undefined]);
      expect(await checkApiToken(fromPg(pool), till.token, "ingest")).toMatchObject({
        kind: "valid",
      });
      expect(await findTokenActor(fromPg(pool), bystander.token)).toBeDefined();
      const { detail } = (await auditOf(`user:${boss.id}`)).at(-1) ?? {};
      const { endedTokens } = detail as { endedTokens: string[] };
      expect(endedTokens.sort()).toEqual([own.id, child.id].sort());
    },
  );

  it("are revoked when the permission is removed from the user's custom role", async () => {
    const { prisma } = database;
    const { boss, actors } = await adminWithTokens();
    const keeper = { name: "keeper", description: "", machines: [] };
    await saveRole(prisma, ADA, { ...keeper, permissions: ["administer"] });
    await changeUser(prisma, ADA, boss.id, { kind: "role", role: "keeper" });
    expect((await actors()).every(Boolean)).toBe(true);
    await saveRole(prisma, ADA, { ...keeper, permissions: ["view"] });
    expect(await actors()).toEqual([undefined, undefined]);
  });

  it("are revoked without affecting tokens that were created with another admin's token of the same name", async () => {
    const { pool, prisma } = database;
    const { boss, child } = await adminWithTokens();
    const namesake = await createToken(pool, ADA, {
      name: `own-${boss.id}`,
      scopes: ["administer"],
    });
    const adas = await createToken(pool, await actorOf(namesake), { name: "d", scopes: ["read"] });
    expect(await findTokenOwners(fromPg(pool), adas.id)).toEqual([ADA.id]);
    expect(await findTokenOwners(fromPg(pool), child.id)).toEqual([boss.id]);
    await changeUser(prisma, ADA, boss.id, { kind: "disable" });
    expect(await actorOf(adas)).toMatchObject({ tokenId: adas.id });
    expect(await findTokenActor(fromPg(pool), child.token)).toBeUndefined();
  });

  it("cannot be created by a request that was authorized just before the user was disabled", async () => {
    const { pool, prisma } = database;
    const { boss, own } = await adminWithTokens();
    const admitted = [boss, await actorOf(own)];
    await changeUser(prisma, ADA, boss.id, { kind: "disable" });
    for (const actor of admitted) {
      const late = createToken(pool, actor, { name: "late", scopes: ["administer"] });
      await expect(late).rejects.toThrow("your access has changed");
    }
  });

  it("stay valid if only the user's sessions are ended and the permission is kept", async () => {
    const { prisma } = database;
    const { boss, actors } = await adminWithTokens();
    await changeUser(prisma, ADA, boss.id, { kind: "endSessions" });
    expect((await actors()).every(Boolean)).toBe(true);
  });
});

describe("an API token", () => {
  it("is rejected after it expires", async () => {
    const { pool } = database;
    const { id, token } = await createToken(pool, ADA, {
      name: "short",
      scopes: ["read"],
      days: 1,
    });
    expect(await findTokenActor(fromPg(pool), token)).toMatchObject({ id });
    await pool.query(
      "UPDATE sagascope.api_token SET expires_at = clock_timestamp() WHERE id = $1",
      [id],
    );
    expect(await findTokenActor(fromPg(pool), token)).toBeUndefined();
    expect(await checkApiToken(fromPg(pool), token, "read")).toEqual({ kind: "unknown" });
  });

  it("records its last use to the minute, and none before the first use", async () => {
    const { pool } = database;
    const { id, token } = await createToken(pool, ADA, { name: "used", scopes: ["read"] });
    const lastUsed = async () =>
      (await listTokens(pool)).tokens.find((each) => each.id === id)?.lastUsedAt;
    const setBack = (by: string) =>
      pool.query(
        "UPDATE sagascope.api_token SET last_used_at = last_used_at - $2::interval WHERE id = $1",
        [id, by],
      );
    expect(await lastUsed()).toBeNull();
    await findTokenActor(fromPg(pool), token);
    expect(await lastUsed()).toBeInstanceOf(Date);
    await setBack("-1 hour");
    const recent = await lastUsed();
    await findTokenActor(fromPg(pool), token);
    expect(await lastUsed()).toEqual(recent); // no write within the same minute
    await setBack("2 hours");
    const old = await lastUsed();
    await findTokenActor(fromPg(pool), token);
    expect(Number(await lastUsed())).toBeGreaterThan(Number(old) + 60_000);
  });

  it("is shown once, stored as a hash, and audited on creation and revocation", async () => {
    const { pool } = database;
    const { id, token } = await createToken(pool, ADA, { name: "ci", scopes: ["read"], days: 1 });
    const { tokens } = await listTokens(pool);
    expect(JSON.stringify(tokens)).not.toContain(token);
    const { rows } = await pool.query("SELECT * FROM sagascope.api_token WHERE id = $1", [id]);
    expect(JSON.stringify(rows)).not.toContain(token);
    await revokeToken(pool, ADA, id);
    const actions = (await auditOf(`token ${id}`)).map(({ action }) => action);
    expect(actions).toEqual(["token create", "token revoke"]);
  });
});

it("creating a token warns about a machine that is not registered, but not about a declared source", async () => {
  await database.prisma.letterSource.create({ data: { project: "shop", name: "labels" } });
  const request = {
    name: "typo",
    scopes: ["read"],
    machines: ["parcle", "source:labels"],
  } as const;
  expect((await createToken(database.pool, ADA, request)).warnings).toEqual([
    "no machine named 'parcle' is registered",
  ]);
});
