// What the calls with one idempotency key show. The worker, the dry run and the diagnosis all judge a repeat here.

import type { ErrorRecord } from "../../dead-letters/letter.ts";
import type { JsonValue } from "../../kernel/json.ts";
import type { KeyCall } from "../../ports/records.ts";

/** Many providers keep a key for this long. It is the age of an old key if its step declares no lifetime. */
export const OLD_KEY_MS = 24 * 60 * 60 * 1_000;

/** The earlier uses of an idempotency key. */
export interface KeyHistory {
  readonly firstSentAtMs: number;
  readonly ageMs: number;
  /**
   * Whether an attempt succeeded, or was not turned away. An error that is only assumed to have had no effect counts too,
   * because that assumption is safe only while the provider recognises the key.
   */
  readonly mayHaveTakenEffect: boolean;
  readonly hasSucceeded: boolean;
  /** The stored result of an attempt that succeeded. */
  readonly output: JsonValue | undefined;
  /** Whether the first attempt had the reference that a lookup searches for, so that `nothing` can be trusted. */
  readonly hasReference: boolean;
  /** Whether the latest attempt was not sent, because the key had expired. */
  readonly wasWithheld: boolean;
}

/**
 * Undefined if the key has never been sent.
 *
 * @param calls - the calls with the key, oldest first. The attempt that a pending call is about to make does not count.
 */
export function keyHistoryOf(calls: readonly KeyCall[]): KeyHistory | undefined {
  const sent = calls.filter(({ startedAtMs }) => startedAtMs !== undefined);
  const [first] = sent;
  if (first === undefined) return undefined;
  const succeeded = sent.filter(
    ({ status, isSupplied, hasSucceededLate }) =>
      hasSucceededLate || (status === "done" && !isSupplied),
  );
  const latest = sent.findLast(({ status, errors }) => status !== "pending" || errors.length > 0);
  const isRefused = latest?.errors.at(-1)?.found === "refused";
  return {
    firstSentAtMs: first.startedAtMs ?? 0,
    ageMs: first.ageMs ?? 0,
    mayHaveTakenEffect: succeeded.length > 0 || (!isRefused && sent.some(leavesDoubt)),
    hasSucceeded: succeeded.length > 0,
    output: succeeded.find(({ output, isSupplied }) => output !== undefined && !isSupplied)?.output,
    hasReference: first.hasLookup === true,
    wasWithheld: latest?.errors.at(-1)?.code === "KEY_EXPIRED",
  };
}

function leavesDoubt({ status, deaths, errors }: KeyCall): boolean {
  return status === "cancelled" || status === "done" || deaths > 0 || !errors.every(wasTurnedAway);
}

/** Whether an error shows that its attempt had no effect. */
export function wasTurnedAway({ refusal, refused }: ErrorRecord): boolean {
  return refusal !== undefined || refused === true;
}
