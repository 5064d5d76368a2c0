import { causeSeqOf } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { encodeSkeleton, type SkeletonPage } from "../../../lib/conversation-skeleton.ts";
import { readEventRefs } from "../envelopes/event-refs.ts";
import { nameObserved } from "../observers/name-observed.ts";
import { withParent } from "../observers/with-parent.ts";
import {
  type ConversationKey,
  type ConversationScope,
  isInScope,
  readScope,
  scopeValues,
  shownTimesOf,
} from "./conversation-scope.ts";
import { IS_REPLY, linkReplies } from "./link-replies.ts";

/** Envelopes per page. A larger page would block the event loop for over 100 ms. */
const PAGE = 10_000;

interface Row {
  readonly seq: string;
  readonly id: string;
  readonly type: string;
  readonly source: string;
  readonly topic: string;
  readonly machineId: string | null;
  readonly machineVersion: string | null;
  readonly causationId: string | null;
  readonly atMs: number;
  readonly isReply: boolean;
}

const COLUMNS = `seq::text, id, type, source, topic, machine_id AS "machineId", machine_version AS "machineVersion",
  floor(extract(epoch FROM recorded_at) * 1000)::float8 AS "atMs", ${IS_REPLY} AS "isReply"`;

/** $1 and $2 the scope, $3 position to continue after, $4 row limit. */
const READ_PAGE = `
  SELECT ${COLUMNS}, causation_id AS "causationId"
  FROM sagascope.event WHERE ${isInScope("event")} AND event.seq > $3::bigint ORDER BY event.seq LIMIT $4`;

/**
 * The metadata of a conversation's envelopes, in recorded order, 10,000 per page. An envelope that commits late can
 * appear before a position that was already read, so a client that reads incrementally must compare envelope counts to
 * detect a gap.
 */
export async function getSkeleton(
  { pool, prisma }: { readonly pool: pg.Pool; readonly prisma: PrismaClient },
  input: ConversationKey & { readonly after: string },
): Promise<SkeletonPage> {
  const scope = await readScope(prisma, input);
  const { rows } = await pool.query<Row>(READ_PAGE, [...scopeValues(scope), input.after, PAGE + 1]);
  const page = await withOwnCauses({ pool, prisma }, rows.slice(0, PAGE));
  const outside = await readOutsideCauses(pool, scope, page);
  const linked = await linkReplies(pool, scope, [...outside, ...page]);
  const nameOf = await nameObserved(
    prisma,
    linked.map(({ topic }) => topic),
  );
  const times = shownTimesOf(scope);
  const named = linked.map(withParent).map(({ isReply: _isReply, ...row }) => ({
    ...row,
    atMs: times.get(row.seq) ?? row.atMs,
    service: nameOf(row),
  }));
  return {
    ...encodeSkeleton(named.slice(outside.length), rows.length > PAGE),
    ...(outside.length > 0 && { outsideCauses: named.slice(0, outside.length) }),
  };
}

const CAUSE_SEQ = causeSeqOf(
  "e.causation_id",
  "e.machine_id",
  "e.subject",
  "e.revision",
  "e.recorded_at",
);
const OUTSIDE_CAUSES_MAX = 500;

/** $1 and $2 the scope, $3 the positions of the effects. A cause's own cause is kept only if it is in the conversation. */
const READ_OUTSIDE_CAUSES = `
  SELECT ${COLUMNS},
    (SELECT own.id FROM sagascope.event own WHERE own.id = event.causation_id AND ${isInScope("own")} LIMIT 1) AS "causationId"
  FROM sagascope.event
  WHERE NOT ${isInScope("event")} AND event.seq = ANY(ARRAY(SELECT ${CAUSE_SEQ} FROM sagascope.event e WHERE e.seq = ANY($3::bigint[])))
  ORDER BY event.seq`;

/** The events outside the scope that made an instance publish one of `rows`. */
async function readOutsideCauses(
  pool: pg.Pool,
  scope: ConversationScope,
  rows: readonly Row[],
): Promise<readonly Row[]> {
  const ids = new Set(rows.map(({ id }) => id));
  const effects = rows.filter(
    ({ machineId, causationId }) =>
      machineId !== null && causationId !== null && !ids.has(causationId),
  );
  const onePerCause = new Map(effects.map(({ causationId, seq }) => [causationId, seq]));
  if (onePerCause.size === 0) return [];
  const seqs = [...onePerCause.values()].slice(0, OUTSIDE_CAUSES_MAX);
  return (await pool.query<Row>(READ_OUTSIDE_CAUSES, [...scopeValues(scope), seqs])).rows;
}

const FIND_CAUSES = `
  SELECT e.seq::text AS effect, e.causation_id AS id, ${CAUSE_SEQ}::text AS seq
  FROM sagascope.event e WHERE e.seq = ANY($1::bigint[])`;

/**
 * Disambiguate causation ids. If several events have the causation id as their id, refer to the event that the
 * publishing instance consumed.
 */
async function withOwnCauses(
  { pool, prisma }: { readonly pool: pg.Pool; readonly prisma: PrismaClient },
  rows: readonly Row[],
): Promise<readonly Row[]> {
  const counts = new Map<string | null, number>();
  for (const { id } of rows) counts.set(id, (counts.get(id) ?? 0) + 1);
  const seqs = rows
    .filter(({ causationId }) => (counts.get(causationId) ?? 0) > 1)
    .map(({ seq }) => seq);
  if (seqs.length === 0) return rows;
  const found = await pool.query<{ effect: string; id: string; seq: string | null }>(FIND_CAUSES, [
    seqs,
  ]);
  const causes = found.rows.flatMap(({ seq, ...cause }) =>
    seq === null ? [] : [{ ...cause, seq }],
  );
  const refOf = await readEventRefs(prisma, causes);
  const refs = new Map(causes.map((cause) => [cause.effect, refOf(cause)]));
  return rows.map((row) => ({ ...row, causationId: refs.get(row.seq) ?? row.causationId }));
}
