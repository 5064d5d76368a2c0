import type { LetterAction, LetterWork, SelectionPurpose } from "@sagascope/core/internal";
import { parseFold } from "@sagascope/core/internal/reasons";
import {
  ANSWER_WORDS,
  actionWords,
  type OperatorAction,
  type OutcomeWords,
  outcomeWords,
  replayActionOf,
} from "@sagascope/core/internal/words";
import { formatPlural } from "@/lib/format-number.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";

type Job = RouterOutputs["replayJobs"]["get"];
type StoredAction = NonNullable<Job["action"]> & LetterAction;

/** What decides a job's words. A job has these fields, and so has a selection or a choice before its job exists. */
export interface Worded {
  readonly kind: Job["kind"] | SelectionPurpose;
  /** The number of dead letters or instances. */
  readonly letters: number;
  readonly action?: Job["action"] | LetterAction;
  readonly filter?: Job["filter"];
}

/** What a job does to its items. */
export function actionOf(job: Omit<Worded, "letters">): OperatorAction {
  const { work, answer } = parametersOf(job);
  if (job.kind === "resolve" && answer !== undefined) return "answer";
  if (job.kind === "resume" && job.filter?.failedCompensation !== undefined) return "retry-undo";
  if (job.kind === "retry" && job.filter?.lookups !== undefined) return "ask-now";
  if (job.kind !== "replay" || work?.source !== "effect") return job.kind;
  return work.step?.isCompensation ? "retry-undo" : replayActionOf(work);
}

/** `Retry 200 charge calls`. */
export function actionTitle(job: Worded): string {
  const { name } = placeOf(job);
  const { event, answer = "kept" } = parametersOf(job);
  const { label, inBulk = [label] } = actionWords(actionOf(job));
  return inBulk[0].replace(/\{(.+?)\}/g, (_, noun: string) => {
    if (noun === "event") return String(event);
    if (noun === "answer") return ANSWER_WORDS[answer].state;
    const isOfStep = name !== "" && (noun === "call" || noun === "compensation");
    return formatPlural(job.letters, isOfStep ? `${name} ${noun}` : noun);
  });
}

/** `retried`, or for a dry run `would be retried`. */
export function doneLabel(job: Omit<Worded, "letters"> & { readonly dryRun: boolean }): string {
  if (job.kind === "lookup" && !job.dryRun) return "found";
  return `${job.dryRun ? "would be " : ""}${actionWords(actionOf(job)).inBulk?.[1]}`;
}

/** @param action - what the job did to this item, if its items are of several kinds */
export function itemOutcome(
  job: Omit<Worded, "letters"> & { readonly dryRun: boolean },
  outcome: string,
  action: OperatorAction = "replay",
): OutcomeWords {
  const own = actionOf(job);
  const words = outcomeWords(outcome, own === "replay" ? action : own, job.dryRun);
  const isDone =
    own !== "replay" && (outcome === "processed" || (job.dryRun && outcome === "retrying"));
  return isDone ? { ...words, text: doneLabel(job) } : words;
}

/** `bank answered 503 at order › charge`; undefined if the job's items were not selected for one cause or step. */
export function causeText(job: Omit<Worded, "letters">): string | undefined {
  const { work } = parametersOf(job);
  const error = work?.cause?.error ?? job.filter?.failedWith;
  const place = placeOf(job);
  if (work === undefined && error === undefined) return undefined;
  return `${error === undefined ? "Several causes" : String(error)} at ${placeText(place)}`;
}

/** Where something failed: a machine, relay, feed or source, and its step, service or event type. */
export interface Place extends Pick<LetterWork, "consumer" | "name"> {
  readonly isCompensation: boolean;
}

/** `order › charge`, or `order › undo charge`. */
export function placeText({ consumer, name, isCompensation }: Place): string {
  return [consumer, isCompensation ? `undo ${name}` : name].filter(Boolean).join(" › ");
}

function placeOf(job: Omit<Worded, "letters">): Place {
  const { work } = parametersOf(job);
  if (work) return { ...work, isCompensation: work.step?.isCompensation ?? false };
  const { machine = "", failedStep = "", failedCompensation } = job.filter ?? {};
  const name = String(failedCompensation ?? failedStep);
  return { consumer: String(machine), name, isCompensation: failedCompensation !== undefined };
}

/** A job's stored action. */
export function parametersOf({ action }: Pick<Worded, "action">): StoredAction {
  return (action ?? {}) as StoredAction;
}

/** What a filter by a fingerprint or a fold matches. */
export function causeFilterText(cause: unknown): string {
  return parseFold(cause) ? "the small causes of one step" : "one cause";
}
