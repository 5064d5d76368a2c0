import { makePrisma } from "@sagascope/database";
import pg from "pg";
import { createReadCache } from "../../apps/web/src/server/live/read-cache.ts";
import { actorAs, callerAs } from "../../apps/web/src/server/trpc/testing/caller-as.ts";
import { captureStatements } from "./captured-statements.ts";

const REFRESH_MS = 1_000;
/** The console reuses no read for this long. */
const SHARED_MAX_MS = 60_000;

const BUFFERS_SO_FAR = `
  SELECT sum(pg_stat_get_blocks_fetched(oid))::float8 AS buffers FROM pg_class
  WHERE relnamespace IN ('sagascope'::regnamespace, 'pg_toast'::regnamespace)`;

/** Who has the Incidents page open. */
export interface Viewers {
  readonly tabs: number;
  /** The machines of a limited role. */
  readonly machines?: readonly string[];
}

/** A newly started console with the Incidents page open. Its cache has a simulated clock, so the figures do not depend on load. */
export function openFirstScreen(connectionString: string, { tabs, machines }: Viewers) {
  // One connection and no parallel workers, so that all statistics can be flushed.
  const options = "-c jit=off -c max_parallel_workers_per_gather=0";
  const pool = new pg.Pool({ connectionString, options, max: 1, idleTimeoutMillis: 0 });
  const capture = captureStatements(pool);
  let nowMs = 0;
  const reads = createReadCache(() => nowMs);
  const actor = { ...actorAs("admin"), machines };
  const api = callerAs("admin", { pool, prisma: makePrisma(pool), reads, actor });

  async function buffersOf(read: () => Promise<unknown>): Promise<number> {
    const soFar = async () => {
      await pool.query("SELECT pg_stat_force_next_flush()");
      return Number((await pool.query(BUFFERS_SO_FAR)).rows[0].buffers);
    };
    const before = await soFar();
    await read();
    return (await soFar()) - before;
  }

  /** One tab's requests, after a notification of a change. */
  async function read(afterMs = REFRESH_MS) {
    nowMs += afterMs;
    reads.clear();
    const [list, overview, shell] = await Promise.all([
      api.incidents.list({}),
      api.overview.get({}),
      api.shell.counts(),
      api.approvals.list(),
    ]);
    return { list, overview, shell };
  }

  /** The tabs ask at different moments of one second. */
  async function readInAllTabs(): Promise<void> {
    const answers = [];
    for (let tab = 0; tab < tabs; tab += 1) {
      answers.push(read(REFRESH_MS / tabs));
      await new Promise((resolve) => process.nextTick(resolve)); // lets the requests reach the cache
    }
    await Promise.all(answers);
  }

  return {
    read,
    /** The buffers of one request, which shares nothing with earlier ones. */
    measureOne(request: (caller: typeof api, pool: pg.Pool) => Promise<unknown>): Promise<number> {
      nowMs += SHARED_MAX_MS;
      reads.clear();
      return buffersOf(() => request(api, pool));
    },
    /** The buffers of each refresh: the first tab's opening, and then one second of all tabs. */
    async measure(refreshes: number): Promise<number[]> {
      const buffers = [await buffersOf(read)];
      while (buffers.length < refreshes) buffers.push(await buffersOf(readInAllTabs));
      return buffers;
    },
    /** The statements of the next refresh, most expensive first. */
    async listStatements() {
      capture.begin();
      await read();
      const costs = [];
      for (const { text, values } of capture.end())
        costs.push({ text, buffers: await buffersOf(() => pool.query(text, [...values])) });
      return costs.sort((one, other) => other.buffers - one.buffers);
    },
    close: () => pool.end(),
  };
}
