/**
 * Entering a state with this tag writes a dead letter: the instance has reached an outcome that needs an operator's
 * attention.
 */
export const DEAD_LETTER_TAG = "dead-letter";
