import { isInfrastructureError } from "../../../../kernel/infrastructure-error.ts";
import type {
  GivenUp,
  OutboxStats,
  OutboxStorage,
  Receipt,
} from "../../../../outbox/outbox-storage.ts";
import type { TransactionalSql } from "../../sql.ts";
import { createClaims } from "./claim-messages.ts";
import { findLayoutWarnings, inspectTable } from "./inspect-layout.ts";
import { purgeStatement, statsStatement } from "./maintain-messages.ts";
import { idOrder } from "./message-order.ts";
import type { OutboxTable } from "./outbox-table.ts";
import { deadLetterStatement, settlementsOf } from "./settle-messages.ts";

/** Messages deleted per statement. Small, so that no lock is held for long. */
const PURGE_BATCH_SIZE = 5_000;

/**
 * Outbox storage on an existing PostgreSQL table: see `outboxTableSql`.
 *
 * @param sql - `fromPgPool(pool)` or `fromPrismaClient(prisma)`; the caller keeps ownership of the pool
 */
export function postgresOutbox(sql: TransactionalSql, table: OutboxTable): OutboxStorage {
  const settlements = settlementsOf(table);
  const deadLetter = deadLetterStatement(table);
  /** What depends on the table's order, which is looked up once. */
  let ordered: { readonly claim: OutboxStorage["claim"]; readonly stats: string } | undefined;
  const inOrder = async () => {
    if (ordered !== undefined) return ordered;
    const found = await inspectTable(sql, table);
    const order = found?.order ?? idOrder(table); // without a table, the statement fails with the server's error
    const claimInOrder = createClaims(sql, table, order);
    const claim: OutboxStorage["claim"] = (request) =>
      request.order === "strict" && found?.strictOrderError
        ? Promise.reject(found.strictOrderError)
        : claimInOrder(request);
    const made = { claim, stats: statsStatement(table, order) };
    if (found !== undefined) ordered ??= made;
    return ordered ?? made;
  };
  const purge = purgeStatement(table);
  const settle = async (
    operation: string,
    text: string,
    receipts: readonly Receipt[],
    ...values: readonly unknown[]
  ): Promise<number> => {
    if (receipts.length === 0) return 0;
    const rows = await sql.query(operation, text, [...columnsOf(receipts), ...values]);
    return rows.length;
  };
  const deadLetterTogether = (letters: readonly GivenUp[]): Promise<number> =>
    settle(
      "dead-letter messages",
      deadLetter,
      letters.map(({ receipt }) => receipt),
      letters.map(({ reason }) => reason),
      letters.map(({ error }) => storable(error)),
      letters.map(({ counts }) => counts),
      letters.map(({ isResolved }) => isResolved),
    );

  return {
    claim: async (request) => (await inOrder()).claim(request),
    findWarnings: () => findLayoutWarnings(sql, table),
    async renew(receipts, leaseMs) {
      if (receipts.length === 0) return [];
      const values = [...columnsOf(receipts), leaseMs];
      const rows = await sql.query<{ readonly id: string }>(
        "renew leases",
        settlements.renew,
        values,
      );
      const held = new Set(rows.map(({ id }) => id));
      return receipts.filter(({ id }) => held.has(id));
    },
    complete: (receipts) => settle("complete messages", settlements.complete, receipts),
    handBack: (receipts, delayMs) =>
      settle("release messages", settlements.handBack, receipts, delayMs),
    retry: (failures) =>
      settle(
        "postpone messages",
        settlements.retry,
        failures.map(({ receipt }) => receipt),
        failures.map(({ delayMs }) => delayMs),
        failures.map(({ error }) => storable(error)),
        failures.map(({ counts }) => counts),
      ),
    deadLetter: (letters) =>
      deadLetterTogether(letters).catch(async (error: unknown) => {
        if (letters.length === 1 || isInfrastructureError(error)) throw error;
        // A row that the dead-letter table rejects must not hold back the others.
        let done = 0;
        for (const letter of letters) done += await deadLetterTogether([letter]).catch(() => 0);
        if (done < letters.length) throw error;
        return done;
      }),
    async stats(topics): Promise<OutboxStats> {
      const { stats } = await inOrder();
      const [row] = await sql.query<StatsRow>("read outbox stats", stats, [topics ?? null]);
      return {
        pending: row?.pending ?? 0,
        oldestPendingAgeMs: row?.age_ms ?? undefined,
        dead: row?.dead ?? 0,
      };
    },
    async purge(olderThanMs) {
      let gone = 0;
      for (let after = table.lowestId; ; ) {
        const values = [olderThanMs, PURGE_BATCH_SIZE, after];
        const [batch] = await sql.query<PurgedRow>("purge messages", purge, values);
        gone += batch?.gone ?? 0;
        if (batch === undefined || batch.last === null) return gone;
        after = batch.last;
      }
    },
  };
}

interface PurgedRow {
  readonly gone: number;
  /** The last deleted id; null if none was deleted. */
  readonly last: string | null;
}

interface StatsRow {
  readonly pending: number;
  readonly age_ms: number | null;
  readonly dead: number;
}

/** Parameters $1 to $3 of a settlement statement. */
function columnsOf(receipts: readonly Receipt[]): readonly unknown[] {
  const ids = receipts.map(({ id }) => id);
  return [ids, ids, receipts.map(({ token }) => token)];
}

/** Replace NUL characters, which PostgreSQL text cannot contain. */
function storable(text: string): string {
  return text.replaceAll("\0", "�");
}
