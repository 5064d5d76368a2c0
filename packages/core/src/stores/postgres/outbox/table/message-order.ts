/**
 * The order of a table's messages. Writers generate `uuid` and `text` ids, from their own clocks or at random, so such a
 * table is ordered by a sequence number that the database assigns, if it has one.
 */
import { LOWEST_ID, type OutboxTable } from "./outbox-table.ts";
import { hasGeneratedIds } from "./publish-messages.ts";

/** The column by which pending messages are claimed. */
export interface MessageOrder {
  readonly column: string;
  readonly type: OutboxTable["idType"];
  readonly lowest: string;
}

export function idOrder({ columns, idType, lowestId }: OutboxTable): MessageOrder {
  return { column: columns.id, type: idType, lowest: lowestId };
}

/** Undefined if the ids are serial numbers, which need no other order. */
export function sequenceOrder(outbox: OutboxTable): MessageOrder | undefined {
  const column = outbox.columns.sequence;
  if (column === undefined || !hasGeneratedIds(outbox)) return undefined;
  return { column, type: "bigint", lowest: LOWEST_ID.bigint };
}

/** The `ORDER BY` terms for dead letters, which do not keep their sequence numbers in a table of their own. */
export function letterOrder(outbox: OutboxTable, alias: string, direction = "ASC"): string {
  const { id, createdAt } = outbox.columns;
  const columns = hasGeneratedIds(outbox) ? [createdAt, id] : [id];
  return columns.map((column) => `${alias}.${column} ${direction}`).join(", ");
}
