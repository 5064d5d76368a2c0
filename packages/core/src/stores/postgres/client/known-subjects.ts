import type { EarlierStart } from "../../../client/start-store.ts";
import { START_EVENT } from "../../../envelope/event-names.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { escapedJson } from "../escaped-json.ts";
import { firstStartSql, toFirstStart } from "../instances/first-start.ts";
import { SEES_COMMITS } from "../outbox/start-verdict.ts";
import type { Sql } from "../sql.ts";
import { joinTransaction } from "../transactions/transaction.ts";

/** The machine's usual `MachineStart`. */
const USUAL_START = `(SELECT ${escapedJson("starts")} -> 0 FROM sagascope.machine WHERE machine_id = $1)`;
const START_EVENT_OF_MACHINE = `CASE WHEN ${USUAL_START} ->> 'takes' = 'input' THEN ${USUAL_START} ->> 'event' END`;

/** Without `OFFSET 0`, the estimated cost of reading events would trigger JIT compilation on every call. */
const PENDING_START = `
  SELECT 'true' AS is_start, e.envelope
  FROM (SELECT id, event_seq, event_at FROM sagascope.delivery
        WHERE hashtext(subject) = hashtext($2) AND subject = $2 AND sink = $1 AND kind = 'queue' OFFSET 0) d
  CROSS JOIN LATERAL (
    SELECT envelope::text FROM sagascope.event
    WHERE seq = d.event_seq AND recorded_at = d.event_at AND type = '${START_EVENT}' OFFSET 0) e
  ORDER BY d.id LIMIT 1`;

/** One expression, so it cannot miss a start that a worker concurrently turns into an instance. */
const EARLIER_START = `json_build_object(
  'isIgnored', ${USUAL_START} -> 'ignoresSecond' IS NOT NULL,
  'first', coalesce(
    (SELECT row_to_json(own) FROM (${firstStartSql(START_EVENT_OF_MACHINE)}) own),
    (SELECT row_to_json(pending) FROM (${PENDING_START}) pending)))::text`;

/** The event types whose routes start the machine of `k`. */
const START_TYPES = `
  SELECT one -> 'route' ->> 'type' FROM sagascope.machine m, json_array_elements(${escapedJson("m.starts")}) one
  WHERE m.machine_id = k.machine_id`;

/** Whether dead letter `l` keeps instance `k` from starting. It does not while another start is pending. */
export const IS_FAILED_START = `(l.event_type = '${START_EVENT}' OR (l.reason <> 'no_instance' AND l.event_type IN (${START_TYPES}))) AND NOT EXISTS (
  SELECT 1 FROM sagascope.delivery d WHERE hashtext(d.subject) = hashtext(k.subject) AND d.subject = k.subject AND d.sink = k.machine_id)`;

/**
 * See `StartStore.findEarlierStart`. If the caller's transaction cannot see recent commits, the pool is queried first,
 * and the transaction only afterwards, to find a start that it stored itself. Such a transaction may see an outdated
 * start, and its read can make unrelated serializable transactions conflict.
 */
export async function findEarlierStart(
  pool: Sql,
  { machineId, subject }: InstanceKey,
  transaction: object | undefined,
): Promise<EarlierStart | undefined> {
  const read = async (on: Sql, expression: string): Promise<EarlierStart | undefined> => {
    type Row = { readonly earlier: string | null };
    const text = `SELECT ${expression} AS earlier`;
    const [row] = await on.query<Row>("find first start", text, [machineId, subject]);
    const { first, isIgnored } = JSON.parse(row?.earlier ?? "{}");
    return first ? { ...toFirstStart(first), ignoresSecondStart: isIgnored } : undefined;
  };
  if (transaction === undefined) return read(pool, EARLIER_START);
  const joined = joinTransaction(transaction);
  return (
    (await read(joined, `CASE WHEN ${SEES_COMMITS} THEN ${EARLIER_START} END`)) ??
    (await read(pool, EARLIER_START)) ??
    read(joined, EARLIER_START)
  );
}
