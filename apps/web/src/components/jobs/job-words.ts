import type { Answer } from "@sagascope/core";
import type { LetterAction, LetterWork } from "@sagascope/core/internal";
import { formatPlural } from "@/lib/format-number.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";

type Job = RouterOutputs["replayJobs"]["get"];

/** What decides a job's words. A job has these fields, and so has a selection or a choice before its job exists. */
export interface Worded {
  readonly kind: Job["kind"];
  /** The number of dead letters or instances. */
  readonly letters: number;
  readonly action?: Job["action"] | LetterAction;
  readonly filter?: Job["filter"];
}

interface Facts {
  /** The count with a noun: `3 instances`. */
  readonly count: (noun: string) => string;
  /** The same with the step, if there is only one: `3 charge calls`. */
  readonly ofStep: (noun: string) => string;
  readonly action: NonNullable<Job["action"]> & LetterAction;
}

interface Words {
  /** The text of the choice, the button and the job. */
  readonly title: (facts: Facts) => string;
  /** What became of an item that succeeded. It also follows "would be". */
  readonly done: string;
}

const RECORDED_AS = {
  kept: "kept",
  undone: "undone by hand",
  "no-effect": "having no effect",
} as const satisfies Record<Answer, string>;

/** The words of every bulk action. A replay has its own row for each thing that it can do; see {@link actionOf}. */
const WORDS = {
  "retry-call": { title: ({ ofStep }) => `Retry ${ofStep("call")}`, done: "retried" },
  "retry-undo": { title: ({ ofStep }) => `Retry ${ofStep("compensation")}`, done: "retried" },
  undo: { title: ({ ofStep }) => `Undo ${ofStep("call")}`, done: "undone" },
  replay: { title: ({ count }) => `Replay ${count("dead letter")}`, done: "processed" },
  resolve: { title: ({ count }) => `Resolve ${count("dead letter")}`, done: "resolved" },
  lookup: { title: ({ ofStep }) => `Ask the provider about ${ofStep("call")}`, done: "looked up" },
  answer: {
    title: ({ ofStep, action: { answer = "kept" } }) =>
      `Record ${ofStep("call")} as ${RECORDED_AS[answer]}`,
    done: "recorded",
  },
  send: {
    title: ({ count, action }) => `Send ${String(action.event)} to ${count("instance")}`,
    done: "sent",
  },
  retry: { title: ({ count }) => `Retry ${count("instance")} now`, done: "retried" },
  resume: { title: ({ count }) => `Resume ${count("instance")}`, done: "resumed" },
  compensate: {
    title: ({ count }) => `Cancel and compensate ${count("instance")}`,
    done: "cancelled",
  },
  cancel: { title: ({ count }) => `Terminate ${count("instance")}`, done: "terminated" },
  restart: { title: ({ count }) => `Restart ${count("saga")}`, done: "restarted" },
  migrate: { title: ({ count }) => `Migrate ${count("instance")}`, done: "migrated" },
} as const satisfies Record<string, Words> & Record<Job["kind"], Words>;

export type JobAction = keyof typeof WORDS;

/** What a job does to its items. */
export function actionOf(job: Omit<Worded, "letters">): JobAction {
  const { work, answer } = parametersOf(job);
  if (job.kind === "resolve" && answer !== undefined) return "answer";
  if (job.kind === "resume" && job.filter?.failedCompensation !== undefined) return "retry-undo";
  if (job.kind !== "replay" || work?.source !== "effect") return job.kind;
  if (work.step?.isCompensation) return "retry-undo";
  return work.reason === "unknown_outcome" ? "undo" : "retry-call";
}

/** `Retry 200 charge calls`. */
export function actionTitle(job: Worded): string {
  const { name } = placeOf(job);
  return WORDS[actionOf(job)].title({
    count: (noun) => formatPlural(job.letters, noun),
    ofStep: (noun) => formatPlural(job.letters, name ? `${name} ${noun}` : noun),
    action: parametersOf(job),
  });
}

/** `retried`, or for a dry run `would be retried`. */
export function doneLabel(job: Omit<Worded, "letters"> & { readonly dryRun: boolean }): string {
  if (job.kind === "lookup" && !job.dryRun) return "found";
  return `${job.dryRun ? "would be " : ""}${WORDS[actionOf(job)].done}`;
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
export function parametersOf({ action }: Pick<Worded, "action">): Facts["action"] {
  return (action ?? {}) as Facts["action"];
}
