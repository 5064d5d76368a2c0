import pg from "pg";

/** PostgreSQL run-time parameters by name. */
export type SessionSettings = Readonly<Record<string, string>>;

/**
 * Every setting that affects how a statement is parsed, which rows it finds, how values are formatted, or when a
 * transaction is terminated, and the one planner setting that suits every pool.
 */
const BASE_SETTINGS: SessionSettings = {
  TimeZone: "UTC",
  DateStyle: "ISO, MDY",
  IntervalStyle: "postgres",
  extra_float_digits: "1",
  bytea_output: "hex",
  standard_conforming_strings: "on",
  array_nulls: "on",
  transform_null_equals: "off",
  quote_all_identifiers: "off",
  gin_fuzzy_search_limit: "0", // any other value makes a GIN index return a random subset of its matches
  default_transaction_isolation: "read committed",
  statement_timeout: "10min",
  lock_timeout: "60s",
  idle_in_transaction_session_timeout: "60s",
  jit: "off", // compiling a statement with many subqueries takes longer than running it
};

/**
 * The select list that applies the base settings and then `settings`.
 *
 * @param scope - `transaction` leaves nothing behind on a server connection that a pooler shares with other clients
 */
export function settingsSql(settings: SessionSettings, scope: "session" | "transaction"): string {
  const set = (name: string, value: string) =>
    `set_config('${name}', ${pg.escapeLiteral(value)}, ${scope === "transaction"})`;
  return [
    // Turn `synchronous_commit` on only if it is off, because an acknowledged event must be on disk. Other values, such
    // as remote_apply, are the administrator's choice.
    `CASE WHEN current_setting('synchronous_commit') = 'off' THEN ${set("synchronous_commit", "on")} END`,
    // Disable these two timeouts only if they exist, because older servers lack them.
    ...["idle_session_timeout", "transaction_timeout"].map(
      (name) => `CASE WHEN current_setting('${name}', true) <> '0' THEN ${set(name, "0")} END`,
    ),
    ...Object.entries({ ...BASE_SETTINGS, ...settings }).map(([name, value]) => set(name, value)),
  ].join(", ");
}
