import { createTestDatabase, type TestDatabase } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runInProcess } from "./testing/run-in-process.ts";

let database: TestDatabase;

beforeAll(async () => {
  database = await createTestDatabase();
  await database.pool.query(`
    INSERT INTO sagascope.worker (id, project, host, pid, version, release, machines, heartbeat_at)
    VALUES ('w-1', 'p', 'h', 1, '1', '0.7.0', '[]', clock_timestamp() - interval '1 minute');
    INSERT INTO sagascope.lane_shard (project, shard, owner, leased_until)
    VALUES ('p', 3, 'w-1', clock_timestamp() + interval '1 hour')`);
});
afterAll(() => database.drop());

const sagascope = (...argv: readonly string[]) => runInProcess(database.url, argv);

describe("sagascope workers", () => {
  it("lists each worker's leases", async () => {
    const { code, out } = await sagascope("workers", "list", "--json");
    expect(code).toBe(0);
    expect(JSON.parse(out).workers).toMatchObject([{ id: "w-1", shards: 1, shardsInAll: 1 }]);
  });

  it("does not show a killed worker as running, or its dead-letter source as importing", async () => {
    const report = { kind: "source", name: "billing", state: "reading", readAgoMs: 0, depth: 0 };
    await database.pool.query("INSERT INTO sagascope.letter_source VALUES ('p', 'billing')");
    await database.pool.query("UPDATE sagascope.worker SET inputs = $1, inputs_at = heartbeat_at", [
      JSON.stringify([report]),
    ]);
    const { out } = await sagascope("workers", "list");
    expect(out).toMatch(/^w-1 .* no heartbeat$/m);
    expect(out).toMatch(/^source billing +p +no-worker +unknown +\dm +none$/m);
  });

  it("previews which of a worker's leases would be released, and releases them only with --yes and --reason", async () => {
    const handBack = ["workers", "release", "w-1"];
    expect((await sagascope(...handBack)).out).toBe(
      "WOULD release 1 shards, 0 deliveries, 0 service calls",
    );
    expect(await sagascope(...handBack, "--yes")).toMatchObject({ code: 2 });
    const { out } = await sagascope(...handBack, "--yes", "--reason", "it hangs");
    expect(out).toBe("released 1 shards, 0 deliveries, 0 service calls");
    const { rows } = await database.pool.query("SELECT action, reason FROM sagascope.audit_entry");
    expect(rows).toEqual([{ action: "worker hand-back", reason: "it hangs" }]);
  });
});
