import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { createEnvelope } from "../../../envelope/create-envelope.ts";
import type { DeliveryRequest } from "../../../ports/engine-store.ts";
import type { ShardFence } from "../../../ports/step-commit.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import {
  CONTRACT_LEASE_MS,
  CONTRACT_PROJECT,
} from "../../../testing/fixtures/stores/contract-stores.ts";
import { publishEvents } from "../outbox/publish-events.ts";
import { registerProject } from "../projects/register-project.ts";
import { fromPg, fromPgPool, type Sql } from "../sql.ts";
import { postgresWorkerStore } from "../workers/postgres-worker-store.ts";
import { createDeliveryFloor } from "./delivery-floor.ts";
import { type Reader, readDeliveries } from "./read-deliveries.ts";

/** The number of reads to make; more than the floor needs in order to rise. */
const POLLS = 4;
/**
 * How often the scenario is repeated, because any transaction that ends elsewhere on the server hides the bug for that
 * round.
 */
const ROUNDS = 20;

let database: TestDatabase;
let reader: Reader;
let shards: readonly ShardFence[];

beforeEach(async () => {
  database = await createTestDatabase();
  const sql = fromPgPool(database.pool);
  await registerProject(sql, CONTRACT_PROJECT);
  const owner = { project: CONTRACT_PROJECT.name, workerId: "first" };
  const workers = postgresWorkerStore(sql, { ...owner, leaseMs: CONTRACT_LEASE_MS });
  await workers.register({ host: "h", pid: 1, version: "1", machines: [] });
  ({ shards } = await workers.balance({ release: [] }));
  reader = { ...owner, sql, relaxed: sql, floor: createDeliveryFloor() };
});
afterEach(() => database.drop());

function publish(sql: Sql, subjects: readonly string[]) {
  const envelopes = subjects.map((subject) => createEnvelope({ type: "order.place", subject }));
  return publishEvents(sql, { topic: "commands", envelopes, direction: "received" });
}

describe.each<[string, Partial<DeliveryRequest>]>([
  ["a plain read", {}],
  ["a read that claims", { claimWith: [] }],
])("%s of deliveries", (_name, request) => {
  const read = async () => {
    const found = await readDeliveries(reader, { shards, exceptIds: [], limit: 10, ...request });
    return found.map(({ subject }) => subject);
  };

  it("returns all deliveries of a transaction once it commits, even if it stayed open across several polls", async () => {
    const client = await database.pool.connect();
    try {
      for (let round = 0; round < ROUNDS; round += 1) {
        await client.query("BEGIN");
        await publish(fromPg(client), ["o-1", "o-2", "o-3"]);
        for (let poll = 0; poll < POLLS; poll += 1) expect(await read()).toEqual([]);
        await client.query("COMMIT");

        expect(await read()).toEqual(["o-1", "o-2", "o-3"]);
        await client.query("DELETE FROM sagascope.delivery");
      }
    } finally {
      client.release(true);
    }
  });

  it("does not advance the scan's starting id past a delivery whose event is missing", async () => {
    await publish(reader.sql, ["o-1", "o-2"]);
    await read();
    await database.pool.query("DELETE FROM sagascope.event WHERE subject = 'o-1'");

    for (let poll = 0; poll < POLLS; poll += 1) expect(await read()).toEqual(["o-2"]);
    expect(reader.floor.id).toBe("0");
  });

  const raiseFloorWrongly = (id: string) => {
    for (let poll = 0; poll < POLLS; poll += 1)
      reader.floor.learn({ xmin: "1", nextXid: "1", lastId: id });
    expect(reader.floor.id).toBe(id);
  };

  it.each<[string, DeliveryRequest["lanes"], number]>([
    ["of all lanes", undefined, 0],
    ["of one lane", { kind: "only", names: [{ machineId: "order", subject: "o-1" }] }, 0],
    ["shard by shard", { kind: "except", names: [{ machineId: "order", subject: "hot" }] }, 1_100],
  ])(
    "keeps a subject's deliveries in order even if the scan's starting id is too high (reading %s)",
    async (_how, lanes, between) => {
      reader = { ...reader, floor: createDeliveryFloor(Number.POSITIVE_INFINITY) };
      await publish(reader.sql, ["o-1", ...Array<string>(between).fill("hot"), "o-1"]);
      raiseFloorWrongly("2");
      const found = await readDeliveries(reader, {
        shards,
        exceptIds: [],
        limit: 10,
        lanes,
        ...request,
      });
      expect(found.map(({ id }) => Number(id))).toEqual([1, between + 2]);
    },
  );

  describe("when a subject excluded from the read has a large backlog", () => {
    const BACKLOG = 10_000;
    const lanes = { kind: "except", names: [{ machineId: "order", subject: "hot" }] } as const;
    const readIds = async (changes: Partial<DeliveryRequest> = { lanes }) => {
      const asked = { shards, exceptIds: [], limit: 2, ...request, ...changes };
      return (await readDeliveries(reader, asked)).map(({ id }) => Number(id));
    };
    const rowsRead = async () => {
      await reader.sql.query("flush statistics", "SELECT pg_stat_force_next_flush()::text");
      const [row] = await reader.sql.query<{ read: string }>(
        "count rows read",
        "SELECT sum(idx_tup_read) AS read FROM pg_stat_user_indexes WHERE relname = 'delivery'",
      );
      return Number(row?.read);
    };

    /** Delivery 1 belongs to `o-1`, and the backlog follows it. */
    beforeEach(async () => {
      const pool = database.openPool(1);
      await pool.query("SET enable_seqscan = off; SET jit = off");
      const sql = fromPgPool(pool);
      reader = { ...reader, sql, relaxed: sql, floor: createDeliveryFloor(Infinity) };
      await publish(sql, ["o-1", ...Array<string>(BACKLOG).fill("hot")]);
      await pool.query("ANALYZE sagascope.delivery");
      const settled = { xmin: "1", nextXid: "1", lastId: String(BACKLOG + 1), lowestId: "1" };
      for (let poll = 0; poll < POLLS; poll += 1) reader.floor.learn(settled);
    });

    it("skips that backlog on later reads, and returns it once the subject is no longer excluded", async () => {
      expect(await readIds()).toEqual([1]);
      await publish(reader.sql, ["o-2"]);
      const before = await rowsRead();
      expect(await readIds()).toEqual([1, BACKLOG + 2]);
      expect((await rowsRead()) - before).toBeLessThan(BACKLOG / 20);

      const other = { kind: "except", names: [{ machineId: "order", subject: "o-1" }] } as const;
      const exceptIds = Array.from({ length: 10 }, (_, n) => String(n + 2));
      await database.pool.query(
        "UPDATE sagascope.delivery SET subject = 'o-1' WHERE id BETWEEN 12 AND 2000",
      );
      expect(await readIds({ lanes: other, exceptIds })).toEqual([2001, 2002]);
    });

    it("keeps another subject's deliveries in order even if a shard's starting id is too high", async () => {
      expect(await readIds({ lanes, exceptIds: ["1"] })).toEqual([]);
      await publish(reader.sql, ["hot"]);
      await database.pool.query(
        "UPDATE sagascope.delivery SET subject = 'late' WHERE id = ANY ($1)",
        [[5_000, BACKLOG + 2]],
      );
      expect(await readIds({ lanes, exceptIds: ["1"] })).toEqual([5_000, BACKLOG + 2]);
    });
  });

  it("still finds deliveries if the scan's starting id was wrongly advanced past them", async () => {
    reader = { ...reader, floor: createDeliveryFloor(0) };
    await publish(reader.sql, ["o-1", "o-2"]);
    raiseFloorWrongly("1000");
    expect(await read()).toEqual(["o-1", "o-2"]);
  });

  it("eventually advances the scan's starting id past finished deliveries", async () => {
    await publish(reader.sql, ["o-1", "o-2", "o-3"]);
    await database.pool.query("DELETE FROM sagascope.delivery WHERE subject <> 'o-3'");

    // The timeout is long because the floor also waits for other tests' transactions on this server.
    await expect.poll(() => read().then(() => reader.floor.id), { timeout: 170_000 }).toBe("3");
    expect(await read()).toEqual(["o-3"]);
  });
});
