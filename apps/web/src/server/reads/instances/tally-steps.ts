import type { PrismaClient } from "@sagascope/database";
import { RESTART_EVENT } from "../../../lib/event-words.ts";
import type { OwnSteps } from "./own-steps.ts";

/**
 * A summary of the steps that are too old to be listed: how often each state was visited, and when it was last visited.
 */
export interface Tally {
  readonly visits: readonly {
    readonly path: string;
    readonly count: number;
    readonly lastAt: Date;
  }[];
  /** The transitions taken, ordered by when each was last taken. */
  readonly taken: readonly {
    /** Distinguishes guarded transitions that have the same event and targets. */
    readonly id?: string;
    readonly from: string;
    readonly event: string;
    readonly to: readonly string[];
    readonly lastAt: Date;
  }[];
  /** The first counted revision; undefined if none was counted. */
  readonly from: number | undefined;
}

/** The most steps that are summarized. Keeps the query to tens of milliseconds, however long the history is. */
const COUNTED_MAX = 10_000;

/** Summarize an instance's steps before a revision: at most the newest 10,000, and none before its last restart. */
export async function tallySteps(
  prisma: PrismaClient,
  of: OwnSteps,
  before: number,
): Promise<Tally> {
  const [row] = await prisma.$queryRaw<
    { visits: JsonVisits; taken: JsonTaken; from: number | null }[]
  >`
    WITH recent AS MATERIALIZED (
      SELECT revision, at, event, entered, transitions
      FROM sagascope.history
      WHERE machine_id = ${of.machineId} AND subject = ${of.subject} AND revision < ${before} AND at >= ${of.at.gte}
      ORDER BY revision DESC
      LIMIT ${COUNTED_MAX}
    ), step AS (
      SELECT * FROM recent
      WHERE revision >= (SELECT coalesce(max(revision), 0) FROM recent WHERE event = ${RESTART_EVENT})
    ), visit AS (
      SELECT path, count(*)::int AS count, max(at) AS at
      FROM step, unnest(entered) AS path
      GROUP BY path
    ), taken AS (
      SELECT one->>'from' AS source, one->>'event' AS event, (one->'to')::text AS targets,
        one->>'id' AS id, max(revision) AS revision, max(at) AS at
      FROM step, json_array_elements(transitions) AS one
      GROUP BY 1, 2, 3, 4
    )
    SELECT
      (SELECT coalesce(json_agg(json_build_array(path, count, extract(epoch FROM at) * 1000)), '[]')
        FROM visit) AS visits,
      (SELECT coalesce(json_agg(
          json_build_array(source, event, targets::json, extract(epoch FROM at) * 1000, id)
          ORDER BY revision), '[]')
        FROM taken) AS taken,
      (SELECT min(revision) FROM step) AS "from"`;
  return {
    visits: (row?.visits ?? []).map(([path, count, ms]) => ({ path, count, lastAt: new Date(ms) })),
    taken: (row?.taken ?? []).map(([from, event, to, ms, id]) => ({
      id: id ?? undefined,
      from,
      event,
      to,
      lastAt: new Date(ms),
    })),
    from: row?.from ?? undefined,
  };
}

type JsonVisits = readonly (readonly [path: string, count: number, lastMs: number])[];
type JsonTaken = readonly (readonly [
  from: string,
  event: string,
  to: readonly string[],
  lastMs: number,
  id: string | null,
])[];
