import type { ClaimRequest } from "../../../../outbox/outbox-storage.ts";
import { NOW } from "../../now.ts";
import type { Statement, StatementValue } from "../../statement.ts";
import { claimKept, ms } from "./claim-conditions.ts";
import { FIND_BY_INDEX } from "./find-by-index.ts";
import type { OutboxTable } from "./outbox-table.ts";

/** Statements that claim messages in id order. */
export interface ClaimInOrder {
  /**
   * Takes a lock that serializes claims, so that each concurrent claim finds messages. Message order does not depend on
   * this lock.
   */
  readonly lock: Statement;
  /** Claim among the next `lookAhead` messages following `after`. */
  statement(request: ClaimRequest, token: string, view: ClaimView): Statement;
  /**
   * Claim the first message of each of the next `keysMax` keys following `afterKey`, across all topics. Costs one index
   * probe per key, regardless of its backlog. The result's `lookedTo` is a key.
   */
  heads(request: ClaimRequest, token: string, view: HeadsView): Statement;
}

/** The range of keys that one `heads` claim scans. */
export interface HeadsView {
  /** The key to start after; undefined to start at the first key. */
  readonly afterKey: string | undefined;
  readonly keysMax: number;
  readonly limit: number;
}

/** The window of the table that one claim scans. */
export interface ClaimView {
  /** The id to start after; initially the lowest possible id. */
  readonly after: string;
  readonly lookAhead: number;
  /** Maximum number of messages to claim. */
  readonly limit: number;
}

/**
 * Build the statements that claim messages in id order. Each scans a bounded window of the table, regardless of the
 * backlog. In strict order, a message is claimable only if no earlier message of its key blocks it within the window,
 * and none is pending before the window.
 *
 * `SKIP LOCKED` alone would split a key between two claims: one would lock the first messages, and the other would take
 * those that follow. So the `kept` CTE drops a message if an earlier message of its key was selected but could not be
 * locked.
 */
export function claimInOrder(outbox: OutboxTable): ClaimInOrder {
  const { table, columns: c, idType, name } = outbox;
  const mayClaim = (o: string) => `(
    (${o}.${c.availableAt} <= ${NOW} OR ($10::boolean AND ${o}.${c.token} IS NOT NULL AND ${o}.${c.owner} = $5))
    AND ($9::float8 = 0 OR ${o}.${c.createdAt} <= ${NOW} - ${ms("$9")}))`;
  const isRequested = (o: string) =>
    `${o}.${c.status} = 'pending' AND ($8::text[] IS NULL OR ${o}.${c.topic} = ANY ($8))`;
  /**
   * Whether the key has a pending message before the window. Evaluated once per key, on its first message in the
   * window.
   */
  const hasEarlierMessage = `CASE WHEN $7 AND n = 1 AND key IS NOT NULL AND $1::${idType} <> '${outbox.lowestId}'::${idType}
    THEN EXISTS (SELECT 1 FROM ${table} p WHERE p.${c.key} = numbered.key AND ${isRequested("p")} AND p.${c.id} <= $1::${idType})
    ELSE false END`;
  const scanWindow = (where: string, order: string) => `
      SELECT o.${c.id} AS id, o.${c.key} AS key, NOT ${mayClaim("o")} AS hidden
      FROM ${table} o
      WHERE o.${c.status} = 'pending' AND ${where}
      ORDER BY ${order} LIMIT $2::int`;
  // Filters the topic with a range instead of an equality, to force the (topic, id) index: only that index can order a
  // range. With an equality, the id index also yields the order, and the planner picks it when the statistics know only
  // one topic. The query would then scan all other topics' backlogs.
  const ofTopic = scanWindow(
    `(o.${c.topic}, o.${c.id}) > (t.topic, $1::${idType}) AND o.${c.topic} <= t.topic`,
    `o.${c.topic}, o.${c.id}`,
  );
  const ofTopics = `
      SELECT p.id, p.key, p.hidden
      FROM unnest($8::text[]) AS t (topic) CROSS JOIN LATERAL (${ofTopic}) p
      ORDER BY p.id LIMIT $2::int`;
  // Finds the first pending message of each key by a skip scan, with one probe of the key index per key. The recursion
  // stops when the outer LIMIT is met.
  const firstOf = (where: string) => `
      SELECT o.${c.key} AS key, o.${c.id} AS id FROM ${table} o
      WHERE o.${c.status} = 'pending' AND o.${c.key} IS NOT NULL ${where} ORDER BY o.${c.key}, o.${c.id} LIMIT 1`;
  const firstsOfKeys = (where: string) => `heads AS (
      (${firstOf(where)})
      UNION ALL
      SELECT n.key, n.id FROM heads h CROSS JOIN LATERAL (${firstOf(`AND o.${c.key} > h.key`)}) n
  ), `;
  const ofHeads = `
      SELECT h.id, h.key, NOT ${mayClaim("o")} AS hidden
      FROM (SELECT key, id FROM heads LIMIT $2::int) h JOIN ${table} o ON o.${c.id} = h.id`;
  const textOver = (ahead: string, before = "", lookedTo = "id") => `
  WITH RECURSIVE ${before}ahead AS MATERIALIZED (${ahead}
  ), numbered AS (
    SELECT id, key, hidden, row_number() OVER (PARTITION BY key ORDER BY id) AS n FROM ahead
  ), wanted AS MATERIALIZED (
    SELECT a.id, a.key
    FROM (
      SELECT id, key, hidden,
             $7::boolean AND key IS NOT NULL AND bool_or(hidden OR ${hasEarlierMessage}) OVER (PARTITION BY key ORDER BY id) AS held
      FROM numbered) a
    WHERE NOT a.hidden AND NOT a.held
    ORDER BY a.id LIMIT $3::int
  ), locked AS MATERIALIZED (
    SELECT o.${c.id} AS id, o.${c.key} AS key
    FROM wanted w JOIN ${table} o ON o.${c.id} = w.id
    WHERE o.${c.status} = 'pending' AND ${mayClaim("o")}
    FOR UPDATE OF o SKIP LOCKED
  ), missed AS MATERIALIZED (
    SELECT w.key, min(w.id${idType === "uuid" ? "::text" : ""}) AS id
    FROM wanted w WHERE $7 AND w.key IS NOT NULL AND NOT EXISTS (SELECT 1 FROM locked l WHERE l.id = w.id) GROUP BY w.key
  ), kept AS (
    SELECT l.id FROM locked l
    WHERE NOT EXISTS (SELECT 1 FROM missed m WHERE m.key = l.key AND m.id < l.id${idType === "uuid" ? "::text" : ""})
  ), claimed AS (${claimKept(outbox, { leaseMs: "$4", owner: "$5", token: "$6" })}
  )
  SELECT json_build_object(
    'looked', (SELECT count(*) FROM ahead),
    'lookedTo', (SELECT a.${lookedTo}::text FROM ahead a ORDER BY a.${lookedTo} DESC LIMIT 1),
    'rows', coalesce((SELECT json_agg(body ORDER BY id) FROM claimed), '[]'))::text AS row`;
  const ofAll = textOver(scanWindow(`o.${c.id} > $1::${idType}`, `o.${c.id}`));
  const ofSome = textOver(ofTopics);
  const ofFirstKeys = textOver(ofHeads, firstsOfKeys(""), "key");
  const ofLaterKeys = textOver(ofHeads, firstsOfKeys(`AND o.${c.key} > $11::text`), "key");
  const valuesOf = (
    request: ClaimRequest,
    token: string,
    [after, most, limit]: readonly [string, number, number],
  ): readonly StatementValue[] => [
    ...[after, most, limit, request.leaseMs, request.owner, token],
    ...[request.order === "strict", request.topics ?? null],
    ...[request.visibilityDelayMs ?? 0, request.reclaimsOwn ?? false],
  ];
  return {
    lock: {
      operation: "claim messages",
      text: `${FIND_BY_INDEX.text}, pg_advisory_xact_lock(hashtextextended($1::text, 0))::text AS locked`,
      values: [`sagascope outbox ${name}`],
    },
    statement: (request, token, { after, lookAhead, limit }) => ({
      operation: "claim messages",
      text: request.topics === undefined ? ofAll : ofSome,
      values: valuesOf(request, token, [after, lookAhead, limit]),
    }),
    heads: (request, token, { afterKey, keysMax, limit }) => ({
      operation: "claim messages",
      text: afterKey === undefined ? ofFirstKeys : ofLaterKeys,
      values: [
        ...valuesOf(request, token, [outbox.lowestId, keysMax, limit]),
        ...(afterKey === undefined ? [] : [afterKey]),
      ],
    }),
  };
}
