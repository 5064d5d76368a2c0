// The stored records of an idempotency key, from every release, as one ordered list.

import type { ErrorRecord } from "../dead-letters/letter.ts";
import type { JsonValue } from "../kernel/json.ts";
import { readJson } from "../kernel/read-json.ts";
import { WORKER_DIED } from "../ports/errors.ts";
import type { Found, KeyNote } from "../ports/key-notes.ts";
import { type Answer, answerOfResolution } from "../ports/ledger-entry.ts";
import type { KeyCall, PastCall, PastLetter } from "../ports/records.ts";
import { skipAnswersOf } from "../ports/saga-snapshot.ts";
import { abandonedCallOf } from "../ports/saga-work-keys.ts";

interface WithResult {
  readonly hasResult?: boolean;
  /** Only a {@link KeyCall} has the result of a response. */
  readonly output?: JsonValue | undefined;
}

/** One thing that an attempt, a service, a lookup or an operator has said about a key. */
export type KeyStatement =
  | {
      readonly kind: "attempt";
      /** `unconfirmed` includes an error that is only assumed to have had no effect. */
      readonly outcome: "unconfirmed" | "turned-away" | "declined";
      /** Whether its code had a lookup, and so sent the reference that the lookup searches for. */
      readonly hasLookup: boolean;
      /** See {@link wasUnsent}. */
      readonly isUnsent?: true;
    }
  /** No attempt had reached the provider by this time. */
  | { readonly kind: "unsent"; readonly untilMs: number }
  /** The key was not sent, because it had expired. */
  | { readonly kind: "withheld" }
  /** The provider has accepted the call, and will finish it later. */
  | { readonly kind: "accepted" }
  /** The service returned. */
  | ({ readonly kind: "response"; readonly isLate: boolean } & WithResult)
  | ({
      readonly kind: "lookup";
      readonly found: Found | "failure";
      readonly atMs?: number;
    } & WithResult)
  /** An operator found no effect, and had the key sent again. */
  | { readonly kind: "checked"; readonly atMs: number }
  | { readonly kind: "answer"; readonly answer: Answer };

/** Where operators' answers are stored, apart from those for items. */
export interface AnswerRecords {
  readonly letters?: readonly PastLetter[] | undefined;
  readonly snapshot?: JsonValue | undefined;
}

/** The codes of attempts that a lookup ended before anything was sent. */
const ONLY_ASKED: readonly unknown[] = ["LOOKUP_FAILED", "LOOKUP_PENDING", "PENDING_EXPIRED"];

/**
 * What has been said about a key, oldest first.
 *
 * @param calls - the calls with the key, oldest first
 */
export function keyStatementsOf(
  calls: readonly KeyCall[],
  { letters = [], snapshot }: AnswerRecords,
): readonly KeyStatement[] {
  const skip = skipAnswersOf(snapshot)?.[calls[0]?.idempotencyKey ?? ""];
  const skipped = skip && calls.findLast(({ revision }) => revision <= skip.revision);
  return calls.flatMap((call) => {
    const answers = [
      ...letters.filter((letter) => isAbout(call, letter)).flatMap(answersOf),
      ...(call.isSupplied ? [call.answer ?? "kept"] : []),
      ...(skip?.answer && call === skipped ? [skip.answer] : []),
    ];
    return [
      ...statementsOf(call),
      ...answers.map((answer) => ({ kind: "answer", answer }) as const),
    ];
  });
}

/** The answers that operators have given on a dead letter, oldest first, even if it has been reopened since. */
export function answersOf({ earlierAnswers, resolution }: PastLetter): readonly Answer[] {
  return [...(earlierAnswers ?? []), resolution].flatMap((one) => answerOfResolution(one) ?? []);
}

function isAbout({ ref, revision }: PastCall, letter: PastLetter): boolean {
  const abandoned = abandonedCallOf(letter);
  return abandoned?.step === ref && abandoned.revision === revision;
}

function statementsOf(call: KeyCall): readonly KeyStatement[] {
  const { status, deaths, errors, notes = [], found } = call;
  // An attempt that was interrupted has left no record of the code that ran it.
  const hasLookup = call.hasLookup === true && notes.every(({ kind }) => kind !== "without-lookup");
  const interrupted = { kind: "attempt", outcome: "unconfirmed", hasLookup } as const;
  const notesAfter = (count: number): readonly KeyStatement[] =>
    notes.filter(({ after }) => Math.min(after, errors.length) === count).flatMap(statementOfNote);
  // A worker of 0.6 records only a call's latest finding.
  const isUnnoted = found && !notes.some((one) => one.kind === "lookup" && one.found === found);
  return [
    ...(deaths > 0 ? [interrupted] : []),
    ...notesAfter(0),
    ...errors.flatMap((error, at) => [
      error.name === WORKER_DIED ? interrupted : statementOfError(error),
      ...notesAfter(at + 1),
    ]),
    ...(status === "cancelled" ? [interrupted] : []),
    ...(isUnnoted ? [{ kind: "lookup", found } as const] : []),
    ...responsesOf(call),
  ];
}

function responsesOf(call: KeyCall): readonly KeyStatement[] {
  const { isSupplied, hasSucceededLate, hasLateResult, isOnlyFound } = call;
  const output = isSupplied ? undefined : call.output;
  if (hasServiceResult(call)) return [{ kind: "response", isLate: false, hasResult: true, output }];
  if (!hasSucceededLate) return [];
  const result = { hasResult: hasLateResult === true && !isSupplied, output };
  return [
    isOnlyFound
      ? { kind: "lookup", found: "applied", ...result }
      : { kind: "response", isLate: true, ...result },
  ];
}

function statementOfError(error: ErrorRecord): KeyStatement {
  const { found, code, refusal } = error;
  if (found !== undefined) return { kind: "lookup", found };
  if (code === "KEY_EXPIRED") return { kind: "withheld" };
  const ofRefusal = refusal === "definite" ? "declined" : "turned-away";
  const outcome = wasTurnedAway(error) ? ofRefusal : "unconfirmed";
  const hasLookup = error.hasLookup ?? ONLY_ASKED.includes(code);
  return { kind: "attempt", outcome, hasLookup, ...(wasUnsent(error) && { isUnsent: true }) };
}

function statementOfNote(note: KeyNote): readonly KeyStatement[] {
  if (note.kind === "checked") return [{ kind: "checked", atMs: Date.parse(note.checkedAt) }];
  if (note.kind === "unsent") return [{ kind: "unsent", untilMs: note.untilMs }];
  if (note.kind === "accepted") return [{ kind: "accepted" }];
  if (note.kind !== "lookup") return [];
  const { found, result, at } = note;
  const stored = result !== undefined && { hasResult: true, output: readJson(result) };
  return [{ kind: "lookup", found, atMs: Date.parse(at), ...stored }];
}

/** Whether the service, and not an operator, gave the call's result. */
export function hasServiceResult({ status, isSupplied }: PastCall): boolean {
  return status === "done" && !isSupplied;
}

/** The codes of attempts that the engine did not make. They had no effect, and say nothing about earlier attempts. */
const NOT_MADE: readonly unknown[] = [
  "CALL_NOT_MADE",
  "UNKNOWN_SERVICE",
  "LIMIT_KEY",
  "SAGA_TOO_LARGE",
  "STEP_CONTRADICTED",
];

/** Whether an error is that of an attempt which the engine did not make. */
export function wasNotMade({ code }: ErrorRecord): boolean {
  return NOT_MADE.includes(code);
}

/**
 * Whether an error shows that its attempt never reached the provider. A failure to connect does so only if it is known to be
 * that of the call's request, and not, for example, that of a database which the step writes to afterwards.
 */
export function wasUnsent(error: ErrorRecord): boolean {
  return wasTurnedAway(error) && (error.isUnsent === true || wasNotMade(error));
}

/** Whether an error shows that its attempt had no effect. */
export function wasTurnedAway({ refusal, refused }: ErrorRecord): boolean {
  return refusal !== undefined || refused === true;
}
