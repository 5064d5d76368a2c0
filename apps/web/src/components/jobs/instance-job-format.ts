import { parseFold } from "@sagascope/core/internal/reasons";
import { actionWords } from "@sagascope/core/internal/words";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { BULK_ACTION_KINDS } from "../command/actions.ts";

type Job = RouterOutputs["replayJobs"]["get"];

/** Whether a job acts on instances, not on dead letters. */
export function isInstanceJob({ kind }: { readonly kind: string }): boolean {
  return BULK_ACTION_KINDS.some((one) => one === kind);
}

/** Describes an instance job's action: `Send SHIPPED`, `Migrate to version 2`. */
export function describeJobAction({
  kind,
  action,
}: Pick<Job, "action"> & { readonly kind: string }): string {
  const verb = actionWords(kind).label;
  if (kind === "send") return `Send ${String(action?.event)}`;
  if (kind === "cancel") return `${verb} without compensation`;
  if (kind !== "migrate") return verb;
  return `${verb} to ${action?.version === undefined ? "the current version" : `version ${String(action.version)}`}`;
}

/** The action's remaining parameters, such as its masked payload, as JSON; undefined if it has none. */
export function formatJobParameters({ action }: Pick<Job, "action">): string | undefined {
  const {
    kind: _kind,
    event: _event,
    version: _version,
    work: _work,
    evidence: _evidence,
    ...rest
  } = action ?? {};
  return Object.keys(rest).length === 0 ? undefined : JSON.stringify(rest);
}

const FILTER_NAMES: Readonly<Record<string, string>> = {
  q: "subject",
  failedIn: "failed in job",
  preview: "deploy preview",
  failure: "group of step failures",
  endedBy: "ended by",
  unknownAt: "with an unknown outcome of",
  stoppedAt: "stopped at",
  retrying: "group of retries",
  lookups: "with failing lookups of",
  succeededIn: "would succeed in dry run",
  failedStep: "failed at",
  failedCompensation: "failed while compensating",
  failedWith: "error:",
  subjects: "selected manually:",
  consideredMax: "incomplete: the filter considered only",
};

/** Describes the filter that selected a job's instances. */
export function describeInstanceJobFilter(filter: Job["filter"]): string {
  return Object.entries(filter)
    .filter(([name]) => name !== "children")
    .filter(
      ([name]) => !["failure", "retrying", "cause"].includes(name) || !("failedWith" in filter),
    )
    .map(
      ([name, value]) =>
        `${FILTER_NAMES[name] ?? name} ${parseFold(value) ? "with several causes" : String(value)}`,
    )
    .join(", ");
}

/** Whether a dry run has checked every instance, and each one would fail or be skipped. */
export function isNothingToApply(job: Pick<Job, "letters" | "failed" | "skipped">): boolean {
  return job.failed + job.skipped >= job.letters;
}

/** What a job's items are. */
export function itemNoun(job: Pick<Job, "kind">): string {
  return isInstanceJob(job) ? "instance" : "dead letter";
}
