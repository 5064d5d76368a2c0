import { createHash } from "node:crypto";
import { createTestDatabase, type TestDatabase } from "@sagascope/core/internal/testing";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { createFirstAdminInvite } from "./first-admin-invite.ts";

describe("createFirstAdminInvite", () => {
  let database: TestDatabase;
  beforeEach(async () => {
    database = await createTestDatabase();
  });
  afterEach(() => database.drop());

  const storedHashes = async () => {
    const { rows } = await database.pool.query(
      "SELECT value->>'hash' AS hash FROM sagascope.setting WHERE key = 'first_admin_invite'",
    );
    return rows.map((row) => row.hash);
  };

  it("stores only the hash of the newest invite, never its token", async () => {
    const first = await createFirstAdminInvite(database.pool);
    const second = await createFirstAdminInvite(database.pool);

    expect(second).not.toBe(first);
    expect(await storedHashes()).toEqual([createHash("sha256").update(`${second}`).digest("hex")]);
  });

  const addUser = (role: string) =>
    database.pool.query(`
      INSERT INTO sagascope."user" (id, name, email, role) VALUES ('1', 'Ada', 'ada@example.com', '${role}');
      INSERT INTO sagascope.account (id, account_id, provider_id, user_id) VALUES ('1', '1', 'oidc', '1')`);

  it("creates an invite if the only existing user is a viewer", async () => {
    await addUser("viewer");

    expect(await createFirstAdminInvite(database.pool)).toBeDefined();
  });

  it("creates no invite once an admin can sign in", async () => {
    await addUser("admin");

    expect(await createFirstAdminInvite(database.pool)).toBeUndefined();
    expect(await storedHashes()).toEqual([]);
  });
});
