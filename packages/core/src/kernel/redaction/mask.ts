/** The replacement for a redacted value. */
export const MASK = "***";

/** Stands for a part that could not be masked. */
export const WITHHELD = "[not shown: too large or too deep to mask]";
