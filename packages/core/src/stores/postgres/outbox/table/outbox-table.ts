import { InvalidConfigError } from "../../../../kernel/errors.ts";
import { quoteIdentifier, quoteTable } from "./identifiers.ts";

/** The column names of an outbox table. */
export interface OutboxColumns {
  /** Unique. A serial number also orders the messages; see {@link OutboxTableOptions.idType}. */
  readonly id: string;
  readonly topic: string;
  readonly key: string;
  readonly payload: string;
  readonly headers: string;
  /** `pending`, `delivered` or `dead`. */
  readonly status: string;
  /** The earliest time at which the message can be claimed: the end of a lease, backoff or delay. */
  readonly availableAt: string;
  readonly token: string;
  readonly owner: string;
  readonly attempts: string;
  readonly deliveries: string;
  readonly firstFailedAt: string;
  readonly lastError: string;
  readonly createdAt: string;
  readonly settledAt: string;
  /** A timer's name on its topic; needed only in tables that hold timers. */
  readonly timerId: string;
  /** An identity or serial column that orders the messages; used only in tables with `uuid` or `text` ids. */
  readonly sequence?: string;
}

const DEFAULT_COLUMNS: OutboxColumns = {
  id: "id",
  topic: "topic",
  key: "key",
  payload: "payload",
  headers: "headers",
  status: "status",
  availableAt: "available_at",
  token: "token",
  owner: "owner",
  attempts: "attempts",
  deliveries: "deliveries",
  firstFailedAt: "first_failed_at",
  lastError: "last_error",
  createdAt: "created_at",
  settledAt: "settled_at",
  timerId: "timer_id",
  sequence: "sequence_number",
};

/** The lowest value of each supported id type. */
export const LOWEST_ID = {
  bigint: "-9223372036854775808",
  integer: "-2147483648",
  uuid: "00000000-0000-0000-0000-000000000000",
  text: "",
} as const;

/** SQL that converts each payload column type to and from bytes, which are transferred as base64. */
const PAYLOADS = {
  bytea: { read: (column: string) => column, write: (bytes: string) => bytes },
  json: {
    read: (column: string) => `convert_to(${column}::text, 'UTF8')`,
    write: (bytes: string) => `convert_from(${bytes}, 'UTF8')::json`,
  },
  jsonb: {
    read: (column: string) => `convert_to(${column}::text, 'UTF8')`,
    write: (bytes: string) => `convert_from(${bytes}, 'UTF8')::jsonb`,
  },
  text: {
    read: (column: string) => `convert_to(${column}, 'UTF8')`,
    write: (bytes: string) => `convert_from(${bytes}, 'UTF8')`,
  },
} as const;

/** The options of a user-defined outbox table. */
export interface OutboxTableOptions {
  /** `name` or `schema.name`. */
  readonly table: string;
  /** Column names that differ from those of `outboxTableSql`. */
  readonly columns?: Partial<OutboxColumns>;
  /**
   * The type of the id column. Default `bigint`. With `uuid` or `text`, messages are ordered by `columns.sequence`. A table
   * without that column needs `order: "loose"`.
   */
  readonly idType?: keyof typeof LOWEST_ID;
  /** The type of the payload column. Default `bytea`. */
  readonly payloadType?: keyof typeof PAYLOADS;
  /** The dead-letter table, with the columns of `outboxTableSql`. By default dead letters stay in this table with status `dead`. */
  readonly deadLetterTable?: string;
  /** Keep delivered messages with status `delivered` until they are purged (the default), or delete them. */
  readonly onDelivered?: "keep" | "delete";
  /** The channel that publishing notifies; none by default. */
  readonly notifyChannel?: string;
}

/** An outbox table whose identifiers are validated and safe to use in SQL. */
export interface OutboxTable {
  /** The unquoted name, as configured. */
  readonly name: string;
  /** The table name, quoted for use in SQL. */
  readonly table: string;
  readonly columns: OutboxColumns;
  readonly idType: keyof typeof LOWEST_ID;
  readonly lowestId: string;
  readonly payload: (typeof PAYLOADS)[keyof typeof PAYLOADS];
  readonly payloadType: keyof typeof PAYLOADS;
  readonly deadLetterTable: string | undefined;
  readonly onDelivered: "keep" | "delete";
  readonly notifyChannel: string | undefined;
}

/**
 * Describe an outbox table. This does not create it.
 *
 * @throws {InvalidConfigError} if a name is invalid or PostgreSQL would truncate it
 */
export function defineOutboxTable(options: OutboxTableOptions): OutboxTable {
  const { idType = "bigint", payloadType = "bytea", onDelivered = "keep", notifyChannel } = options;
  const columns = { ...DEFAULT_COLUMNS, ...withoutUndefined(options.columns ?? {}) };
  const quoted = Object.entries(columns).map(([column, name]) => [
    column,
    quoteIdentifier(`columns.${column}`, name),
  ]);
  if (!Object.hasOwn(LOWEST_ID, idType)) refuse("idType", idType, Object.keys(LOWEST_ID));
  if (!Object.hasOwn(PAYLOADS, payloadType)) {
    refuse("payloadType", payloadType, Object.keys(PAYLOADS));
  }
  if (notifyChannel !== undefined) quoteIdentifier("notifyChannel", notifyChannel);
  return {
    name: options.table,
    table: quoteTable("table", options.table),
    columns: Object.fromEntries(quoted) as unknown as OutboxColumns,
    idType,
    lowestId: LOWEST_ID[idType],
    payload: PAYLOADS[payloadType],
    payloadType,
    deadLetterTable:
      options.deadLetterTable === undefined
        ? undefined
        : quoteTable("deadLetterTable", options.deadLetterTable),
    onDelivered,
    notifyChannel,
  };
}

/** The outbox table that Sagascope's migrations create, in its own schema. */
export const DEFAULT_OUTBOX_TABLE: OutboxTable = defineOutboxTable({
  table: "sagascope.outbox_message",
  deadLetterTable: "sagascope.outbox_dead_letter",
  notifyChannel: "sagascope_outbox",
});

function withoutUndefined(columns: Partial<OutboxColumns>): Partial<OutboxColumns> {
  return Object.fromEntries(Object.entries(columns).filter(([, name]) => name !== undefined));
}

function refuse(setting: string, value: string, allowed: readonly string[]): never {
  throw new InvalidConfigError(setting, `must be one of ${allowed.join(", ")}, got '${value}'`);
}
