import type { Answer } from "@sagascope/core";
import type { DescribedLetter } from "@sagascope/core/internal";
import { isLookupOutcome } from "@sagascope/core/internal/reasons";
import { serviceOfGroup, stepOfCompensation } from "@sagascope/core/internal/sagas";
import {
  actionWords,
  outcomeWords,
  replayActionOf,
  stepPhrases,
} from "@sagascope/core/internal/words";
import { sentence } from "@/lib/sentence.ts";

/** What an operator did, why, and with which result. */
export interface Attempt {
  readonly id: string;
  readonly at: Date;
  readonly actor: string;
  /** In the words of the repair form's buttons: `Retry the compensation of charge`. */
  readonly action: string;
  readonly reason: string | undefined;
  readonly result: string;
  readonly hasFailed: boolean;
  readonly isRunning: boolean;
  /** The instance that it acted on, if any. */
  readonly machineId: string | undefined;
  readonly subject: string;
  readonly letterId: string | undefined;
}

interface Key {
  readonly machineId?: string;
  readonly subject?: string;
}

/** An operator command. */
export interface StoredAttempt extends Pick<Attempt, "id" | "at" | "actor"> {
  readonly kind: string;
  readonly status: string;
  readonly reason: string | null;
  readonly target: Key & { readonly letterId?: string };
  readonly parameters: {
    readonly call?: string;
    readonly event?: string;
    readonly answer?: Answer;
    readonly edit?: unknown;
    readonly output?: unknown;
    readonly afterChild?: unknown;
  };
  readonly report:
    | (Key & {
        readonly outcome: string;
        /** The descendant that it was passed on to. */
        readonly cause?: Key;
        readonly checks?: readonly { readonly code?: string }[];
        readonly refusals?: readonly string[];
        readonly error?: { readonly message: string };
        readonly effects?: readonly { readonly ref: string; readonly src: string }[];
      })
    | null;
  /** The family's dead letters that followed it, oldest first. */
  readonly later: readonly { at: string; subject: string; type: string; error: string | null }[];
}

interface Context {
  readonly letter: DescribedLetter | undefined;
  /** The subject whose attempts are listed. */
  readonly subject: string;
  /** When the next command for the same instance was given. */
  readonly until: Date | undefined;
  readonly mask: (text: string) => string;
}

/** The outcomes of a command that did not do its work. */
const FAILURES = ["failed", "dead_lettered", "ignored", "cancelled", "unknown"];

export function subjectOf({ report, target }: StoredAttempt): string | undefined {
  return report?.cause?.subject ?? report?.subject ?? target.subject;
}

/** Word a command. Its result is what happened then, which a later repair does not change. */
export function wordAttempt(row: StoredAttempt, context: Context): Attempt {
  const { id, at, actor, status, target, report } = row;
  const subject = subjectOf(row) ?? context.subject;
  const machineId = report?.cause?.machineId ?? report?.machineId ?? target.machineId;
  const failure = failureOf(row, context);
  const isRunning = status === "waiting" || status === "running";
  const { outcome = "" } = report ?? {};
  const applied = outcome === "processed" && row.kind === "replay" ? "succeeded" : "applied";
  const success =
    outcome === "pending" || isLookupOutcome(outcome) ? outcomeWords(outcome).text : applied;
  return {
    ...{ id, at, actor, machineId, subject, isRunning, letterId: target.letterId },
    action: `${actionOf(row, context.letter)}${subject === context.subject ? "" : ` in ${machineId}`}`,
    reason: row.reason === null ? undefined : context.mask(row.reason),
    result: isRunning ? "in progress" : failure === undefined ? success : context.mask(failure),
    hasFailed: !isRunning && failure !== undefined,
  };
}

function failureOf(row: StoredAttempt, { until }: Context): string | undefined {
  const { report, later } = row;
  if (report === null) return "did not succeed";
  const { outcome, refusals = [], effects = [], error } = report;
  if (outcome === "refused") return `refused (${refusals.join("; ")})`;
  const own = later.filter(
    (one) => one.subject === subjectOf(row) && (until === undefined || new Date(one.at) < until),
  );
  if (FAILURES.includes(outcome))
    return `did not succeed (${error?.message ?? own[0]?.error ?? outcomeWords(outcome).text})`;
  // The report of a resume says only that it started a call. A new dead letter of that call says how it ended.
  const types = effects.flatMap(({ ref, src }) => [`error.platform.${ref}`, `invoke.${src}`]);
  const again = row.kind === "resume" ? own.find(({ type }) => types.includes(type)) : undefined;
  return again && `did not succeed (${again.error ?? outcomeWords("dead_lettered").text})`;
}

/** A command in the words of the button that gives it. */
export function actionOf(
  { kind, parameters, report }: Pick<StoredAttempt, "kind" | "parameters" | "report">,
  letter: DescribedLetter | undefined,
): string {
  const { call, answer, event, edit, output } = parameters;
  const called = report?.effects?.[0]?.src ?? call;
  const on = (action: string, step = letter?.name ?? "the step"): string =>
    sentence(stepPhrases(action, callWords(step), answer)[0]);
  if (kind === "send") return `Send ${event}`;
  if (edit !== undefined) return actionWords("edit").label;
  if (kind === "skip") {
    const isPassOver =
      answer && call && stepOfCompensation(serviceOfGroup(call) ?? call) === undefined;
    const skip = on(isPassOver ? "pass-over" : kind, call ?? "the call");
    return output == null ? skip : `${skip} and continue with its result`;
  }
  if (kind === "resume" && called) return on("retry-step", called);
  if (kind === "resolve" || kind === "lookup") return on(answer ? "answer" : kind);
  const replay = replayActionOf(letter ?? {});
  if (kind === "replay") return on(replay, replay === "undo-step" ? undefined : called);
  const isAsking = kind === "retry" && report?.checks?.some(({ code }) => code === "pending_call");
  return actionWords(isAsking ? "ask-now" : kind).label;
}

function callWords(ref: string): string {
  const name = serviceOfGroup(ref) ?? ref;
  const undone = stepOfCompensation(name);
  return undone === undefined ? name : `the compensation of ${undone}`;
}
