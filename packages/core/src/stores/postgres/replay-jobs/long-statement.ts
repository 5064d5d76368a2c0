/**
 * Raises the statement timeout until the transaction ends. Needed for statements over a whole selection, which may hold
 * a million dead letters, because the connection's timeout may be only seconds.
 */
export const LONG_STATEMENT = "SET LOCAL statement_timeout = '10min'";
