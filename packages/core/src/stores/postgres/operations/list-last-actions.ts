import { splitAuditEntry } from "../../../operations/audit/erasable-audit.ts";
import { instanceTarget } from "../../../operations/commands/command-request.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import type { PastAction } from "../../../ports/records.ts";
import { hadStartedSql } from "../instances/life-sql.ts";
import type { Sql } from "../sql.ts";

/** The chain does not name an instance's subject, so only this many of the latest entries of its machine are searched. */
const SEARCHED_MAX = 20_000;
const ACTIONS_MAX = 20;

/** The entry of a request has the outcome `requested` too, and for a dead letter differs from its result by `force`. */
const LIST_ACTIONS = `
  SELECT a.detail ->> 'commandId' AS "commandId", a.actor, a.action, a.detail -> 'isFollowUp' IS NOT NULL AS "isFollowUp",
         to_char(a.at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') AS at
  FROM (
    SELECT latest.* FROM unnest($3::text[]) AS k (target) CROSS JOIN LATERAL (
      SELECT * FROM sagascope.audit WHERE target = k.target ORDER BY seq DESC LIMIT ${SEARCHED_MAX}) latest
    WHERE latest.outcome <> 'requested' AND (SELECT v.target FROM sagascope.audit_value v WHERE v.seq = latest.seq) = ANY ($4::text[])
    UNION ALL
    SELECT own.* FROM unnest($1::text[], $2::text[]) AS k (machine_id, subject) CROSS JOIN LATERAL (
      SELECT id FROM sagascope.dead_letter WHERE subject = k.subject AND consumer = k.machine_id OFFSET 0) l
    CROSS JOIN LATERAL (SELECT * FROM sagascope.audit WHERE target = 'dead letter ' || l.id OFFSET 0) own
    WHERE own.detail -> 'force' IS NULL) a
  WHERE a.outcome <> 'refused' AND a.detail -> 'commandId' IS NOT NULL AND (
    SELECT bool_or(${hadStartedSql("i", "a.at")}) FROM unnest($1::text[], $2::text[]) AS k (machine_id, subject) CROSS JOIN LATERAL (
      SELECT started_at FROM sagascope.instance WHERE machine_id = k.machine_id AND subject = k.subject LIMIT 1) i) IS NOT FALSE
  ORDER BY a.seq DESC LIMIT ${ACTIONS_MAX}`;

/** See `CommandStore.listLastActions`. */
export function listLastActions(
  sql: Sql,
  keys: readonly InstanceKey[],
): Promise<readonly PastAction[]> {
  const targets = keys.map(instanceTarget);
  const chained = targets.map(
    (target) =>
      splitAuditEntry({ actor: "", action: "", outcome: "", target, detail: {} }).chain.target,
  );
  return sql.query<PastAction>("list last actions", LIST_ACTIONS, [
    keys.map(({ machineId }) => machineId),
    keys.map(({ subject }) => subject),
    [...new Set(chained)],
    targets,
  ]);
}
