import { provesSuccess } from "../dead-letters/error-fields.ts";
import type { JsonValue } from "../kernel/json.ts";
import type { Found } from "../ports/key-notes.ts";
import type { KeyCall, SagaRecords } from "../ports/records.ts";
import { type AnswerRecords, type KeyStatement, keyStatementsOf } from "./key-statements.ts";

/** What is known of an idempotency key that has been sent. */
export interface KeyHistory extends KeyOutcome {
  /** Unlike in a {@link KeyOutcome}, this includes a success whose result was lost; see {@link hasLostResult}. */
  readonly hasSucceeded: boolean;
  readonly statements: readonly KeyStatement[];
  /** When its first attempt began, even if that failed to connect. It never changes, and no request precedes it. */
  readonly firstSentAtMs: number;
  readonly ageMs: number;
  /** Whether no attempt has reached the provider. */
  readonly isUnsent: boolean;
  /** The latest time at which the provider is known not to have had the key. An operator's check starts the lifetime again. */
  readonly lifeStartMs: number;
  /** How much of its lifetime it has used; 0 while it is unsent. */
  readonly lifeMs: number;
  /**
   * Whether an attempt succeeded, or was not turned away. An error that is only assumed to have had no effect counts too,
   * because that assumption is safe only while the provider recognises the key.
   */
  readonly mayHaveTakenEffect: boolean;
  /** Whether its provider has accepted it and not finished it, and no operator has since answered that it had no effect. */
  readonly isAccepted: boolean;
  /** Whether the result of its success is stored. */
  readonly hasResult: boolean;
  /** That result, if the calls were read with `findKeyCalls`. */
  readonly output: JsonValue | undefined;
  /** Whether every attempt that the provider did not decline had the reference that a lookup searches for. */
  readonly hasReference: boolean;
  /** What its latest lookup found. */
  readonly finding: Found | "failure" | undefined;
  /** Whether an operator's latest answer is that it took effect. */
  readonly isKept: boolean;
  /** The latest attempt or check. */
  readonly latest: "attempt" | "withheld" | "checked" | undefined;
}

/** What a key's provider has settled. */
export interface KeyOutcome {
  readonly hasSucceeded: boolean;
  /** Whether a lookup has found that it succeeded. */
  readonly isFound: boolean;
  /** Whether a lookup has found that it can never take effect. */
  readonly isRefused: boolean;
}

/**
 * Undefined if the key has never been sent.
 *
 * @param calls - the calls with the key, oldest first. The attempt that a pending call is about to make does not count.
 */
export function keyHistoryOf(
  calls: readonly KeyCall[],
  answers: AnswerRecords = {},
): KeyHistory | undefined {
  const sent = calls.filter(({ startedAtMs }) => startedAtMs !== undefined);
  if (sent[0] === undefined) return undefined;
  const { startedAtMs: firstSentAtMs = 0, ageMs = 0 } = sent[0];
  const statements = keyStatementsOf(sent, answers);
  const outcome = keyOutcomeOf(sent, statements);
  const { isRefused } = outcome;
  const hasSucceeded = outcome.hasSucceeded || (!isRefused && hasLostResult(sent));
  const attempts = statements.filter((one) => one.kind === "attempt");
  const result = statements
    .filter((one) => one.kind === "response" || one.kind === "lookup")
    .find(({ hasResult }) => hasResult && hasSucceeded);
  const isKept = statements.findLast((one) => one.kind === "answer")?.answer === "kept";
  const accepted = statements.findLastIndex((one) => one.kind === "accepted");
  const isInDoubt =
    isKept || accepted >= 0 || attempts.some((one) => one.outcome === "unconfirmed");
  const mayHaveTakenEffect = hasSucceeded || (isInDoubt && !isRefused);
  const isUnsent =
    !mayHaveTakenEffect &&
    !isRefused &&
    attempts.length > 0 &&
    attempts.every((one) => one.isUnsent) &&
    !statements.some((one) => one.kind === "lookup" && one.found === "pending");
  const check = statements.findLast((one) => one.kind === "checked");
  const unsent = isKept ? undefined : statements.findLast((one) => one.kind === "unsent");
  // A success may have come from any attempt, even one recorded as unsent.
  const lifeStartMs = hasSucceeded
    ? firstSentAtMs
    : Math.max(firstSentAtMs, check?.atMs ?? 0, unsent?.untilMs ?? 0);
  return {
    ...outcome,
    hasSucceeded,
    statements,
    firstSentAtMs,
    ageMs,
    isUnsent,
    lifeStartMs,
    lifeMs: isUnsent ? 0 : firstSentAtMs + ageMs - lifeStartMs,
    mayHaveTakenEffect,
    isAccepted:
      accepted > statements.findLastIndex(deniesEffect) && !outcome.hasSucceeded && !isRefused,
    hasResult: result !== undefined,
    output: result?.output,
    hasReference: attempts.every((one) => one.hasLookup || one.outcome === "declined"),
    finding: statements.findLast((one) => one.kind === "lookup")?.found,
    isKept,
    latest: statements.findLast(
      (one) => one.kind === "attempt" || one.kind === "withheld" || one.kind === "checked",
    )?.kind,
  };
}

/** Whether a service returned a result that could not be stored, or on which the next transition failed. */
export function hasLostResult(calls: readonly KeyCall[]): boolean {
  return calls.some(({ child, errors }) => child === undefined && errors.some(provesSuccess));
}

function deniesEffect(statement: KeyStatement): boolean {
  return (
    statement.kind === "checked" ||
    (statement.kind === "answer" && statement.answer === "no-effect")
  );
}

/** The history of one of a saga's keys. */
export function findKeyHistory(
  { calls, letters }: SagaRecords,
  key: string | undefined,
  snapshot?: JsonValue,
): KeyHistory | undefined {
  const own = calls.filter(({ idempotencyKey }) => idempotencyKey === key);
  return keyHistoryOf(own, { letters, snapshot });
}

/**
 * A success outranks a refusal, so that no effect is overlooked. The late response to a compensation does not, for the same
 * reason: a provider may accept a refund, and then refuse it.
 *
 * @param calls - the calls with one key, oldest first
 */
export function keyOutcomeOf(
  calls: readonly KeyCall[],
  statements: readonly KeyStatement[] = keyStatementsOf(calls, {}),
): KeyOutcome {
  const hasFound = (found: Found): boolean =>
    statements.some((one) => one.kind === "lookup" && one.found === found);
  const [isFound, wasRefused] = [hasFound("applied"), hasFound("refused")];
  const isLateVoid = wasRefused && calls.some((call) => call.stepIdempotencyKey !== undefined);
  const hasSucceeded =
    isFound || statements.some((one) => one.kind === "response" && !(one.isLate && isLateVoid));
  return { hasSucceeded, isFound, isRefused: wasRefused && !hasSucceeded };
}
