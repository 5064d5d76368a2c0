import type { Answer } from "@sagascope/core";
import type { DescribedLetter } from "@sagascope/core/internal";
import { serviceOfGroup, stepOfCompensation } from "@sagascope/core/internal/sagas";
import { FINDINGS } from "@/lib/answer-words.ts";
import { LOOKUP_OUTCOMES, REPLAY_OUTCOMES } from "@/lib/replay-outcomes.ts";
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

const VERBS: Readonly<Record<string, string>> = {
  compensate: "Cancel and compensate",
  cancel: "Terminate",
  "put-back": "Put back the dead letter",
};

/** The outcomes of a command that did not do its work, for one that has no error to show. */
const FAILURES: Readonly<Record<string, string>> = {
  failed: "failed",
  dead_lettered: "failed again",
  ignored: "the chart ignored it",
  cancelled: "the call was cancelled",
  unknown: "its outcome is unknown",
};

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
  const success =
    (report?.outcome === "pending" ? REPLAY_OUTCOMES.pending.real : undefined) ??
    LOOKUP_OUTCOMES[report?.outcome ?? ""] ??
    (report?.outcome === "processed" && row.kind === "replay" ? "succeeded" : "applied");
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
  if (outcome in FAILURES)
    return `did not succeed (${error?.message ?? own[0]?.error ?? FAILURES[outcome]})`;
  // The report of a resume says only that it started a call. A new dead letter of that call says how it ended.
  const types = effects.flatMap(({ ref, src }) => [`error.platform.${ref}`, `invoke.${src}`]);
  const again = row.kind === "resume" ? own.find(({ type }) => types.includes(type)) : undefined;
  return again && `did not succeed (${again.error ?? FAILURES.dead_lettered})`;
}

function actionOf(
  { kind, parameters, report }: StoredAttempt,
  letter: DescribedLetter | undefined,
): string {
  const { call, answer, event } = parameters;
  const [effect] = report?.effects ?? [];
  const finding = answer === undefined ? "" : `, which ${FINDINGS[answer]}`;
  const called = effect && callWords(effect.src);
  switch (kind) {
    case "replay":
      if (letter?.source !== "effect") return "Replay the dead letter";
      return letter.reason === "unknown_outcome"
        ? `Undo ${letter.name}`
        : `Retry ${callWords(effect?.src ?? letter.name)}`;
    case "lookup":
      return `Ask the provider about ${letter?.name ?? "the step"}`;
    case "resolve":
      return answer
        ? `Record that ${letter?.name ?? "the step"} ${FINDINGS[answer]}`
        : "Resolve the dead letter";
    case "resume":
      return called || call ? `Retry ${called ?? callWords(call ?? "")}` : "Resume";
    case "skip":
      return `Skip ${call === undefined ? "the call" : callWords(call)}${finding}`;
    case "retry":
      return report?.checks?.some(({ code }) => code === "pending_call") ? "Ask now" : "Retry now";
    case "send":
      return `Send ${event}`;
    default:
      return VERBS[kind] ?? sentence(kind);
  }
}

function callWords(ref: string): string {
  const name = serviceOfGroup(ref) ?? ref;
  const undone = stepOfCompensation(name);
  return undone === undefined ? name : `the compensation of ${undone}`;
}
