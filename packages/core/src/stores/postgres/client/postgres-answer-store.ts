import type { AnswerStore } from "../../../client/answer-store.ts";
import { isSaga } from "../../../client/instance-outcome.ts";
import { subjectWorkKey } from "../../../dead-letters/envelope-work-key.ts";
import { isReferring } from "../../../ports/referring-form.ts";
import { answerScope, REFUSAL_RESOLUTION } from "../../../ports/stored-answer.ts";
import type { Sql } from "../sql.ts";
import { joinTransaction } from "../transactions/transaction.ts";

/** Whether a worker holds a shard of the machine's project. */
export const hasWorker = (machineId: string): string => `EXISTS (
  SELECT 1 FROM sagascope.machine m JOIN sagascope.lane_shard s ON s.project = m.project
  WHERE m.machine_id = ${machineId} AND s.owner IS NOT NULL AND s.leased_until > clock_timestamp())`;

/**
 * Answers and deliveries are read in one statement, because one commit writes an answer and deletes its delivery.
 * Separate reads could miss both.
 */
const READ_ANSWERS = `
  SELECT coalesce(
    (SELECT receipt::text FROM sagascope.inbox WHERE scope = k.scope AND key = k.answer_id),
    CASE WHEN NOT ${hasWorker("k.machine_id")} OR NOT EXISTS (
      SELECT FROM sagascope.delivery
      WHERE hashtext(subject) = hashtext(k.subject) AND subject = k.subject AND sink = k.machine_id OFFSET 0)
    THEN '{"status":"pending"}' END) AS answer
  FROM unnest($1::text[], $2::text[], $3::text[], $4::text[]) WITH ORDINALITY AS k (machine_id, subject, scope, answer_id, n)
  ORDER BY k.n`;

/** The event's type is compared because an application may give a cancellation and a payment the same id. */
const RESOLVE_REFUSAL = `
  UPDATE sagascope.dead_letter SET resolved_at = clock_timestamp(), resolution = '${REFUSAL_RESOLUTION}'
  WHERE work_key IN ($1, $2) AND consumer = $3 AND subject = $4 AND event_type = $5 AND reason = $6 AND resolved_at IS NULL`;

const FIND_COMPLETED = `
  SELECT snapshot::text FROM sagascope.instance WHERE machine_id = $1 AND subject = $2 AND phase = 'completed'`;

/** {@link AnswerStore} over PostgreSQL. */
export function postgresAnswerStore(sql: Sql): AnswerStore {
  return {
    async readAnswers(requests) {
      const rows = await sql.query<{ answer: string | null }>("read answers", READ_ANSWERS, [
        requests.map(({ key }) => key.machineId),
        requests.map(({ key }) => key.subject),
        requests.map(({ key }) => answerScope(key)),
        requests.map(({ answerId }) => answerId),
      ]);
      return rows.map(({ answer }) => (answer === null ? undefined : JSON.parse(answer)));
    },

    async resolveRefusal({ machineId, subject }, { workKey, eventType, reason }) {
      const workKeys = [workKey, subjectWorkKey(workKey, subject)];
      const values = [...workKeys, machineId, subject, eventType, reason];
      await sql.query("resolve a refusal's dead letter", RESOLVE_REFUSAL, values);
    },

    async isCompletedSaga({ machineId, subject }, transaction) {
      const on = transaction === undefined ? sql : joinTransaction(transaction);
      const [row] = await on.query<{ snapshot: string }>("find completed saga", FIND_COMPLETED, [
        machineId,
        subject,
      ]);
      const snapshot = row && JSON.parse(row.snapshot);
      // Only a saga's snapshot stores references to its results, so such references identify a saga.
      return row !== undefined && (isReferring(snapshot) || isSaga(snapshot));
    },
  };
}
