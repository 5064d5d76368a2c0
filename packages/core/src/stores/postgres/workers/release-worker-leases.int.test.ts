import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { LeasesNotHandedBackError } from "../../../ports/errors.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { fromPgPool } from "../sql.ts";
import { releaseWorkerLeases } from "./release-worker-leases.ts";

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

/** Insert a worker that holds a shard, a delivery and a call, and whose last heartbeat is old. */
beforeEach(() =>
  database.pool.query(`
    DELETE FROM sagascope.worker; DELETE FROM sagascope.lane_shard; DELETE FROM sagascope.delivery;
    DELETE FROM sagascope.delivery_claim;
    INSERT INTO sagascope.worker (id, project, host, pid, version, release, machines, heartbeat_at)
    VALUES ('w', 'p', 'h', 1, '1', '0.7.0', '[]', clock_timestamp() - interval '1 minute');
    INSERT INTO sagascope.lane_shard (project, shard, owner, leased_until) VALUES ('p', 3, 'w', clock_timestamp() + interval '1 hour');
    INSERT INTO sagascope.delivery (project, shard, sink, kind, subject, topic, event_seq, event_at)
    VALUES ('p', 3, 'm', 'queue', 's', 't', 1, now());
    INSERT INTO sagascope.delivery_claim (worker_id, project, delivery_ids, alone) SELECT 'w', 'p', array_agg(id), false FROM sagascope.delivery`),
);

const state = async () => {
  const { rows } = await database.pool.query(`
    SELECT (SELECT owner FROM sagascope.lane_shard) AS owner, (SELECT deliveries FROM sagascope.delivery) AS deliveries,
           (SELECT stopped_at IS NOT NULL FROM sagascope.worker) AS stopped,
           (SELECT count(*)::int FROM sagascope.audit WHERE action = 'worker hand-back') AS audited`);
  return rows[0];
};
const request = { workerId: "w", actor: "mara", dryRun: false, reason: "it hangs" };
const release = (over: Partial<typeof request> = {}) =>
  releaseWorkerLeases(fromPgPool(database.pool), { ...request, ...over });

describe("releasing a dead worker's leases", () => {
  it("reports what it would release in a dry run, and changes nothing", async () => {
    const before = await state();
    expect(await release({ dryRun: true, reason: "" })).toEqual({
      shards: 1,
      deliveries: 1,
      calls: 0,
    });
    expect(await state()).toEqual(before);
  });

  it("frees the leases for other workers, increments each claimed delivery's delivery count, and writes an audit entry", async () => {
    const before = await state();
    expect(await release()).toEqual({ shards: 1, deliveries: 1, calls: 0 });
    expect(await state()).toEqual({
      owner: null,
      deliveries: before.deliveries + 1,
      stopped: true,
      audited: before.audited + 1,
    });
    expect(await release()).toEqual({ shards: 0, deliveries: 0, calls: 0 });
  });

  it.each([
    [
      "a live worker",
      {},
      "UPDATE sagascope.worker SET heartbeat_at = clock_timestamp() + interval '1 hour'",
    ],
    ["no reason", { reason: "  " }, "SELECT 1"],
    ["an unknown worker", { workerId: "x" }, "SELECT 1"],
  ])("is refused when given %s", async (_what, over, setUp) => {
    await database.pool.query(setUp);
    const before = await state();
    await expect((async () => release(over))()).rejects.toBeInstanceOf(LeasesNotHandedBackError);
    expect(await state()).toEqual(before);
  });
});
