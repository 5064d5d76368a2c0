import type { AcceptedCall, ClientStore } from "../../../client/client-store.ts";
import { readJson } from "../../../kernel/read-json.ts";
import { WITHDRAWN_QUEUE } from "../../../ports/call-limits.ts";
import { HINT_GAP_MS } from "../../../ports/pending-calls.ts";
import { IS_PENDING } from "../effects/effect-row.ts";
import { descendantsOf } from "../instances/family-sql.ts";
import type { Sql } from "../sql.ts";
import { HINTS_CHANNEL } from "../workers/channels.ts";

/** The calls `e` of an instance and its descendants. `OFFSET 0` keeps the planner from scanning all open calls. */
const CALLS_OF_FAMILY = `
  (SELECT $1::text AS machine_id, $2::text AS subject) root CROSS JOIN LATERAL (
    SELECT root.machine_id, root.subject UNION ALL SELECT machine_id, subject FROM (${descendantsOf("root")}) d) member
  CROSS JOIN LATERAL (
    SELECT * FROM sagascope.effect WHERE machine_id = member.machine_id AND subject = member.subject OFFSET 0) e`;

const FIND_ACCEPTED = `
  SELECT e.idempotency_key AS key, e.progress::text AS data, (e.leased_by IS NOT NULL OR e.woken_at >= e.started_at) IS TRUE AS "isAsking",
         (e.queue = '${WITHDRAWN_QUEUE}') IS TRUE AS "isWithdrawn", json_build_object('machineId', e.machine_id, 'subject', e.subject) AS owner
  FROM ${CALLS_OF_FAMILY} WHERE ${IS_PENDING}`;

/** A call that has not been claimed since its last hint needs no further one. */
const LIST_UNHINTED = `
  SELECT e.id::text, e.idempotency_key AS key FROM ${CALLS_OF_FAMILY}
  WHERE e.status = 'pending' AND e.started_at > coalesce(e.woken_at, '-infinity')`;

/** One row at a time, because commits lock several calls in an order of their own. */
const HINT = `
  WITH hinted AS (
    UPDATE sagascope.effect
    SET woken_at = greatest(clock_timestamp(), started_at),
        due_at = CASE WHEN accepted_at IS NULL OR leased_by IS NOT NULL THEN due_at
                      ELSE least(due_at, greatest(clock_timestamp(), started_at + ${HINT_GAP_MS} * interval '1 ms')) END
    WHERE id = $1 AND finished_at IS NULL
    RETURNING project, accepted_at)
  SELECT pg_notify('${HINTS_CHANNEL}', project) FROM hinted WHERE accepted_at IS NOT NULL`;

/** The part of {@link ClientStore} for pending calls. */
export function postgresPendingCalls(sql: Sql): Pick<ClientStore, "findAccepted" | "hint"> {
  return {
    async findAccepted({ machineId, subject }) {
      type Row = Omit<AcceptedCall, "data"> & { readonly data: string | null };
      const rows = await sql.query<Row>("find pending calls", FIND_ACCEPTED, [machineId, subject]);
      return rows.map((row) => ({
        ...row,
        data: row.data === null ? undefined : readJson(row.data),
      }));
    },

    async hint({ machineId, subject }, isMeant) {
      type Row = { readonly id: string; readonly key: string };
      const rows = await sql.query<Row>("list calls for a hint", LIST_UNHINTED, [
        machineId,
        subject,
      ]);
      for (const { id, key } of rows)
        if (isMeant(key)) await sql.query("give a call a hint", HINT, [id]);
    },
  };
}
