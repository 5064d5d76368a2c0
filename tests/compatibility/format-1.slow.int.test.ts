import { describe, expect, it, vi } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import { outlineOf } from "../../packages/core/src/asyncapi/outline.ts";
import {
  eventually,
  publish,
} from "../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { expectLosslessMigration } from "./released-database.ts";
import { SOON, useFormat } from "./use-format.ts";

const fixture = useFormat("format-1");
const { rows, cli } = fixture;

const snapshotOf = async (subject: string) =>
  (await rows(`SELECT snapshot FROM sagascope.instance WHERE subject = '${subject}'`))[0].snapshot;

describe("a database written by an older Sagascope version (format 1)", () => {
  it("migrates to the current schema with every stored value unchanged", async () => {
    await expectLosslessMigration(fixture.database);
  });

  it("has its running saga finished with the stored idempotency key, without repeating a finished step", async () => {
    await fixture.startWorker();
    await expect
      .poll(() => snapshotOf("loan-1"), SOON)
      .toMatchObject({
        value: "completed",
        context: { results: { score: "scored by the release", pay: "loan/loan-1/pay/2" } },
      });
    expect(await rows("SELECT 1 FROM sagascope.machine_version")).toHaveLength(3);
  });

  it("keeps its AsyncAPI documents, which are not compared with the new revisions of another format", async () => {
    const stored = await rows("SELECT name, document FROM sagascope.asyncapi_document ORDER BY id");
    const names = ["loan", "ledger", "reminder", "loans"];
    expect(stored.map(({ name }) => name)).toEqual([...names, ...names]);
    for (const { document } of stored) expect(outlineOf(document).messages).not.toEqual([]);
    const env = { DATABASE_URL: fixture.database.url };
    for (const name of names) {
      const kind = name === "loans" ? "--system" : "--machine";
      expect(await runHere(env, ["asyncapi", "diff", kind, name])).toMatchObject({
        code: 1,
        stdout: "",
        stderr: expect.stringContaining("has format 1 and cannot be compared with one of format 4"),
      });
    }
  });

  it("has its due timer fired and its future timer kept", async () => {
    await expect.poll(() => snapshotOf("reminder-1"), SOON).toMatchObject({ value: "sent" });
    expect(await rows("SELECT subject FROM sagascope.timer")).toEqual([{ subject: "reminder-2" }]);
  });

  it("has its pending event delivered, a redelivery ignored, and its feed resumed", async () => {
    await publish(
      fixture.database.pool,
      "commands",
      "book",
      "account-1",
      { amount: 10 },
      { id: "e-1" },
    );
    await eventually(
      "an empty backlog",
      async () => (await rows("TABLE sagascope.delivery")).length === 0,
    );
    expect((await snapshotOf("account-1")).context.entries).toEqual([10, 20]);
    await expect
      .poll(() => rows("SELECT position FROM sagascope.feed_cursor"), SOON)
      .toEqual([{ position: "8" }]);
  });

  it("has its dead letter replayed from the encrypted original payload, and its audit chain stays valid", async () => {
    expect(await cli("audit", "verify")).toEqual({ rows: 4, intact: true });
    const { dead_letters: letters } = await cli("dlq", "list");
    expect(letters).toHaveLength(1);
    await cli("dlq", "replay", letters[0].id, "--no-dry-run", "--yes", "--reason", "unlocked");
    expect((await snapshotOf("account-1")).context.entries).toEqual([
      10,
      20,
      "kept only under seal",
    ]);
    expect(await cli("audit", "verify")).toEqual({ rows: 6, intact: true });
  });

  it("lets an existing user sign in with the same password and role", async () => {
    vi.stubEnv("DATABASE_URL", fixture.database.url);
    vi.stubEnv("PORT", "3999");
    vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
    const { serveAuth } = await import("@/server/auth/serve-auth.ts");
    const { findActor } = await import("@/server/auth/find-actor.ts");
    const { openBrowser } = await import("@/server/auth/testing/auth-browser.ts");
    const browser = openBrowser({ serveAuth, findActor });
    const email = "admin@example.com";
    await browser.post("/sign-in/email", { email, password: "a password of format 1" });
    expect(await browser.actor()).toMatchObject({ email, role: "admin" });
    await (await import("@/server/database/database.ts")).database().pool.end();
  });
});
