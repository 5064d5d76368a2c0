/** What is known of a call that its machine no longer waits for. Each entry outranks those before it. */
export const ABANDONED_ENDINGS = [
  /** A worker held the call when its state was left, and has not recorded an outcome. */
  "running",
  /** Only the call's stored errors can show an effect. */
  "stopped",
  /** Its machine has handled a timeout, or another error, that leaves its outcome unknown. */
  "timed-out",
  /** An attempt threw after its state was left. */
  "threw",
  /** The lookup of a saga's call has found it refused, or a machine's attempt was refused after its timeout. */
  "refused",
  /** The lookup of a saga's call has found its effect. */
  "found",
  "succeeded",
] as const;

export type AbandonedEnding = (typeof ABANDONED_ENDINGS)[number];

/** Whether `ending` is `known`, or ranks higher. */
export function isAtLeast(ending: AbandonedEnding, known: AbandonedEnding): boolean {
  return ABANDONED_ENDINGS.indexOf(ending) >= ABANDONED_ENDINGS.indexOf(known);
}
