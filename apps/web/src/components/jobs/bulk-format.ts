import { REASON_TEXTS } from "@sagascope/core/internal/reasons";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { DRY_RUN_ITEMS_MIN, TYPED_ABOVE } from "@/lib/job-start.ts";
import { countFinishedItems, REPLAY_OUTCOMES } from "@/lib/replay-outcomes.ts";
import { sentence } from "@/lib/sentence.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import type { Tone } from "@/ui/state-table.ts";
import { isInstanceJob } from "./instance-job-format.ts";
import { actionOf, actionTitle, doneLabel, type Worded } from "./job-words.ts";

/** A frozen set of dead letters. */
export type Selection = RouterOutputs["replayJobs"]["selection"];
export type Job = RouterOutputs["replayJobs"]["get"];

/** A frozen set of dead letters or instances that a job can be started on. */
export interface JobSelection
  extends Worded,
    Pick<Selection, "id" | "hash" | "reasons">,
    Partial<Pick<Selection, "kinds" | "moreKinds">> {}

/** @param selection - frozen for a replay, a resolution or a lookup */
export function ofLetters(selection: Selection): JobSelection {
  const { purpose } = selection;
  return { ...selection, kind: purpose === "resolve" || purpose === "lookup" ? purpose : "replay" };
}

/** Instances have none of the kinds and reasons of dead letters. */
export function ofInstances(selection: Worded & Pick<Selection, "id" | "hash">): JobSelection {
  return { ...selection, kinds: [], reasons: {} };
}

/** The most dead letters archived at once. Limited because each dead letter gets its own audit entry. */
export const ARCHIVED_MAX = 10_000;

type Titled = Pick<Selection, "purpose" | "letters" | "action">;

/** For example, `Retry 209 charge calls`. */
export function bulkDialogTitle(selection: Titled): string {
  const { purpose, letters, action } = selection;
  if (purpose === "assign") return `Assign the causes of ${formatPlural(letters, "dead letter")}`;
  const isBare = purpose === "resolve" && action?.answer === undefined;
  return `${bulkButtonLabel(selection)}${isBare ? " without a replay" : ""}`;
}

/** The confirm button's label, which repeats the action and the count. */
export function bulkButtonLabel({ purpose, letters, action }: Titled): string {
  if (purpose === "assign") return "Assign causes";
  if (purpose === "replay" || purpose === "resolve" || purpose === "lookup")
    return actionTitle({ kind: purpose, letters, action });
  return `${sentence(purpose)} ${formatPlural(letters, "dead letter")}`;
}

const SOURCES: Readonly<Record<string, string>> = {
  state: "captured from chart states: resume their instances instead",
};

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
  return Object.entries(REASON_TEXTS).flatMap(([reason, { replay }]) =>
    replay === null ? [] : warnIfSelected(reasons, reason, `${replay}.`),
  );
}

function warnIfSelected(reasons: Selection["reasons"], reason: string, warning: string): string[] {
  const count = reasons?.[reason];
  if (reasons !== undefined && count === undefined) return [];
  const which = count === undefined ? "any dead letter" : formatPlural(count, "dead letter");
  return [`For ${which} with the reason ${reason}, ${warning}`];
}

/** A warning if resolving a selection would leave steps uncompensated or sagas stuck. */
export function resolveWarning({ reasons }: Pick<Selection, "reasons">): string | undefined {
  const warnings = Object.entries(REASON_TEXTS).flatMap(([reason, { resolving }]) =>
    resolving === null
      ? []
      : warnIfSelected(reasons, reason, `${resolving.risk}. Resolving ${resolving.warning}.`),
  );
  return warnings.length === 0 ? undefined : warnings.join(" ");
}

/** Describes the matching dead letters that a bulk replay skips, one line per source. */
export function describeLeftOut(leftOut: Readonly<Record<string, number>>): readonly string[] {
  return Object.entries(leftOut).map(
    ([source, count]) => `${formatCount(count)} ${SOURCES[source] ?? `of source ${source}`}`,
  );
}

/** One outcome of a bulk dry run. */
export interface OutcomeLine {
  readonly outcome: string;
  readonly label: string;
  readonly count: number;
  readonly tone: Tone;
}

const OUTCOMES: Readonly<Record<string, { readonly label: string; readonly tone: Tone }>> = {
  processed: { label: REPLAY_OUTCOMES.processed.dry, tone: "green" },
  sent: { label: "would be sent", tone: "teal" },
  retrying: { label: REPLAY_OUTCOMES.retrying.dry, tone: "teal" },
  requested: { label: REPLAY_OUTCOMES.requested.dry, tone: "teal" },
  duplicate: { label: REPLAY_OUTCOMES.duplicate.dry, tone: "faint" },
  ignored: { label: `${REPLAY_OUTCOMES.ignored.dry}, and stay open`, tone: "amber" },
  old_key: { label: REPLAY_OUTCOMES.old_key.dry, tone: "amber" },
  dead_lettered: { label: REPLAY_OUTCOMES.dead_lettered.dry, tone: "red" },
  refused: { label: `${REPLAY_OUTCOMES.refused.dry}, and stay open`, tone: "red" },
  failed: { label: "could not be attempted", tone: "red" },
  lost: { label: "unknown: the command was deleted", tone: "amber" },
};

/** A bulk dry run's outcomes so far, successes first. */
export function outcomeLines(
  job: Pick<Job, "outcomes" | "skipped" | "sent"> & Omit<Worded, "letters">,
  reasons: Selection["reasons"] = {},
): OutcomeLine[] {
  const { outcomes, sent = 0 } = job;
  const unasked = job.kind === "lookup" ? (outcomes.refused ?? 0) : 0;
  const skipped = job.skipped - (outcomes.old_key ?? 0) - unasked;
  const order = Object.keys(OUTCOMES);
  const isMixed = actionOf(job) === "replay";
  // The stored outcomes count a sent imported message as processed, so separate the two here.
  const { processed = 0 } = outcomes;
  const counts = { ...outcomes, processed: processed - sent, sent: Math.min(sent, processed) };
  const lines = Object.entries(counts)
    .filter(([, count]) => count > 0)
    .map(([outcome, count]) => ({
      outcome,
      count,
      ...(OUTCOMES[outcome] ?? { label: outcome, tone: "plain" as const }),
      ...(outcome === "retrying" &&
        "unknown_outcome" in reasons && { label: compensationLabel(reasons) }),
      ...(!isMixed &&
        ["processed", "retrying"].includes(outcome) && {
          label: doneLabel({ ...job, dryRun: true }),
        }),
      ...(unasked > 0 && outcome === "refused" && { label: "cannot be looked up" }),
      ...(isInstanceJob(job) && outcome === "refused" && { label: REPLAY_OUTCOMES.refused.dry }),
    }))
    .sort((one, other) => order.indexOf(one.outcome) - order.indexOf(other.outcome));
  return skipped === 0
    ? lines
    : [
        ...lines,
        {
          outcome: "skipped",
          label: isInstanceJob(job) ? "changed since, and skipped" : "already resolved",
          count: skipped,
          tone: "faint",
        },
      ];
}

function compensationLabel(reasons: NonNullable<Selection["reasons"]>): string {
  const isMixed = Object.keys(reasons).length > 1;
  return isMixed ? "would run a compensation or call a service again" : "would run a compensation";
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
        return "Their keys are old, so they are left out. Open each one, and check its provider.";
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
  { kind, id, hash }: Pick<JobSelection, "kind" | "id" | "hash">,
  pace: {
    readonly canary: string;
    readonly rate: string;
    readonly pauseAt: string;
    readonly canaryWait?: string;
  },
  includeOldKeys = false,
): string | undefined {
  if (kind === "resolve") return undefined;
  const rate = pace.rate === "" ? "" : ` --rate ${pace.rate}`;
  const wait = pace.canaryWait === undefined ? "" : ` --canary-wait ${pace.canaryWait}s`;
  const old = includeOldKeys ? " --include-old-keys" : "";
  return `sagascope replay-job start ${id} --hash ${hash} --canary ${pace.canary}${wait}${rate} --pause-at ${pace.pauseAt}${old} --no-dry-run --yes --reason …`;
}
