import type { StartStore } from "../../../client/start-store.ts";
import { START_EVENT } from "../../../envelope/event-names.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { escapedJson } from "../escaped-json.ts";
import { firstStartSql, toFirstStart } from "../instances/first-start.ts";
import { isKnownSubject } from "../outbox/known-subject.ts";
import type { Sql } from "../sql.ts";
import { joinTransaction } from "../transactions/transaction.ts";

const IS_KNOWN = isKnownSubject("$1::text", "$2::text");

/** The machine's usual `MachineStart`. */
const USUAL_START = `(SELECT ${escapedJson("starts")} -> 0 FROM sagascope.machine WHERE machine_id = $1)`;
const START_EVENT_OF_MACHINE = `CASE WHEN ${USUAL_START} ->> 'takes' = 'input' THEN ${USUAL_START} ->> 'event' END`;

/** For `OFFSET 0`, see `isKnownSubject`. */
const PENDING_START = `
  SELECT 'true' AS is_start, (
    SELECT e.envelope::text FROM sagascope.event e
    WHERE e.seq = d.event_seq AND e.recorded_at = d.event_at AND e.type = '${START_EVENT}') AS envelope
  FROM (SELECT id, event_seq, event_at FROM sagascope.delivery
        WHERE hashtext(subject) = hashtext($2) AND subject = $2 AND sink = $1 AND kind = 'queue' OFFSET 0) d
  ORDER BY d.id LIMIT 1`;

/** One expression, so it cannot miss a start that a worker concurrently turns into an instance. */
const FIRST_START = `coalesce(
  CASE WHEN ${USUAL_START} -> 'ignoresSecond' IS NULL THEN coalesce(
    (SELECT row_to_json(own) FROM (${firstStartSql(START_EVENT_OF_MACHINE)}) own),
    (SELECT row_to_json(pending) FROM (${PENDING_START}) pending))::text END, 'null')`;

/** The event types whose routes start the machine of `k`. */
const START_TYPES = `
  SELECT one -> 'route' ->> 'type' FROM sagascope.machine m, json_array_elements(${escapedJson("m.starts")}) one
  WHERE m.machine_id = k.machine_id`;

/** Whether dead letter `l` keeps instance `k` from starting. It does not while another start is pending. */
export const IS_FAILED_START = `(l.event_type = '${START_EVENT}' OR (l.reason <> 'no_instance' AND l.event_type IN (${START_TYPES}))) AND NOT EXISTS (
  SELECT 1 FROM sagascope.delivery d WHERE hashtext(d.subject) = hashtext(k.subject) AND d.subject = k.subject AND d.sink = k.machine_id)`;

/** What a client reads about the earlier starts of a subject. */
export function knownSubjects(sql: Sql): Pick<StartStore, "findFirstStart"> & {
  isKnown(key: InstanceKey, transaction?: object): Promise<boolean>;
} {
  /**
   * Evaluate a text expression inside the caller's transaction, unless that is serializable: there the read would make the
   * starts of unrelated subjects conflict.
   */
  const reader = (operation: string, expression: string) => {
    const inTransaction = `CASE WHEN current_setting('transaction_isolation') <> 'serializable' THEN ${expression} END`;
    return async ({ machineId, subject }: InstanceKey, transaction: object | undefined) => {
      const read = async (on: Sql, text: string): Promise<string | null | undefined> => {
        type Row = { readonly known: string | null };
        const values = [machineId, subject];
        return (await on.query<Row>(operation, `SELECT ${text} AS known`, values))[0]?.known;
      };
      const known = transaction && (await read(joinTransaction(transaction), inTransaction));
      return known ?? read(sql, expression);
    };
  };
  const readIsKnown = reader("find known subject", IS_KNOWN);
  const readFirstStart = reader("find first start", FIRST_START);
  return {
    isKnown: async (key, transaction) => (await readIsKnown(key, transaction)) === "true",
    async findFirstStart(key, transaction) {
      const row = JSON.parse((await readFirstStart(key, transaction)) ?? "null");
      return row === null ? undefined : toFirstStart(row);
    },
  };
}
