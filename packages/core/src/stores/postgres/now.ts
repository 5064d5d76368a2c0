/**
 * The current time, evaluated once per statement. A bare `clock_timestamp()` is volatile and cannot be used in an index
 * condition, so finding due work would scan the whole backlog.
 */
export const NOW = "(SELECT clock_timestamp())";
