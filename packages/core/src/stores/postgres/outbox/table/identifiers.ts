import { InvalidConfigError } from "../../../../kernel/errors.ts";

/** PostgreSQL truncates longer names, so two that differ only after this length would collide. */
const IDENTIFIER_BYTES_MAX = 63;
/**
 * A plain identifier. Capitals are allowed because Prisma's table names use them. Any other character is a mistake or
 * an injection attempt.
 */
const IDENTIFIER = /^[\p{L}_][\p{L}\p{N}_$]*$/u;

/**
 * Quote an identifier for use in a statement.
 *
 * @throws {InvalidConfigError} naming the setting, if it is not a plain name or is too long
 */
export function quoteIdentifier(setting: string, name: string): string {
  if (typeof name !== "string" || !IDENTIFIER.test(name)) {
    const rule = "must be letters, digits, '_' and '$', and not begin with a digit";
    throw new InvalidConfigError(setting, `${rule}, got '${name}'`);
  }
  const bytes = Buffer.byteLength(name);
  if (bytes > IDENTIFIER_BYTES_MAX) {
    const rule = `must be at most ${IDENTIFIER_BYTES_MAX} bytes, or Postgres would truncate it`;
    throw new InvalidConfigError(setting, `${rule}, got ${bytes}: '${name}'`);
  }
  return `"${name}"`;
}

/** Remove the quotes from an identifier, because an `OutboxTable` stores its names quoted. */
export function unquoted(name: string): string {
  return name.startsWith('"') ? name.slice(1, -1).replaceAll('""', '"') : name;
}

/**
 * `name` or `schema.name`, quoted for a statement.
 *
 * @throws {InvalidConfigError} as {@link quoteIdentifier}
 */
export function quoteTable(setting: string, table: string): string {
  const parts = table.split(".");
  if (parts.length > 2) {
    throw new InvalidConfigError(setting, `must be a name or schema.name, got '${table}'`);
  }
  return parts.map((part) => quoteIdentifier(setting, part)).join(".");
}
