import { createTestDatabase } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { runHere } from "../testing/run-here.ts";

it("'users reset-second-factor' removes one user's factor after a confirmation, and audits it", async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const rows = async (text: string) => (await database.pool.query(text)).rows;
  await rows(`
    INSERT INTO sagascope."user" (id, name, email, two_factor_enabled, updated_at)
      SELECT id, id, id || '@example.com', true, now() FROM unnest(ARRAY['ada', 'ben']) id;
    INSERT INTO sagascope.two_factor (id, user_id, secret, backup_codes) SELECT id, id, '', '' FROM sagascope."user"`);
  const reset = (...argv: string[]) =>
    runHere({ DATABASE_URL: database.url }, [
      "users",
      "reset-second-factor",
      "--reason",
      "lost phone",
      ...argv,
    ]);

  expect((await reset("ben@example.com")).code).toBe(2);
  expect((await reset("who@example.com", "--yes")).stderr).toContain("no user has the address");
  expect((await reset("Ada@example.com", "--yes")).stdout).toContain("removed the second factor");
  expect((await reset("ada@example.com", "--yes")).stdout).toContain("has no second factor");

  expect(await rows("SELECT id FROM sagascope.two_factor")).toEqual([{ id: "ben" }]);
  expect(await rows("SELECT action, target, reason FROM sagascope.audit_entry")).toEqual([
    { action: "user.remove_second_factor", target: "user:ada", reason: "lost phone" },
  ]);
});
