/** The replacement for a redacted value. */
export const MASK = "***";
