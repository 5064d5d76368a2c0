import { groupBy } from "@sagascope/core/internal/group-by";
import { LEFT_OUT_TEXTS, REASON_TEXTS, reasonTextsOf } from "@sagascope/core/internal/reasons";
import { type OperatorAction, STANDINGS } from "@sagascope/core/internal/words";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { countFinishedItems, DRY_RUN_ITEMS_MIN, TYPED_ABOVE } from "@/lib/job-start.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import type { Share } from "@/ui/meter.tsx";
import { STANDING_STYLES } from "../command/verdict.ts";
import { isInstanceJob } from "./instance-job-format.ts";
import { itemOutcome, type Worded } from "./job-words.ts";

/** A frozen set of dead letters. */
export type Selection = RouterOutputs["replayJobs"]["selection"];
export type Job = RouterOutputs["replayJobs"]["get"];

/** A frozen set of dead letters or instances that a job can be started on. */
export interface JobSelection
  extends Worded,
    Pick<Selection, "id" | "hash" | "reasons">,
    Partial<Pick<Selection, "kinds" | "moreKinds">> {}

/** Instances have none of the kinds and reasons of dead letters. */
export function ofInstances(selection: Worded & Pick<Selection, "id" | "hash">): JobSelection {
  return { ...selection, kinds: [], reasons: {} };
}

/** The most dead letters archived at once. Limited because each dead letter gets its own audit entry. */
const ARCHIVED_MAX = 10_000;

/** Warns about the dry run's limits if the selection contains, or may contain, dead letters of relays or feeds. */
export function relayDeliveryWarning(selection: {
  readonly kinds?: readonly { readonly source: string }[] | undefined;
}): string | undefined {
  const { kinds } = selection;
  if (kinds && !kinds.some(({ source }) => source === "relay" || source === "feed")) {
    return undefined;
  }
  return "Dead letters of relays and feeds are delivered individually. The dry run does not contact the destination, so it cannot predict whether they are accepted. If a worker crashes during a delivery, or the result cannot be recorded immediately, that event may arrive twice with the same id.";
}

/** Warnings about selected dead letters whose replay is not a plain retry. */
export function reasonWarnings({ reasons }: Pick<Selection, "reasons">): readonly string[] {
  return warnOfReasons(reasons, ({ replay }) => replay);
}

/** One sentence for each distinct warning. If the selection's reasons are unknown, it may have any. */
function warnOfReasons(
  reasons: Selection["reasons"],
  warningOf: (texts: ReturnType<typeof reasonTextsOf>) => string | undefined,
): string[] {
  const selected = groupBy(Object.keys(reasons ?? REASON_TEXTS), (one) =>
    warningOf(reasonTextsOf(one)),
  );
  return [...selected].flatMap(([warning, alike]) => {
    const count = alike.reduce((sum, one) => sum + (reasons?.[one] ?? 0), 0);
    const which = reasons ? formatPlural(count, "dead letter") : "any dead letter";
    return warning ? `For ${which} with the reason ${alike.join(" or ")}, ${warning}.` : [];
  });
}

/** What resolving a selection discards or leaves undone. */
export function resolveWarning({ reasons }: Pick<Selection, "reasons">): string | undefined {
  return warnOfReasons(reasons, ({ resolving }) => `resolving ${resolving}`).join(" ") || undefined;
}

/** Describes the matching dead letters that a bulk replay leaves out. */
export function describeLeftOut(leftOut: Readonly<Record<string, number>>): readonly string[] {
  return Object.entries(leftOut).map(
    ([source, count]) => `${formatCount(count)} ${LEFT_OUT_TEXTS[source] ?? `of source ${source}`}`,
  );
}

/** A bulk dry run's outcomes so far, successes first. */
export function outcomeLines(
  job: Pick<Job, "outcomes" | "skipped" | "sent"> & Omit<Worded, "letters">,
  reasons: Selection["reasons"] = {},
): Share[] {
  const { outcomes, sent = 0 } = job;
  const { processed = 0, old_key = 0, evidence_changed = 0, refused = 0, ignored = 0 } = outcomes;
  const line = (outcome: string, count: number, action?: OperatorAction) => ({
    ...itemOutcome({ ...job, dryRun: true }, outcome, action),
    count,
  });
  const undoes = "unknown_outcome" in reasons;
  const isMixed = undoes && job.kind === "replay" && Object.keys(reasons).length > 1;
  const unchanged = job.kind === "lookup" ? refused : job.kind === "retry" ? ignored : 0;
  const lines = [
    // The stored outcomes count a sent imported message as processed.
    ...Object.entries({ ...outcomes, processed: processed - sent }).map(([outcome, count]) => ({
      ...line(outcome, count, undoes && !isMixed ? "undo-step" : undefined),
      ...(isMixed && outcome === "retrying" && { text: "would be undone or retried" }),
    })),
    line("processed", Math.min(sent, processed), "resend"),
    line(
      isInstanceJob(job) ? "changed since, and skipped" : "already resolved",
      job.skipped - old_key - evidence_changed - unchanged,
    ),
  ];
  return lines
    .filter(({ count }) => count > 0)
    .sort((one, other) => STANDINGS.indexOf(one.standing) - STANDINGS.indexOf(other.standing))
    .map(({ text, count, standing }) => ({
      label: text,
      count,
      tone: STANDING_STYLES[standing].tone,
    }));
}

/** Why the confirm button is disabled, or undefined if it is enabled. */
export function bulkDisabledReason(form: {
  readonly selection: { readonly purpose: string; readonly letters: number };
  /** By default, only a replay needs a dry run. */
  readonly needsDryRun?: boolean;
  readonly typedAbove?: number;
  readonly reason: string;
  readonly typed: string;
  readonly dryRunJob:
    | (Pick<Job, "letters" | "open" | "waiting" | "state" | "succeeded"> &
        Partial<Pick<Job, "outcomes">>)
    | undefined;
  readonly isPending: boolean;
  readonly numbersFit: boolean;
}): string | undefined {
  const { selection, reason, typed, dryRunJob, isPending, numbersFit } = form;
  const { purpose, letters } = selection;
  const { needsDryRun = purpose === "replay", typedAbove = TYPED_ABOVE } = form;
  if (letters === 0) return "Nothing is selected for this action.";
  if (isPending) return "In progress.";
  if ((purpose === "archive" || purpose === "restore") && letters > ARCHIVED_MAX) {
    return `At most ${formatCount(ARCHIVED_MAX)} at once: narrow the filter.`;
  }
  if (needsDryRun) {
    const needed = Math.min(letters, DRY_RUN_ITEMS_MIN);
    if (dryRunJob === undefined) return "Waiting for the dry run.";
    if (countFinishedItems(dryRunJob) < needed && dryRunJob.state !== "done") {
      return `Waiting for the dry run to check ${formatCount(needed)}.`;
    }
    if (dryRunJob.succeeded === 0) {
      if (dryRunJob.outcomes?.old_key)
        return "Their keys have expired, so they are left out. Check their provider first.";
      return dryRunJob.state === "done"
        ? "Nothing to do: none would succeed."
        : "None would succeed in the dry run so far.";
    }
    if (!numbersFit) return "A number under Advanced is invalid.";
  }
  if (reason.trim() === "") return "Enter a reason.";
  if (letters > typedAbove && typed.replaceAll(/[,.\s]/g, "") !== String(letters)) {
    return `Type ${letters} to confirm.`;
  }
  return undefined;
}

/** The CLI command that starts the same job. */
export function bulkReplayCliCommand(
  { id, hash }: Pick<JobSelection, "id" | "hash">,
  pace: {
    readonly canary: string;
    readonly rate: string;
    readonly pauseAt: string;
    readonly canaryWait?: string;
  },
  includeOldKeys = false,
): string {
  const rate = pace.rate === "" ? "" : ` --rate ${pace.rate}`;
  const wait = pace.canaryWait === undefined ? "" : ` --canary-wait ${pace.canaryWait}s`;
  const old = includeOldKeys ? " --include-old-keys" : "";
  return `sagascope replay-job start ${id} --hash ${hash} --canary ${pace.canary}${wait}${rate} --pause-at ${pace.pauseAt}${old} --no-dry-run --yes --reason …`;
}
