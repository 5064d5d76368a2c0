import type pg from "pg";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { defineProject } from "../../../projects/define-project.ts";
import { raceProducers } from "../../../testing/fixtures/brokers/slow-producers.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../../testing/fixtures/postgres/test-engine.ts";
import { fromPgPool } from "../sql.ts";
import { purgeBefore } from "./purge.ts";

const PARTITION_MS = 200;
/**
 * The number of short partitions to create: more than the producers fill on any machine. Later events go to the default
 * partition.
 */
const PARTITIONS = 200;
const STALLED_SUBJECTS = 3;

let database: TestDatabase;
let pool: pg.Pool;

beforeAll(async () => {
  database = await createTestDatabase();
  pool = database.openPool(20);
});
afterAll(async () => {
  await database.drop();
});

/** Replace the event partitions with ones that each cover 200 ms. */
async function openShortPartitions(): Promise<void> {
  await pool.query(`
    DO $$ DECLARE from_at timestamptz := clock_timestamp(); name text; BEGIN
      FOR name IN SELECT p.name FROM sagascope.partitions_of('event') p LOOP
        EXECUTE format('DROP TABLE sagascope.%I', name);
      END LOOP;
      FOR n IN 1..${PARTITIONS} LOOP
        EXECUTE format('CREATE TABLE sagascope.%I PARTITION OF sagascope.event FOR VALUES FROM (%L) TO (%L)',
          'event_short' || n, from_at, from_at + interval '${PARTITION_MS} ms');
        from_at := from_at + interval '${PARTITION_MS} ms';
      END LOOP;
    END $$`);
}

/** Counts pending deliveries and feed positions whose event has been deleted. */
const ORPHANS = `
  SELECT ((SELECT count(*) FROM sagascope.delivery d WHERE NOT EXISTS (
             SELECT 1 FROM sagascope.event e WHERE e.seq = d.event_seq AND e.recorded_at = d.event_at))
        + (SELECT count(*) FROM sagascope.feed_position p WHERE p.position > coalesce(
             (SELECT position FROM sagascope.feed_cursor), 0) AND NOT EXISTS (
             SELECT 1 FROM sagascope.event e WHERE e.seq = p.event_seq AND e.recorded_at = p.event_at)))::int AS n`;

type Counted = { readonly subject: string; readonly n: number };

/** Each subject's delivered numbers, deduplicated, in order of first arrival. */
function bySubject(seen: readonly Counted[]): Record<string, readonly number[]> {
  const numbers: Record<string, number[]> = {};
  for (const { subject, n } of seen) {
    numbers[subject] ??= [];
    if (!numbers[subject].includes(n)) numbers[subject].push(n);
  }
  return numbers;
}

describe("retention concurrent with producers, a dispatcher and a feed", () => {
  it("deletes expired events, but none that is still undelivered [EXA-17]", async () => {
    const relayed: Counted[] = [];
    const fed: Counted[] = [];
    const offered = new Map<string, number>();
    const stalled = new Set<string>();
    let moved = 0;
    const countedOf = (subject: string, envelope: string) => ({
      subject,
      n: JSON.parse(envelope).data.n as number,
    });
    const project = defineProject({
      name: "race",
      topics: [{ name: "events", onUnknown: "ignore" }],
      machines: [],
      routes: [],
      relays: [
        {
          name: "copy",
          timeoutMs: 180_000,
          topic: "events",
          publish: async ({ subject, envelope }) => {
            const counted = countedOf(subject, envelope);
            if (stalled.size < STALLED_SUBJECTS) stalled.add(subject);
            const tries = (offered.get(envelope) ?? 0) + 1;
            offered.set(envelope, tries);
            if (counted.n === 3 && tries <= 3) throw new Error("busy"); // blocks the subject's later events too
            // Some subjects stay pending until retention has had to move an event out of a partition.
            if (counted.n === 4 && stalled.has(subject))
              await eventually("a pending event to be moved", async () => moved > 0, 150_000);
            relayed.push(counted);
          },
        },
      ],
      feeds: [
        {
          name: "far",
          topic: "events",
          batchSize: 7,
          pollMs: 20,
          sink: async (batch) => {
            await new Promise((resolve) => setTimeout(resolve, 2)); // a feed that lags a little
            for (const { subject, envelope } of batch) fed.push(countedOf(subject, envelope));
          },
        },
      ],
    });
    const engine = await startTestEngine(database, project);
    await openShortPartitions();
    let isOver = false;
    const deleted = { partition: 0, rows: 0 };
    let orphans = 0;
    const purgers = [1, 2].map(async () => {
      while (!isOver) {
        const { rows } = await pool.query("SELECT clock_timestamp() AS now");
        const purged = await purgeBefore(fromPgPool(pool), { events: rows[0].now });
        for (const { what, kind, rows: gone, kept } of purged) {
          if (what !== "events") continue;
          deleted[kind] += gone;
          moved += kept;
        }
        orphans += (await pool.query(ORPHANS)).rows[0].n;
      }
    });

    const race = { producers: 6, transactionsEach: 80, subjects: 15 };
    const { committed } = await raceProducers({ ...race, pool, topic: "events" });
    await eventually("everything to be delivered", async () => {
      const [one, two] = [relayed, fed].map((seen) => Object.values(bySubject(seen)).flat().length);
      return one === committed && two === committed;
    });
    // Events that are still pending when their partition is dropped move to the default partition and are deleted by row later.
    // How many take each path depends on the relay's backoff.
    await eventually("every event to be deleted", async () => {
      return (await pool.query("SELECT 1 FROM sagascope.event LIMIT 1")).rowCount === 0;
    });
    isOver = true;
    await Promise.all(purgers);
    await engine.stop();

    const { rows } = await pool.query("SELECT subject, n FROM public.race_counter WHERE n > 0");
    const all = Object.fromEntries(
      rows.map(({ subject, n }) => [subject, Array.from({ length: n }, (_n, at) => at + 1)]),
    );
    expect(deleted.partition + deleted.rows).toBe(committed);
    expect(deleted.partition + moved).toBeGreaterThan(committed / 2);
    expect(orphans).toBe(0);
    expect(bySubject(relayed)).toEqual(all);
    expect(bySubject(fed)).toEqual(all);
    const gone = await pool.query("SELECT count(*)::int AS n FROM sagascope.dead_letter");
    expect(gone.rows[0].n).toBe(0);
  });
});
