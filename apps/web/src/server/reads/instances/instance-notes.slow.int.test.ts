import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runHere } from "../../../../../worker/src/cli/testing/run-here.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { seedChart, seedInstance } from "../../testing/seed-rows.ts";
import { actorAs, callerAs } from "../../trpc/testing/caller-as.ts";

let database: WebTestDatabase;
let chartId: number;

beforeAll(async () => {
  database = await openTestDatabase();
  const chart = { id: "order", initial: "idle", states: { idle: {} } };
  chartId = await seedChart(database.prisma, { machineId: "order", chart });
});
afterAll(() => database.drop());

async function seed(subject: string) {
  const key = { machineId: "order", subject };
  await seedInstance(database.prisma, { ...key, chartId });
  return key;
}
const responder = (machines?: string[]) =>
  callerAs("responder", {
    ...database,
    actor: { ...actorAs("responder"), ...(machines && { machines }) },
  }).instances;

describe("notes on an instance", () => {
  it("are listed oldest first with their author, masked, and audited without their text", async () => {
    const key = await seed("o-1");
    await responder().note({ ...key, note: " rang jo@post.test " });
    await responder().note({ ...key, note: "password=hunter22" });
    expect((await callerAs("viewer", database).instances.get(key)).notes).toMatchObject([
      { author: "ada@example.com", at: expect.any(Date), note: "rang ***" },
      { note: "password=***" },
    ]);
    expect(JSON.stringify(await database.prisma.instanceNote.findMany())).not.toContain("hunter22");
    const { rows } = await database.pool.query(
      "SELECT * FROM sagascope.audit_entry WHERE target = 'instance order/o-1'",
    );
    expect(rows).toMatchObject([{ action: "note" }, { action: "note" }]);
    expect(JSON.stringify(rows)).not.toContain("rang ");
  });

  it("are refused if empty, for a missing instance, for a viewer and outside the role's machines", async () => {
    const request = { ...(await seed("o-2")), note: "rang" };
    await expect(responder().note({ ...request, note: " " })).rejects.toThrow("must not be empty");
    await expect(responder().note({ ...request, subject: "o-0" })).rejects.toThrow(
      "has no instance 'o-0'",
    );
    await expect(callerAs("viewer", database).instances.note(request)).rejects.toMatchObject({
      code: "FORBIDDEN",
    });
    await expect(responder(["parcel"]).note(request)).rejects.toMatchObject({ code: "FORBIDDEN" });
    await responder(["order"]).note(request);
    expect((await responder(["order"]).get(request)).notes).toHaveLength(1);
  });

  it("are deleted by any statement that deletes the instance, so the subject's next instance has none", async () => {
    const key = await seed("o-3");
    await responder().note({ ...key, note: "rang" });
    await database.pool.query("DELETE FROM sagascope.instance WHERE subject = 'o-3'");
    expect((await responder().get(await seed("o-3"))).notes).toEqual([]);
  });

  it("are added and shown by the CLI, whose dry run adds none", async () => {
    await seed("o-4");
    const cli = (...argv: string[]) =>
      runHere({ DATABASE_URL: database.url }, ["instances", ...argv]);
    expect((await cli("note", "o-4", "only tried")).stdout).toContain(
      "would add the note to order/o-4",
    );
    await cli("note", "o-4", "ticket 7", "--no-dry-run", "--yes", "--reason", "test");
    const { stdout } = await cli("show", "o-4");
    expect(stdout).toMatch(/\nnotes\n.*: ticket 7\n/);
    expect(stdout).not.toContain("only tried");
  });
});
