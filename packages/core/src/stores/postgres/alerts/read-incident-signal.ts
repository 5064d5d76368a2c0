import { listEngineProblems } from "../../../alerts/engine-problems.ts";
import {
  type IncidentReading,
  incidentReading,
  problemReadings,
} from "../../../alerts/incident-reading.ts";
import type { ShareRead } from "../../../operations/incidents/incident.ts";
import { RECENT_MS } from "../incidents/find-failure-groups.ts";
import { readEngineFacts } from "../incidents/read-engine-facts.ts";
import { readIncidents } from "../incidents/read-incidents.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { ENABLE_BULK_PLANS } from "./read-signals.ts";

/** A read that takes `slowMs` or more is reused for `times` its duration, which limits its share of the database's time. */
const REUSE = { slowMs: 500, times: 10, maxMs: 45_000 };
/** Far more groups of dead letters than the console lists, so that a small one is neither missed nor taken for ended. */
const GROUPS_MAX = 5_000;

const WATCHED = `SELECT extract(epoch FROM statement_timestamp() - resumed_at)::float8 AS seconds FROM sagascope.alert_watch`;

/** Reads the rows of the console's incident list that need a person, on one connection. */
export function createIncidentReader(pool: SqlPool): () => Promise<readonly IncidentReading[]> {
  const share = reuseSlowReads();
  return () =>
    pool.transaction("read incidents", async (session) => {
      const sql = inTurn(session);
      await sql.query("enable bulk query plans", ENABLE_BULK_PLANS);
      const now = new Date();
      const ended = { name: "7d", sinceMs: now.getTime() - RECENT_MS } as const;
      const { incidents } = await readIncidents(sql, ended, now, share, GROUPS_MAX);
      const facts = await readEngineFacts(sql, { share });
      const [watched] = await sql.query<{ seconds: number | null }>("read time watched", WATCHED);
      const problems = listEngineProblems({
        ...facts,
        watchedSeconds: watched?.seconds ?? Infinity,
      });
      const due = incidents.filter(({ isListedOnly }) => !isListedOnly);
      return [...due.map(incidentReading), ...problems.flatMap(problemReadings)];
    });
}

/** Queues concurrent queries. After a failure it sends no more, because the connection is then released. */
function inTurn(session: Sql): Sql {
  let last: Promise<unknown> = Promise.resolve();
  return {
    query<Row extends object>(...query: Parameters<Sql["query"]>): Promise<Row[]> {
      const rows = last.then(() => session.query<Row>(...query));
      last = rows;
      return rows;
    },
  };
}

function reuseSlowReads(): ShareRead {
  const results = new Map<string, { readonly value: unknown; readonly untilMs: number }>();
  return async <T>(name: string, read: () => Promise<T>): Promise<T> => {
    const startMs = performance.now();
    for (const [key, { untilMs }] of results) if (untilMs <= startMs) results.delete(key);
    const recent = results.get(name);
    if (recent) return recent.value as T;
    const value = await read();
    const tookMs = performance.now() - startMs;
    if (tookMs >= REUSE.slowMs)
      results.set(name, { value, untilMs: startMs + Math.min(tookMs * REUSE.times, REUSE.maxMs) });
    return value;
  };
}
