import type { SetupWarning } from "../../../../kernel/setup-warning.ts";
import { unquoted } from "./identifiers.ts";
import { LOWEST_ID, type OutboxColumns, type OutboxTable } from "./outbox-table.ts";
import type { TableColumn } from "./table-columns.ts";

/** What a column's type must be. */
interface TypeRule {
  readonly fits: (column: TableColumn) => boolean;
  /** The type to recommend. */
  readonly type: string;
  /** What goes wrong with another type. */
  readonly effect: string;
  /** A setting of `defineOutboxTable`, and the column types that it can name instead. */
  readonly setting?: readonly [name: string, values: readonly string[]];
}

const FAILS = "statements that use it can fail";
const isString = ({ category }: TableColumn) => category === "S";
const isNumber = ({ category }: TableColumn) => category === "N";
const isJson = ({ type }: TableColumn) => type === "json" || type === "jsonb";
const holds = (column: TableColumn, longest: string) =>
  isString(column) && (column.length ?? Infinity) >= longest.length;

const TEXT: TypeRule = { fits: isString, type: "text", effect: FAILS };
const COUNTER: TypeRule = { fits: isNumber, type: "integer", effect: FAILS };
const TIME: TypeRule = {
  fits: ({ type }) => type === "timestamp with time zone",
  type: "timestamptz",
  effect: "sessions in different time zones misread it, which can delay messages by hours",
};

function rulesOf({
  idType,
  payloadType,
}: OutboxTable): Partial<Record<keyof OutboxColumns, TypeRule>> {
  const isUuid = ({ type }: TableColumn) => type === "uuid";
  const isJsonOrString = (column: TableColumn) => isJson(column) || isString(column);
  return {
    id: {
      fits: { bigint: isNumber, integer: isNumber, uuid: isUuid, text: isString }[idType],
      type: idType,
      effect: `with idType '${idType}', ${FAILS}`,
      setting: ["idType", Object.keys(LOWEST_ID)],
    },
    topic: TEXT,
    key: TEXT,
    payload: {
      fits: {
        bytea: ({ type }: TableColumn) => type === "bytea",
        text: isString,
        json: isJsonOrString,
        jsonb: isJsonOrString,
      }[payloadType],
      type: payloadType,
      effect: `with payloadType '${payloadType}', messages cannot be delivered`,
      setting: ["payloadType", ["bytea", "text", "json", "jsonb"]],
    },
    headers: {
      fits: isJson,
      type: "jsonb",
      effect: "it cannot hold a message's headers or its id",
    },
    status: {
      fits: (column) => column.category === "E" || holds(column, "delivered"),
      type: "text",
      effect: "it cannot hold 'delivered'",
    },
    token: {
      fits: (column) => isUuid(column) || holds(column, LOWEST_ID.uuid),
      type: "uuid",
      effect: FAILS,
    },
    owner: TEXT,
    attempts: COUNTER,
    deliveries: COUNTER,
    lastError: TEXT,
    availableAt: TIME,
    firstFailedAt: TIME,
    createdAt: TIME,
    settledAt: TIME,
  };
}

/** Find the columns of an outbox table and its dead-letter table whose types do not suit the engine's statements. */
export function findTypeWarnings(
  outbox: OutboxTable,
  columns: readonly TableColumn[],
): readonly SetupWarning[] {
  const rules = Object.entries(rulesOf(outbox)) as [keyof OutboxColumns, TypeRule][];
  return rules.flatMap(([role, rule]) => {
    const name = unquoted(outbox.columns[role] ?? "");
    return columns
      .filter((column) => column.name === name && !rule.fits(column))
      .map((column) => warningOf(column, rule));
  });
}

function warningOf(column: TableColumn, { type, effect, setting }: TypeRule): SetupWarning {
  const { table, name, length } = column;
  const converted = type === "timestamptz" ? "AT TIME ZONE 'UTC'" : `::${type}`;
  const retype = `ALTER "${name}" TYPE ${type} USING "${name}" ${converted}`;
  // PostgreSQL does not convert a string default to another kind of type.
  const steps =
    column.default !== null && isString(column) && type !== "text"
      ? `ALTER "${name}" DROP DEFAULT, ${retype}, ALTER "${name}" SET DEFAULT (${column.default})::${type}`
      : retype;
  const alter = `run ALTER TABLE ${table} ${steps}`;
  const actual = isString(column) ? "text" : column.type;
  const orElse = setting?.[1].includes(actual) ? `set ${setting[0]}: '${actual}', or ` : "";
  return {
    found: `column "${name}" of table ${table} is ${column.type}${length === null ? "" : `(${length})`}: ${effect}`,
    advice:
      type === "timestamptz"
        ? `${alter}, with the time zone of its writers (in Prisma: @db.Timestamptz(6))`
        : `${orElse}${alter}`,
  };
}
