import { LOG_ACTION, RECEIVE_ACTION } from "../../../instances/actors/actor-call.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import type { NextAction } from "../../../ports/ordered-actions.ts";
import type { Sql } from "../sql.ts";

/** The condition of `isOrderedAction` for the call `a`, apart from its kind. */
const IS_ORDERED = `a.src <> '${RECEIVE_ACTION}' AND regexp_replace(a.ref, '#[0-9]+$', '') = a.src`;

/** Selects the earliest pending action of the instance in row `owner`. The `CASE` repeats the condition of `effect_action_idx`. */
export const nextActionSql = (owner: string): string => `
  SELECT a.id, a.token, a.due_at FROM sagascope.effect a
  WHERE a.machine_id = ${owner}.machine_id AND a.subject = ${owner}.subject
    AND CASE WHEN a.status = 'pending' THEN a.kind END = 'action' AND ${IS_ORDERED}
  ORDER BY a.revision, a.id LIMIT 1`;

/** Whether `listLaterActions` finds an action that is not a dead letter, for the call `e`. */
export const IS_OVERTAKEN_ACTION = `e.kind = 'action' AND regexp_replace(e.ref, '#[0-9]+$', '') = e.src
  AND e.src NOT IN ('${RECEIVE_ACTION}', '${LOG_ACTION}') AND EXISTS (
    SELECT FROM sagascope.effect a
    WHERE a.machine_id = e.machine_id AND a.subject = e.subject AND a.revision >= e.revision AND a.id > e.id
      AND a.kind = 'action' AND a.status <> 'dead' AND a.src <> '${LOG_ACTION}' AND ${IS_ORDERED})`;

const FIND_NEXT_ACTIONS = `
  SELECT k.machine_id AS "machineId", k.subject, n.id::text, n.token::text,
         greatest(0, ceil(extract(epoch FROM n.due_at - clock_timestamp()) * 1000))::float8 AS "dueInMs"
  FROM unnest($1::text[], $2::text[]) AS k (machine_id, subject) CROSS JOIN LATERAL (${nextActionSql("k")}) n`;

/** See `EffectStore.findNextActions`. */
export function findNextActions(
  sql: Sql,
  instances: readonly InstanceKey[],
): Promise<readonly NextAction[]> {
  return sql.query<NextAction>("find next actions", FIND_NEXT_ACTIONS, [
    instances.map(({ machineId }) => machineId),
    instances.map(({ subject }) => subject),
  ]);
}
