import { checkedReason } from "../../../operations/jobs/job-request.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { SqlPool } from "../sql.ts";

/** An operator's request to cancel a scheduled event. */
export interface ScheduledCancellation {
  readonly topic: string;
  readonly key: string;
  readonly actor: string;
  /** The reason for the cancellation, which is recorded in the audit log. */
  readonly reason: string | undefined;
}

/** A cancelled event: everything needed to schedule it again, except its data. */
export interface CancelledEvent {
  readonly envelopeId: string;
  readonly type: string;
  readonly subject: string;
  /** When it would have been published. */
  readonly dueAt: Date;
}

const CANCEL = `
  DELETE FROM sagascope.scheduled_event WHERE topic = $1 AND key = $2
  RETURNING id AS "envelopeId", type, subject, due_at AS "dueAt"`;

/**
 * Cancel one scheduled event for an operator. Audited in the same transaction. An application cancels its own events with
 * `cancelScheduled`, in its own transaction and without an audit entry.
 *
 * @returns undefined if no event is pending under the key, in which case nothing is audited
 * @throws {ReplayRefusedError} if no reason is given
 */
export async function cancelScheduledByHand(
  pool: SqlPool,
  { topic, key, actor, reason }: ScheduledCancellation,
): Promise<CancelledEvent | undefined> {
  const kept = checkedReason("scheduled cancel", reason);
  return pool.transaction("cancel a scheduled event", async (sql) => {
    const [cancelled] = await sql.query<CancelledEvent>(
      "cancel a scheduled event manually",
      CANCEL,
      [topic, key],
    );
    if (cancelled === undefined) return undefined;
    const { envelopeId, type, subject, dueAt } = cancelled;
    const detail = { topic, key, envelopeId, type, subject, dueAt: dueAt.toISOString() };
    const target = `scheduled:${topic}/${key}`;
    const entry = { actor, action: "scheduled cancel", target, ...kept, outcome: "cancelled" };
    await appendAudit(sql, [{ ...entry, detail }]);
    return cancelled;
  });
}
