import { WITHDRAWN_QUEUE } from "../../../ports/call-limits.ts";
import type { ChildSettlement } from "../../../ports/child-calls.ts";
import { PAUSED_DUE_AT } from "../../paused-due-at.ts";
import { checked } from "../checked.ts";
import type { Statement } from "../statement.ts";

/**
 * Locks an item's group before the item. Stopping a group skips its locked items, so without this an item could be
 * parked without noticing the stop.
 */
export const LOCK_GROUP = "SELECT FROM sagascope.effect WHERE id = $1 FOR SHARE";

/** The counters are reset, because no earlier run of the call did anything that this one does not repeat. */
const PARK_CALL = checked(
  "service call",
  `
  UPDATE sagascope.effect
  SET progress = $3::json, token = token + 1, attempts = 0, deaths = 0, leased_by = NULL, leased_until = NULL, alone = false,
      due_at = CASE WHEN NOT $4::boolean AND (queue = '${WITHDRAWN_QUEUE}'
                      OR EXISTS (SELECT FROM sagascope.effect g WHERE g.id = $5::bigint AND g.items ? 'isStopped'))
                    THEN clock_timestamp() ELSE '${PAUSED_DUE_AT}' END
  WHERE id = $1 AND token = $2 AND finished_at IS NULL`,
  6,
);

const WAKE_CALLS = `
  UPDATE sagascope.effect
  SET due_at = clock_timestamp(),
      progress = CASE WHEN id = ANY ($2::bigint[]) THEN (progress::jsonb || '{"isErased": true}')::json ELSE progress END
  WHERE id = ANY ($1::bigint[]) AND finished_at IS NULL AND due_at >= '${PAUSED_DUE_AT}' AND progress IS NOT NULL`;

/** The statements that park calls until their children end. They fail if a call's lease was lost. */
export function parkChildCalls(
  awaited: readonly Extract<ChildSettlement, { readonly kind: "child-awaited" }>[],
): readonly Statement[] {
  const operation = "wait for a child saga";
  return awaited.flatMap(({ effectId, token, progress, isCancelling, groupId = null }) => [
    ...(groupId === null ? [] : [{ operation, text: LOCK_GROUP, values: [groupId] }]),
    {
      operation,
      text: PARK_CALL,
      values: [effectId, token, JSON.stringify(progress), isCancelling, groupId, 1],
    },
  ]);
}

/** The statement that makes the parked calls of ended children due. */
export function wakeChildCalls(
  ended: readonly Extract<ChildSettlement, { readonly kind: "child-ended" }>[],
): readonly Statement[] {
  if (ended.length === 0) return [];
  return [
    {
      operation: "wake parent sagas",
      text: WAKE_CALLS,
      values: [
        ended.map(({ effectId }) => effectId),
        ended.flatMap(({ effectId, isGone }) => (isGone ? effectId : [])),
      ],
    },
  ];
}
