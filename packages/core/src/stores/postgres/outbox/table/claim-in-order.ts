import type { ClaimRequest } from "../../../../outbox/outbox-storage.ts";
import { NOW } from "../../now.ts";
import type { Statement, StatementValue } from "../../statement.ts";
import { claimKept, ms } from "./claim-conditions.ts";
import { FIND_BY_INDEX } from "./find-by-index.ts";
import { idOrder, type MessageOrder } from "./message-order.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { rowBytes } from "./row-values.ts";

/** Statements that claim messages in order. */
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
  /** The position to start after. The lowest possible one starts at the first message, even if that has this position. */
  readonly after: string;
  readonly lookAhead: number;
  /** Maximum number of messages to claim. */
  readonly limit: number;
}

/**
 * Build the statements that claim messages in order. Each scans a bounded window of the table, regardless of the
 * backlog. In strict order, a message is claimable only if no earlier message of its key blocks it within the window,
 * and none is pending before the window.
 *
 * `SKIP LOCKED` alone would split a key between two claims: one would lock the first messages, and the other would take
 * those that follow. So the `kept` CTE drops a message if an earlier message of its key was selected but could not be
 * locked.
 */
export function claimInOrder(
  outbox: OutboxTable,
  order: MessageOrder = idOrder(outbox),
): ClaimInOrder {
  const { table, columns: c, name } = outbox;
  const { column: pos, type, lowest } = order;
  // A NULL time does not delay a row.
  const mayClaim = (o: string) => `(
    ((${o}.${c.availableAt} <= ${NOW}) IS NOT FALSE OR ($10::boolean AND ${o}.${c.token} IS NOT NULL AND ${o}.${c.owner} = $5) IS TRUE)
    AND ($9::float8 = 0 OR (${o}.${c.createdAt} <= ${NOW} - ${ms("$9")}) IS NOT FALSE))`;
  const isRequested = (o: string) =>
    `${o}.${c.status} = 'pending' AND ($8::text[] IS NULL OR ${o}.${c.topic} = ANY ($8))`;
  /**
   * Whether the key has a pending message before the window. Evaluated once per key, on its first message in the
   * window.
   */
  const hasEarlierMessage = `CASE WHEN $7 AND n = 1 AND key IS NOT NULL AND $1::${type} <> '${lowest}'::${type}
    THEN EXISTS (SELECT 1 FROM ${table} p WHERE p.${c.key} = numbered.key AND ${isRequested("p")} AND p.${pos} <= $1::${type})
    ELSE false END`;
  const scanWindow = (where: string, orderBy: string) => `
      SELECT o.${c.id} AS id, o.${pos} AS pos, o.${c.key} AS key, NOT ${mayClaim("o")} AS hidden
      FROM ${table} o
      WHERE o.${c.status} = 'pending' AND ${where}
      ORDER BY ${orderBy} LIMIT $2::int`;
  // Filters the topic with a range instead of an equality, to force the (topic, id) index: only that index can order a
  // range. With an equality, the id index also yields the order, and the planner picks it when the statistics know only
  // one topic. The query would then scan all other topics' backlogs.
  const ofTopic = (follows: string) =>
    scanWindow(
      `(o.${c.topic}, o.${pos}) ${follows} (t.topic, $1::${type}) AND o.${c.topic} <= t.topic`,
      `o.${c.topic}, o.${pos}`,
    );
  const ofTopics = (follows: string) => `
      SELECT p.id, p.pos, p.key, p.hidden
      FROM unnest($8::text[]) AS t (topic) CROSS JOIN LATERAL (${ofTopic(follows)}) p
      ORDER BY p.pos LIMIT $2::int`;
  // Finds the first pending message of each key by a skip scan, with one probe of the key index per key. The recursion
  // stops when the outer LIMIT is met.
  const firstOf = (where: string) => `
      SELECT o.${c.key} AS key, o.${c.id} AS id FROM ${table} o
      WHERE o.${c.status} = 'pending' AND o.${c.key} IS NOT NULL ${where} ORDER BY o.${c.key}, o.${pos} LIMIT 1`;
  const firstsOfKeys = (where: string) => `heads AS (
      (${firstOf(where)})
      UNION ALL
      SELECT n.key, n.id FROM heads h CROSS JOIN LATERAL (${firstOf(`AND o.${c.key} > h.key`)}) n
  ), `;
  const ofHeads = `
      SELECT h.id, o.${pos} AS pos, h.key, NOT ${mayClaim("o")} AS hidden
      FROM (SELECT key, id FROM heads LIMIT $2::int) h JOIN ${table} o ON o.${c.id} = h.id`;
  const textOver = (ahead: string, before = "", lookedTo = "pos") => `
  WITH RECURSIVE ${before}ahead AS MATERIALIZED (${ahead}
  ), numbered AS (
    SELECT id, pos, key, hidden, row_number() OVER (PARTITION BY key ORDER BY pos) AS n FROM ahead
  ), wanted AS MATERIALIZED (
    SELECT a.id, a.pos, a.key
    FROM (
      SELECT id, pos, key, hidden,
             $7::boolean AND key IS NOT NULL AND bool_or(hidden OR ${hasEarlierMessage}) OVER (PARTITION BY key ORDER BY pos) AS held
      FROM numbered) a
    WHERE NOT a.hidden AND NOT a.held
    ORDER BY a.pos LIMIT $3::int
  ), locked AS MATERIALIZED (
    SELECT o.${c.id} AS id, w.pos, o.${c.key} AS key, ${rowBytes(outbox)} AS bytes
    FROM wanted w JOIN ${table} o ON o.${c.id} = w.id
    WHERE o.${c.status} = 'pending' AND ${mayClaim("o")}
    FOR UPDATE OF o SKIP LOCKED
  ), missed AS MATERIALIZED (
    SELECT w.key, min(w.pos${type === "uuid" ? "::text" : ""}) AS pos
    FROM wanted w WHERE $7 AND w.key IS NOT NULL AND NOT EXISTS (SELECT 1 FROM locked l WHERE l.id = w.id) GROUP BY w.key
  ), kept AS (
    SELECT l.id, l.pos, l.bytes FROM locked l
    WHERE NOT EXISTS (SELECT 1 FROM missed m WHERE m.key = l.key AND m.pos < l.pos${type === "uuid" ? "::text" : ""})
  ), claimed AS (${claimKept(outbox, { leaseMs: "$4", owner: "$5", token: "$6" })}
  )
  SELECT json_build_object(
    'looked', (SELECT count(*) FROM ahead),
    'lookedTo', (SELECT a.${lookedTo}::text FROM ahead a ORDER BY a.${lookedTo} DESC LIMIT 1),
    'rows', coalesce((SELECT json_agg(body ORDER BY pos) FROM claimed), '[]'))::text AS row`;
  const windowTexts = (follows: string) => ({
    all: textOver(scanWindow(`o.${pos} ${follows} $1::${type}`, `o.${pos}`)),
    some: textOver(ofTopics(follows)),
  });
  const [ofFirstWindow, ofLaterWindow] = [windowTexts(">="), windowTexts(">")];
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
      text: (after === lowest ? ofFirstWindow : ofLaterWindow)[
        request.topics === undefined ? "all" : "some"
      ],
      values: valuesOf(request, token, [after, lookAhead, limit]),
    }),
    heads: (request, token, { afterKey, keysMax, limit }) => ({
      operation: "claim messages",
      text: afterKey === undefined ? ofFirstKeys : ofLaterKeys,
      values: [
        ...valuesOf(request, token, [lowest, keysMax, limit]),
        ...(afterKey === undefined ? [] : [afterKey]),
      ],
    }),
  };
}
