import { OperationRefusedError } from "@sagascope/core";
import { childOfCall, descendantsOf } from "@sagascope/core/internal";
import type pg from "pg";
import type { Actor } from "./actor.ts";

/** Only a resume, and the replay of a call, are passed on to a child, and only to one that has not settled. */
const FIND_HIDDEN = `
  WITH selected AS (
    SELECT coalesce(s.machine_id, l.consumer) AS machine_id, coalesce(l.subject, i.subject) AS subject
    FROM sagascope.letter_selection s JOIN sagascope.letter_selection_item i ON i.selection_no = s.no
    LEFT JOIN sagascope.dead_letter l ON l.id = i.letter_id
    WHERE s.id = $1 AND (s.purpose = 'resume' OR (s.purpose = 'replay' AND l.source = 'effect')))
  SELECT child.machine_id AS "machineId" FROM selected CROSS JOIN LATERAL (
    SELECT ${childOfCall("e")} ->> 'machineId' AS machine_id FROM sagascope.effect e
    WHERE e.machine_id = selected.machine_id AND e.subject = selected.subject AND e.status = 'pending'
    UNION ALL
    SELECT d.machine_id FROM (${descendantsOf("selected")}) d
    WHERE d.phase NOT IN ('completed', 'compensated', 'cancelled') OR EXISTS (
      SELECT FROM sagascope.dead_letter l
      WHERE l.subject = d.subject AND l.consumer = d.machine_id AND l.resolved_at IS NULL OFFSET 0)) child
  WHERE child.machine_id <> ALL ($2::text[]) LIMIT 1`;

/**
 * Refuse a limited role a job that could be passed on to a child saga outside that role. The commands of a job do not
 * carry the role's machines, so the worker cannot check them.
 *
 * @throws {OperationRefusedError}
 */
export async function requireVisibleChildren(
  pool: pg.Pool,
  { machines }: Actor,
  selectionId: string,
): Promise<void> {
  if (machines === undefined) return;
  const { rows } = await pool.query<{ machineId: string }>(FIND_HIDDEN, [selectionId, machines]);
  const hidden = rows[0]?.machineId;
  if (hidden === undefined) return;
  throw new OperationRefusedError(
    `this job could act on a child saga that your role cannot see: narrow the selection, or ask an operator whose role includes the machine '${hidden}'`,
  );
}
