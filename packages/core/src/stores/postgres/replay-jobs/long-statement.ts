/**
 * For statements over a whole selection, which may hold a million dead letters, on connections whose statement timeout
 * may be only seconds. Lasts until the transaction ends.
 */
export const LONG_STATEMENT = "SET LOCAL statement_timeout = '10min'";
