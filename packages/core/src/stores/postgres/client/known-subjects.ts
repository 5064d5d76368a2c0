import type { ClientStore } from "../../../client/client-store.ts";
import { START_EVENT } from "../../../envelope/event-names.ts";
import { StoreUnavailableError } from "../../../kernel/errors.ts";
import { groupCalls, upToWeight } from "../../../kernel/group-calls.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import type { Sql } from "../sql.ts";
import { joinTransaction } from "../transactions/transaction.ts";

/**
 * One statement, so it cannot miss a start that a worker turns into an instance meanwhile. Without `OFFSET 0`, the estimated cost of
 * reading events is high enough for the server to compile the statement at each call.
 */
function isKnown(machineId: string, subject: string): string {
  return `coalesce(
    (SELECT true FROM sagascope.instance WHERE machine_id = ${machineId} AND subject = ${subject} LIMIT 1),
    (SELECT true FROM (
       SELECT event_seq, event_at FROM sagascope.delivery
       WHERE hashtext(subject) = hashtext(${subject}) AND subject = ${subject} AND sink = ${machineId} AND kind = 'queue' OFFSET 0) d
     WHERE (SELECT e.type FROM sagascope.event e WHERE e.seq = d.event_seq AND e.recorded_at = d.event_at) = '${START_EVENT}'
     LIMIT 1),
    false)::text`;
}

const FIND_MANY = `
  SELECT ${isKnown("k.machine_id", "k.subject")} AS known
  FROM unnest($1::text[], $2::text[]) WITH ORDINALITY AS k (machine_id, subject, n) ORDER BY k.n`;

/** Null in a serializable transaction, where this read would make the starts of unrelated subjects conflict. */
const FIND_IN_TRANSACTION = `
  SELECT CASE WHEN current_setting('transaction_isolation') <> 'serializable' THEN ${isKnown("$1::text", "$2::text")} END AS known`;

const GROUP_SIZE_MAX = 256;

interface Row {
  readonly known: "true" | "false" | null;
}

/** {@link ClientStore.isKnown}. Concurrent lookups outside transactions share a statement. */
export function knownSubjects(sql: Sql): ClientStore["isKnown"] {
  const findGrouped = groupCalls<InstanceKey, Row>({
    run: (keys) =>
      sql.query<Row>("find known subjects", FIND_MANY, [
        keys.map(({ machineId }) => machineId),
        keys.map(({ subject }) => subject),
      ]),
    choose: upToWeight(() => 1, GROUP_SIZE_MAX),
    groupsMax: 2,
    isShared: (error) => error instanceof StoreUnavailableError,
  });
  return async (key, transaction) => {
    const [row] =
      transaction === undefined
        ? []
        : await joinTransaction(transaction).query<Row>("find known subject", FIND_IN_TRANSACTION, [
            key.machineId,
            key.subject,
          ]);
    return (row?.known ?? (await findGrouped(key)).known) === "true";
  };
}
