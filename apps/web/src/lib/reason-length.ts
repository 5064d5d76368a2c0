/** The maximum length of a reason in the audit log. */
export const REASON_MAX = 1_000;
