import { gather } from "../../../kernel/gather.ts";
import { WITHDRAWN_QUEUE } from "../../../ports/call-limits.ts";
import { type ItemSettlement, itemSettlementsOf } from "../../../ports/item-groups.ts";
import type { StepCommit } from "../../../ports/step-commit.ts";
import { PAUSED_DUE_AT } from "../../paused-due-at.ts";
import { checked } from "../checked.ts";
import type { Statement } from "../statement.ts";
import { reviveSql } from "./settle-effects.ts";

const PARK_GROUP = checked(
  "service call",
  `
  UPDATE sagascope.effect
  SET items = coalesce(items, '{}') || $3::jsonb, due_at = '${PAUSED_DUE_AT}', token = token + 1, attempts = 0, deaths = 0,
      leased_by = NULL, leased_until = NULL, alone = false
  WHERE id = $1 AND token = $2 AND finished_at IS NULL`,
  4,
);

const OF_REVISION = "machine_id = $1 AND subject = $2 AND revision = $3";

/**
 * Marks the `forEach` items that must wait, and links each to the next. `$5` is a JSON object rather than rows, because
 * with stale statistics a join would compare every pair.
 */
const HOLD_ITEMS = `
  UPDATE sagascope.effect
  SET status = CASE WHEN $5::jsonb ? ref THEN 'waiting' ELSE status END,
      queue = CASE WHEN (SELECT g.items ? 'isStopped' FROM sagascope.effect g WHERE g.id = $4) THEN '${WITHDRAWN_QUEUE}' ELSE queue END,
      items = jsonb_build_object('isItem', true, 'next', $5::jsonb -> ref)
  WHERE ${OF_REVISION} AND kind = 'invoke' AND id > $4`;

/**
 * Counts a finished item in its group. This also locks the group, so that the next statement sees other workers'
 * commits.
 */
const COUNT_ITEM = `
  UPDATE sagascope.effect
  SET items = items || jsonb_build_object(
    'open', (items -> 'open')::int - 1,
    'succeeded', (items -> 'succeeded')::int + ($2::text = 'succeeded')::int,
    'failed', (items -> 'failed')::int + ($2::text = 'failed')::int)
  WHERE id = $1`;

const ADMIT_ITEM = `
  WITH own AS MATERIALIZED (
    SELECT (items -> 'open')::int AS open, CASE WHEN NOT items ? 'isStopped' THEN items ->> 'next' END AS next
    FROM sagascope.effect WHERE id = $4 AND finished_at IS NULL
  ), admitted AS (
    UPDATE sagascope.effect SET status = 'pending', due_at = clock_timestamp()
    WHERE ${OF_REVISION} AND ref = (SELECT next FROM own)
    RETURNING items -> 'next' AS next
  ), dropped AS (
    DELETE FROM sagascope.effect
    WHERE (SELECT open = 0 AND next IS NULL FROM own) AND ${OF_REVISION} AND status = 'waiting'
  )
  UPDATE sagascope.effect e
  SET items = e.items || coalesce((SELECT jsonb_build_object('next', next, 'open', own.open + 1) FROM admitted), '{}'),
      due_at = CASE WHEN own.next IS NULL THEN clock_timestamp() ELSE e.due_at END
  FROM own WHERE e.id = $4 AND (own.next IS NOT NULL OR own.open = 0)`;

const OPEN_GROUP =
  "machine_id = $1 AND subject = $2 AND ref = $3 AND (finished_at IS NULL OR status = 'dead')";

/**
 * Locks a group in a separate statement, so that the snapshot of `STOP_GROUP` includes an item that another worker has
 * just admitted.
 */
const LOCK_GROUP = `SELECT FROM sagascope.effect WHERE ${OPEN_GROUP} FOR NO KEY UPDATE`;

/**
 * Stops a group and withdraws its open items. Locked items are skipped: an item's commit locks the item before its
 * group, so waiting for the item here could deadlock.
 */
const STOP_GROUP = `
  WITH stopped AS (
    UPDATE sagascope.effect SET items = coalesce(items, '{}') || '{"isStopped": true}'
    WHERE ${OPEN_GROUP} AND NOT coalesce(items, '{}') ? 'isStopped' AND coalesce((items -> 'failed')::int, 0) >= $4
    RETURNING revision
  )
  UPDATE sagascope.effect SET queue = '${WITHDRAWN_QUEUE}', due_at = least(due_at, clock_timestamp())
  WHERE id = ANY (ARRAY(
    SELECT id FROM sagascope.effect
    WHERE machine_id = $1 AND subject = $2 AND revision = (SELECT max(revision) FROM stopped) AND starts_with(ref, $3 || '[')
      AND finished_at IS NULL AND status <> 'waiting'
    FOR NO KEY UPDATE SKIP LOCKED))`;

/** Follows `LOCK_GROUP`, so that of a stop and an item's dead letter that cross, the later one sees the other. */
const REVIVE_ITEMS = `${reviveSql(`(SELECT revision FROM sagascope.effect WHERE ${OPEN_GROUP} AND items ? 'isStopped') g`)}
    AND e.machine_id = $1 AND e.subject = $2 AND e.revision = g.revision AND starts_with(e.ref, $3 || '[')`;

const SUPPLY_RESULT = `
  UPDATE sagascope.effect SET status = 'done', output = $2::json, items = coalesce(items, '{}') || $3::jsonb
  WHERE id = $1`;

/**
 * The statements that settle `forEach` items. They must run after the commits' new calls are written. All workers lock
 * groups in the same order, so their batches do not deadlock.
 */
export function settleItems(commits: readonly StepCommit[]): readonly Statement[] {
  const laneOf = ({ machineId, subject }: StepCommit) => `${machineId} ${subject}`;
  const ordered = commits
    .filter(({ settlements }) => itemSettlementsOf(settlements).length > 0)
    .sort((one, other) => (laneOf(one) < laneOf(other) ? -1 : 1));
  return gather(ordered, ({ settlements }) => itemSettlementsOf(settlements).flatMap(statementsOf));
}

function statementsOf(settlement: ItemSettlement): readonly Statement[] {
  switch (settlement.kind) {
    case "items-started": {
      const { machineId, subject, revision, groupId, token, progress, waiting } = settlement;
      const items = JSON.stringify({ ...progress, next: waiting[0] ?? null });
      const links = Object.fromEntries(waiting.map((ref, at) => [ref, waiting[at + 1] ?? null]));
      const held = [machineId, subject, revision, groupId, JSON.stringify(links)];
      return [
        { operation: "start items", text: PARK_GROUP, values: [groupId, token, items, 1] },
        { operation: "start items", text: HOLD_ITEMS, values: held },
      ];
    }
    case "item-ended": {
      const { machineId, subject, revision, groupId, outcome } = settlement;
      const group = [machineId, subject, revision, groupId];
      return [
        { operation: "end an item", text: COUNT_ITEM, values: [groupId, outcome] },
        { operation: "end an item", text: ADMIT_ITEM, values: group },
      ];
    }
    case "items-stopped": {
      const { machineId, subject, ref, failedMin = 0 } = settlement;
      const values = [machineId, subject, ref];
      return [
        { operation: "stop items", text: LOCK_GROUP, values },
        { operation: "stop items", text: STOP_GROUP, values: [...values, failedMin] },
      ];
    }
    case "items-revived": {
      const values = [settlement.machineId, settlement.subject, settlement.ref];
      return [
        { operation: "revive service calls", text: LOCK_GROUP, values },
        { operation: "revive service calls", text: REVIVE_ITEMS, values },
      ];
    }
    case "item-supplied": {
      const { effectId, output, answer } = settlement;
      const values = [
        effectId,
        JSON.stringify(output),
        JSON.stringify({ isSupplied: true, answer }),
      ];
      return [{ operation: "end an item", text: SUPPLY_RESULT, values }];
    }
  }
}
