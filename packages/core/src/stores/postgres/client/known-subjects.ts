import type { ClientStore } from "../../../client/client-store.ts";
import { isKnownSubject } from "../outbox/known-subject.ts";
import type { Sql } from "../sql.ts";
import { joinTransaction } from "../transactions/transaction.ts";

const IS_KNOWN = isKnownSubject("$1::text", "$2::text");
const FIND = `SELECT ${IS_KNOWN} AS known`;

/**
 * Checks inside the caller's transaction whether a subject is known. Returns null in a serializable transaction, where
 * this read would make the starts of unrelated subjects conflict.
 */
const FIND_IN_TRANSACTION = `
  SELECT CASE WHEN current_setting('transaction_isolation') <> 'serializable' THEN ${IS_KNOWN} END AS known`;

/** {@link ClientStore.isKnown}, for starts in a transaction. */
export function knownSubjects(sql: Sql): ClientStore["isKnown"] {
  return async ({ machineId, subject }, transaction) => {
    const find = async (on: Sql, text: string): Promise<string | null | undefined> => {
      type Row = { readonly known: string | null };
      const [row] = await on.query<Row>("find known subject", text, [machineId, subject]);
      return row?.known;
    };
    const known =
      transaction === undefined
        ? null
        : await find(joinTransaction(transaction), FIND_IN_TRANSACTION);
    return (known ?? (await find(sql, FIND))) === "true";
  };
}
