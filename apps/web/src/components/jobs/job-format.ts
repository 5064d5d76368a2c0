import { workLabel } from "@sagascope/core/internal/sagas";
import { outcomeWords, replayActionOf } from "@sagascope/core/internal/words";
import { formatCount } from "@/lib/format-number.ts";
import { SEND_STATUS_STYLES } from "@/lib/send-status-styles.ts";
import { sentence } from "@/lib/sentence.ts";
import type { RouterInputs, RouterOutputs } from "@/trpc/react.tsx";
import type { GlyphName } from "@/ui/glyph-shapes.tsx";
import type { Share } from "@/ui/meter.tsx";
import type { Tone } from "@/ui/state-table.ts";
import { actionTitle, causeFilterText, itemOutcome, type Worded } from "./job-words.ts";

/** A bulk operation on dead letters or instances, or a dry run of one. */
export type Job = RouterOutputs["replayJobs"]["get"];
type Item = RouterOutputs["replayJobs"]["items"][number];
/** The filter for a job's item list. */
export type JobItemsTab = NonNullable<RouterInputs["replayJobs"]["items"]["which"]>;

/** The words of the button that started it: `Retry 200 charge calls`. */
export function jobTitle(job: Worded & Pick<Job, "dryRun">): string {
  return `${job.dryRun ? "Dry run: " : ""}${actionTitle(job)}`;
}

interface JobBadge {
  readonly label: string;
  readonly tone: Tone;
  readonly glyph: GlyphName;
}

/** A job's status badge. A finished job is green only if nothing failed and it sent no imported messages. */
export function jobStatusBadge(
  job: Pick<
    Job,
    | "state"
    | "canaryPassed"
    | "succeeded"
    | "failed"
    | "held"
    | "skipped"
    | "dryRun"
    | "failedAgain"
    | "replay"
  > &
    Partial<Pick<Job, "outcomes">>,
): JobBadge {
  const { failedAgain = 0, replay } = job;
  switch (job.state) {
    case "running":
      return job.canaryPassed
        ? { label: "Running", tone: "blue", glyph: "st-active" }
        : { label: "Canary", tone: "teal", glyph: "st-waiting" };
    case "paused":
      return { label: "Paused", tone: "amber", glyph: "st-stuck" };
    case "cancelled":
      return { label: "Cancelled", tone: "plain", glyph: "x" };
    case "done":
      if (failedAgain > 0 && failedAgain === job.succeeded)
        return { ...SEND_STATUS_STYLES["failed-again"], label: "Failed again" };
      if (job.failed + job.held + failedAgain === 0) {
        if (replay) return { ...SEND_STATUS_STYLES[replay.state], label: replay.label };
        const {
          old_key = 0,
          evidence_changed = 0,
          found_pending = 0,
          found_nothing = 0,
          refused = 0,
        } = job.outcomes ?? {};
        if (old_key + evidence_changed + found_pending + found_nothing + refused > 0)
          return {
            label: `${job.succeeded === 0 ? "All" : "Some"} left open`,
            tone: "amber",
            glyph: "alert",
          };
        return job.succeeded === 0 && job.skipped > 0
          ? { label: "All skipped", tone: "plain", glyph: "minus" }
          : { label: "Done", tone: "green", glyph: "st-done" };
      }
      return job.succeeded === 0
        ? { label: job.dryRun ? "Would fail" : "Failed", tone: "red", glyph: "st-failed" }
        : {
            label: job.dryRun ? "Some would fail" : "Partly failed",
            tone: "amber",
            glyph: "alert",
          };
  }
}

/** Whether the job is running or still has items in flight. */
export function isJobInProgress({ state, open }: Pick<Job, "state" | "open">): boolean {
  return state === "running" || open > 0;
}

/** The item counts by status, for the progress bar. */
export function sharesOf(job: Job): readonly Share[] {
  const {
    succeeded,
    failed,
    held,
    skipped,
    open,
    waiting,
    sent = 0,
    failedAgain = 0,
    replay,
  } = job;
  const {
    became_unknown: unknown = 0,
    repaired_elsewhere: elsewhere = 0,
    resolved_without_replay: resolved = 0,
  } = job.outcomes;
  const sends: readonly Share[] = [
    {
      label: replay?.label.toLowerCase() ?? "would be sent",
      count: sent - failedAgain,
      tone: "teal",
    },
    { label: "sent, and failed again", count: failedAgain, tone: "red" },
  ];
  return [
    { label: jobSucceededLabel(job), count: succeeded - sent, tone: "green" },
    ...(sent > 0 ? sends : []),
    { label: failedLabel(job), count: failed - unknown, tone: "red" },
    { label: `with the ${outcomeWords("became_unknown").text}`, count: unknown, tone: "red" },
    { label: "held back", count: held, tone: "amber" },
    {
      label: job.kind === "lookup" ? "still unknown" : "skipped",
      count: skipped - elsewhere - resolved,
      tone: "plain",
    },
    { label: outcomeWords("repaired_elsewhere").text, count: elsewhere, tone: "plain" },
    { label: outcomeWords("resolved_without_replay").text, count: resolved, tone: "plain" },
    { label: inFlightLabel(job), count: open, tone: "blue" },
    { label: "waiting", count: waiting, tone: "faint" },
  ];
}

/** The label for this job's successful items. */
export function jobSucceededLabel({ kind, dryRun }: Pick<Job, "kind" | "dryRun">): string {
  if (dryRun) return "passed";
  if (kind === "lookup") return "found";
  return kind === "resolve" ? "resolved" : "succeeded";
}

/**
 * The label for this job's in-flight items. A restarted saga counts as in flight until it fails again or gets past the
 * step that had failed.
 */
function inFlightLabel({ kind, dryRun }: Pick<Worded, "kind"> & Pick<Job, "dryRun">): string {
  return ["restart", "retry", "undo"].includes(kind) && !dryRun ? "awaiting outcome" : "in flight";
}

function failedLabel({ dryRun }: Pick<Job, "dryRun">): string {
  return dryRun ? "would fail" : "failed";
}

/** Describes the job's auto-pause threshold. */
export function describeAutoPause({ pauseShare }: Pick<Job, "pauseShare">): string {
  if (pauseShare >= 1) return "never";
  return `when more than ${Math.round(pauseShare * 100)} % fail`;
}

/**
 * The item filters with their counts. The `chosen` filter is always included, even if it has no matches or can be
 * selected only by a link.
 */
export function jobItemFilterOptions(
  job: Job,
  chosen: JobItemsTab,
): readonly { readonly value: JobItemsTab; readonly label: string }[] {
  const {
    letters,
    succeeded,
    failed,
    held,
    skipped,
    open,
    waiting,
    sent = 0,
    failedAgain = 0,
  } = job;
  const sentLabel = sent === succeeded ? "sent" : "succeeded or sent";
  const counted: readonly (readonly [JobItemsTab, string, number])[] = [
    ["all", "All", letters],
    ["notThrough", "Unsuccessful", failed + failedAgain + held + skipped],
    ["succeeded", sent > 0 && !job.dryRun ? sentLabel : jobSucceededLabel(job), succeeded],
    ["failedAgain", "Failed again", failedAgain],
    ["failed", failedLabel(job), failed],
    ["held", "Held back", held],
    ["skipped", job.kind === "lookup" ? "Still unknown" : "Skipped", skipped],
    ["open", inFlightLabel(job), open],
    ["waiting", "Waiting", waiting],
  ];
  return counted
    .filter(([value, , count]) =>
      value === "notThrough"
        ? value === chosen
        : count > 0 ||
          value === chosen ||
          value === "all" ||
          value === (sent > 0 && !job.dryRun ? "failedAgain" : "failed"),
    )
    .map(([value, label, count]) => ({
      value,
      label: `${sentence(label)} ${formatCount(count)}`,
    }));
}

const ITEM_STATES: Readonly<Record<string, { readonly label: string; readonly tone: Tone }>> = {
  blocked: { label: "waiting for an earlier dead letter of its subject", tone: "plain" },
  ready: { label: "waiting", tone: "plain" },
  open: { label: "in flight", tone: "blue" },
  succeeded: { label: "succeeded", tone: "green" },
  failed: { label: "failed", tone: "red" },
  held: { label: "held back", tone: "amber" },
  skipped: { label: "skipped", tone: "plain" },
};

/** An item's status label and tone. */
export function jobItemBadge(
  {
    state,
    outcome,
    reason,
    sentAt,
    replay,
  }: Pick<Item, "state" | "outcome" | "reason" | "sentAt" | "replay">,
  job: Omit<Worded, "letters"> & Pick<Job, "dryRun">,
): { readonly label: string; readonly tone: Tone } {
  const { kind, dryRun } = job;
  const appearance = ITEM_STATES[state] ?? { label: state, tone: "plain" as const };
  if (state === "open") return { ...appearance, label: inFlightLabel({ kind, dryRun }) };
  if (outcome === null) return appearance;
  if (replay)
    return { label: replay.label.toLowerCase(), tone: SEND_STATUS_STYLES[replay.state].tone };
  if (sentAt) return { label: itemOutcome(job, "processed", "resend").text, tone: "teal" };
  const { text } = itemOutcome(job, outcome, replayActionOf({ reason }));
  return { label: text, tone: outcome === "unknown" ? "amber" : appearance.tone };
}

/** Describes the filter that selected the job's dead letters. */
export function describeReplayJobFilter(filter: Readonly<Record<string, unknown>>): string {
  const names: Readonly<Record<string, string>> = {
    consumer: "machine",
    reason: "reason",
    eventType: "type",
    subject: "subject with",
    capturedFrom: "captured from",
    capturedBefore: "captured before",
    ids: "selected manually:",
    exceptIds: "all matching except",
    failedIn: "failed in job",
    succeededIn: "would succeed in dry run",
  };
  const parts = Object.entries(filter).map(([name, value]) =>
    name === "cause"
      ? causeFilterText(value)
      : `${names[name] ?? name} ${name === "eventType" ? workLabel(String(value)) : String(value)}`,
  );
  return parts.length === 0 ? "all open dead letters" : parts.join(", ");
}

const EXPLANATIONS: Readonly<Record<string, string>> = {
  held: "An earlier dead letter of this subject failed.",
  skipped: "Already resolved or deleted.",
  failed: "No error was recorded; see the dead letter’s history.",
};

/** Why an item did not succeed: its error, or else an explanation of its status. For a successful item, its notes. */
export function itemDetails(item: {
  readonly state: string;
  readonly outcome: string | null;
  readonly why: string | null;
  readonly notes?: string | null;
}): string | undefined {
  const { explanation } = outcomeWords(item.outcome ?? "");
  return (
    item.why ??
    item.notes ??
    (explanation && `${sentence(explanation)}.`) ??
    EXPLANATIONS[item.state]
  );
}
