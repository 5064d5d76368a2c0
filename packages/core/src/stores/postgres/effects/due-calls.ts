import { groupBy } from "../../../kernel/group-by.ts";
import { RANK } from "../../../kernel/priority.ts";
import { inServingOrder } from "../../../kernel/priority-order.ts";
import { LARGE_QUEUE } from "../../../ports/call-limits.ts";
import { countByRank, type DueCalls } from "../../../ports/due-calls.ts";
import type { WaitingPriorities } from "../../../ports/priority-admission.ts";
import type { DueFloor } from "../growth/due-floor.ts";
import { NOW } from "../now.ts";
import type { Sql } from "../sql.ts";
import { callsOfRankSql, IS_UNLIMITED, KIND, waitingPrioritiesSql } from "./call-indexes.ts";
import type { CallRanks } from "./call-ranks.ts";

/** The value of `KIND` for these calls. */
export function kindKeyOf({ isLarge, retryOf }: DueCalls): string {
  return `${isLarge ? LARGE_QUEUE : ""}${retryOf === undefined ? "" : `/${retryOf}`}`;
}

/** The due time from which the kind `k.kind` is read: the `DueFloor`, which does not cover large calls. */
export const floorOfKindSql = (floor: string): string =>
  `CASE WHEN starts_with(k.kind, '${LARGE_QUEUE}') THEN '-infinity' ELSE ${floor}::timestamptz END`;

/** The head of the machine `k.machine_id` and the kind `k.kind` in {@link DueCallList.heads}, or null. */
export const headOfKindSql = (heads: string): string =>
  `(${heads}::jsonb ->> (k.machine_id || ' ' || k.kind))::timestamptz`;

/**
 * Selects the claimable calls of the machine `k.machine_id` and the kind `k.kind`, earliest first. $3 is the project and $4
 * its shards.
 *
 * @param range - a condition on `due_at`
 */
export const callsOfKindSql = (range: string, columns = "id, queue, due_at"): string => `
  SELECT ${columns} FROM sagascope.effect
  WHERE ${IS_UNLIMITED} AND project = $3 AND machine_id = k.machine_id AND ${KIND} = k.kind AND ${range}
    AND due_at <= ${NOW} AND (leased_until IS NULL OR leased_until <= clock_timestamp()) AND shard = ANY ($4::smallint[])
  ORDER BY due_at`;

/** Scans backwards, because the entries of a kind's finished calls precede its backlog until the next vacuum. */
const nextKind = (condition: string): string => `
  SELECT machine_id, ${KIND} AS kind, queue, src FROM sagascope.effect
  WHERE ${IS_UNLIMITED} AND project = $3 AND ${condition} ORDER BY machine_id DESC, ${KIND} DESC LIMIT 1`;

const anyDue = (condition: string): string => `(
  SELECT true FROM sagascope.effect WHERE project = $3 AND status = 'pending' AND ${condition} AND due_at <= ${NOW}
    AND (leased_until IS NULL OR leased_until <= clock_timestamp()) ORDER BY due_at LIMIT 1)`;

const HEAD = headOfKindSql("$5");

/**
 * A skip scan, so that no kind's backlog is read beyond $1 calls. It cannot start at the floor $2, and therefore runs only
 * if a call is due or just was ($6). The calls before a kind's head are read only if there are too few from there on.
 */
const LIST_DUE = `
  WITH RECURSIVE kinds AS (
    (${nextKind(`($6::boolean OR ${anyDue("queue = '' AND due_at >= $2::timestamptz")} OR ${anyDue(`queue = '${LARGE_QUEUE}'`)})`)})
    UNION ALL
    SELECT next.* FROM kinds k CROSS JOIN LATERAL (${nextKind(`(machine_id, ${KIND}) < (k.machine_id, k.kind)`)}) next
  )
  SELECT k.machine_id AS "machineId", CASE WHEN k.kind <> k.queue THEN k.src END AS "retryOf", k.queue <> '' AS "isLarge", own.count,
         k.machine_id || ' ' || k.kind AS name, own.since::text AS head, ${waitingPrioritiesSql("$3")}
  FROM kinds k CROSS JOIN LATERAL (
    SELECT count(*)::int, min(due_at) AS since FROM (
      (${callsOfKindSql(`due_at >= ${HEAD}`)} LIMIT $1)
      UNION ALL
      (${callsOfKindSql(`due_at >= ${floorOfKindSql("$2")} AND due_at < coalesce(${HEAD}, 'infinity')`)} LIMIT $1)
      LIMIT $1) due) own
  WHERE own.count > 0 ORDER BY own.since, k.machine_id, k.kind`;

const IS_FROM_HEAD = "due_at >= k.head AND shard = ANY ($4::smallint[])";

/** For each kind, up to $1 oldest, $1 high-priority and $1 normal calls. These include the next $1 to be served; see `CallRanks`. */
const LIST_CANDIDATES = `
  SELECT k.name, c.id::text, coalesce(c.priority, ${RANK.normal})::int AS rank
  FROM unnest($2::text[], $5::text[], $6::text[], $7::timestamptz[]) AS k (name, machine_id, kind, head) CROSS JOIN LATERAL (
    (${callsOfKindSql("due_at >= k.head", "id, due_at, priority")} LIMIT $1)
    UNION (${callsOfRankSql(RANK.high, "k.name", IS_FROM_HEAD)} LIMIT $1)
    UNION (${callsOfRankSql(RANK.normal, "k.name", IS_FROM_HEAD)} LIMIT $1)) c
  ORDER BY c.due_at, c.id`;

interface Candidate extends Record<"name" | "id", string> {
  readonly rank: number;
}

/** How long a backlog can overtake a call that becomes claimable before its head, such as one whose lease has expired. */
const RESCAN_MS = 1_000;

interface Row
  extends Omit<DueCalls, "retryOf">,
    Record<"name" | "head", string>,
    WaitingPriorities {
  readonly retryOf: string | null;
}

/**
 * Lists a worker's due calls, and caches the head of each kind: the due time of its first claimable call. All calls in
 * flight precede the head, so a scan that started earlier would read them again for every free slot.
 */
export interface DueCallList {
  /** `EffectStore.listDueCalls`, from the `DueFloor` on. */
  list(shards: readonly number[], countMax: number): Promise<readonly DueCalls[]>;
  /** The heads that the last list found, as JSON. */
  heads(): string;
  /** The ids of these calls, in the order in which they are served. Undefined unless the last list found that the project has priorities. */
  choose(only: readonly DueCalls[]): readonly string[] | undefined;
}

export function createDueCallList(
  sql: Sql,
  project: string,
  floor: DueFloor,
  ranks: CallRanks,
): DueCallList {
  let heads: Readonly<Record<string, string>> = {};
  let rescanAtMs = 0;
  let candidates: ReadonlyMap<string, readonly Candidate[]> | undefined;

  const candidatesOf = (calls: DueCalls): readonly Candidate[] =>
    candidates?.get(`${calls.machineId} ${kindKeyOf(calls)}`) ?? [];

  return {
    heads: () => JSON.stringify(heads),
    choose: (only) =>
      candidates &&
      only.flatMap((one) =>
        inServingOrder(candidatesOf(one), one.oldestCount ?? 0, ({ rank }) => rank)
          .slice(0, one.count)
          .map(({ id }) => id),
      ),
    async list(shards, countMax) {
      const wasDue = Object.keys(heads).length > 0;
      if (!wasDue || performance.now() >= rescanAtMs) {
        heads = {};
        rescanAtMs = performance.now() + RESCAN_MS;
      }
      const values = [countMax, floor.current(), project, shards, JSON.stringify(heads), wasDue];
      const rows = await sql.query<Row>("list due service calls", LIST_DUE, values);
      heads = Object.fromEntries(rows.map(({ name, head }) => [name, head]));
      const due = rows.map(({ machineId, retryOf, isLarge, count }) => ({
        ...{ machineId, isLarge, count },
        retryOf: retryOf ?? undefined,
      }));
      candidates = undefined;
      if (rows[0]?.hasLow) ranks.noteLowCall();
      else if (!rows[0]?.hasHigh) return due;
      const found = await sql.query<Candidate>("list service calls by priority", LIST_CANDIDATES, [
        ...[countMax, rows.map(({ name }) => name), project, shards],
        ...[
          due.map(({ machineId }) => machineId),
          due.map(kindKeyOf),
          rows.map(({ head }) => head),
        ],
      ]);
      candidates = groupBy(found, ({ name }) => name);
      return due
        .map((one) => ({
          ...one,
          ...countByRank(
            candidatesOf(one).map(({ rank }) => rank),
            countMax,
          ),
        }))
        .filter(({ count }) => count > 0);
    },
  };
}
