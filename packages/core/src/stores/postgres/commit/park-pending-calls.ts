import { WITHDRAWN_QUEUE } from "../../../ports/call-limits.ts";
import { HINT_GAP_MS, type PendingSettlement } from "../../../ports/pending-calls.ts";
import { checked } from "../checked.ts";
import type { Statement } from "../statement.ts";
import { LOCK_GROUP } from "./settle-children.ts";

const MS = "::double precision * interval '1 ms'";

/** The row's lock orders this and a hint: either the hint finds the call parked, or this sees `woken_at`. */
const PARK_CALL = checked(
  "service call",
  `
  UPDATE sagascope.effect
  SET accepted_at = coalesce(accepted_at, clock_timestamp()), pending_until = coalesce(accepted_at, clock_timestamp()) + $4${MS},
      notes = CASE WHEN accepted_at IS NULL THEN coalesce(notes, '[]') || $6::jsonb ELSE notes END,
      progress = coalesce($5::json, progress), token = token + 1, attempts = greatest(0, attempts - 1), deaths = 0,
      leased_by = NULL, leased_until = NULL, alone = false, last_lookup = $9::jsonb,
      due_at = CASE WHEN NOT $7::boolean AND (queue = '${WITHDRAWN_QUEUE}'
                      OR EXISTS (SELECT FROM sagascope.effect g WHERE g.id = $8::bigint AND g.items ? 'isStopped'))
                    THEN clock_timestamp()
                    WHEN woken_at >= started_at THEN greatest(clock_timestamp(), started_at + ${HINT_GAP_MS}${MS})
                    ELSE clock_timestamp() + $3${MS} END
  WHERE id = $1 AND token = $2 AND finished_at IS NULL`,
  10,
);

/** The statements that park pending calls until their next lookup. They fail if a call's lease was lost. */
export function parkPendingCalls(parked: readonly PendingSettlement[]): readonly Statement[] {
  return parked.flatMap(({ effectId, token, delayMs, limitMs, groupId = null, ...call }) => {
    const data = call.data === undefined ? null : JSON.stringify(call.data);
    const note = JSON.stringify(call.acceptance);
    const lookup = call.lastLookup ? JSON.stringify(call.lastLookup) : null;
    const values = [
      effectId,
      token,
      delayMs,
      limitMs,
      data,
      note,
      call.isStopping,
      groupId,
      lookup,
      1,
    ];
    const park = { operation: "park a pending call", text: PARK_CALL, values };
    return groupId === null ? [park] : [{ ...park, text: LOCK_GROUP, values: [groupId] }, park];
  });
}
