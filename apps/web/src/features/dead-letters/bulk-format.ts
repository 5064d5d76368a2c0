import { REASON_TEXTS } from "@sagascope/core/internal/reasons";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { DRY_RUN_ITEMS_MIN, TYPED_ABOVE } from "@/lib/job-start.ts";
import { countFinishedItems, REPLAY_OUTCOMES } from "@/lib/replay-outcomes.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import type { Tone } from "@/ui/state-table.ts";
import type { Purpose } from "./bulk-purposes.ts";
import { resolutionWarning } from "./letter-format.ts";

/** A frozen set of dead letters. */
export type Selection = RouterOutputs["replayJobs"]["selection"];
export type Job = RouterOutputs["replayJobs"]["get"];

/** The most dead letters archived at once. Limited because each dead letter gets its own audit entry. */
export const ARCHIVED_MAX = 10_000;

const VERBS = {
  replay: "Replay",
  resolve: "Resolve",
  archive: "Archive",
  restore: "Restore",
  assign: "Assign",
} as const satisfies Record<Purpose, string>;

/** For example, `Replay 209 dead letters`. */
export function bulkDialogTitle({
  purpose,
  letters,
}: Pick<Selection, "purpose" | "letters">): string {
  if (purpose === "assign") return `Assign the causes of ${formatPlural(letters, "dead letter")}`;
  const what = `${VERBS[purpose]} ${formatPlural(letters, "dead letter")}`;

  return purpose === "resolve" ? `${what} without a replay` : what;
}

/** The confirm button's label, which repeats the action and the count. */
export function bulkButtonLabel({
  purpose,
  letters,
}: Pick<Selection, "purpose" | "letters">): string {
  return purpose === "assign"
    ? "Assign causes"
    : `${VERBS[purpose]} ${formatPlural(letters, "dead letter")}`;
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
      : warnIfSelected(reasons, reason, `${resolving.risk}. ${resolutionWarning(reason)}`),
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
  dead_lettered: { label: REPLAY_OUTCOMES.dead_lettered.dry, tone: "red" },
  refused: { label: `${REPLAY_OUTCOMES.refused.dry}, and stay open`, tone: "red" },
  failed: { label: "could not be attempted", tone: "red" },
  lost: { label: "unknown: the command was deleted", tone: "amber" },
};

/** A bulk dry run's outcomes so far, successes first. */
export function outcomeLines(
  { outcomes, skipped, sent = 0 }: Pick<Job, "outcomes" | "skipped" | "sent">,
  reasons: Selection["reasons"] = {},
): OutcomeLine[] {
  const order = Object.keys(OUTCOMES);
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
    }))
    .sort((one, other) => order.indexOf(one.outcome) - order.indexOf(other.outcome));
  return skipped === 0
    ? lines
    : [...lines, { outcome: "skipped", label: "already resolved", count: skipped, tone: "faint" }];
}

function compensationLabel(reasons: NonNullable<Selection["reasons"]>): string {
  const isMixed = Object.keys(reasons).length > 1;
  return isMixed ? "would run a compensation or call a service again" : "would run a compensation";
}

/** Why the confirm button is disabled, or undefined if it is enabled. */
export function bulkDisabledReason(form: {
  readonly selection: Pick<Selection, "purpose" | "letters">;
  readonly reason: string;
  readonly typed: string;
  readonly dryRunJob: Pick<Job, "letters" | "open" | "waiting" | "state" | "succeeded"> | undefined;
  readonly isPending: boolean;
  readonly numbersFit: boolean;
}): string | undefined {
  const { selection, reason, typed, dryRunJob, isPending, numbersFit } = form;
  const { purpose, letters } = selection;
  if (letters === 0) return "No dead letters are selected for this action.";
  if (isPending) return "In progress.";
  if ((purpose === "archive" || purpose === "restore") && letters > ARCHIVED_MAX) {
    return `At most ${formatCount(ARCHIVED_MAX)} at once: narrow the filter.`;
  }
  if (purpose === "replay") {
    const needed = Math.min(letters, DRY_RUN_ITEMS_MIN);
    if (dryRunJob === undefined) return "Waiting for the dry run.";
    if (countFinishedItems(dryRunJob) < needed && dryRunJob.state !== "done") {
      return `Waiting for the dry run to check ${formatCount(needed)}.`;
    }
    if (dryRunJob.succeeded === 0) {
      return dryRunJob.state === "done"
        ? "Nothing to replay: no dead letter would succeed."
        : "No dead letter would succeed in the dry run so far.";
    }
    if (!numbersFit) return "A number above is invalid.";
  }
  if (reason.trim() === "") return "Enter a reason.";
  if (letters > TYPED_ABOVE && typed.replaceAll(/[,.\s]/g, "") !== String(letters)) {
    return `Type ${letters} to confirm.`;
  }
  return undefined;
}

/** The CLI command that starts the same bulk replay. */
export function bulkReplayCliCommand(
  { purpose, id, hash }: Pick<Selection, "purpose" | "id" | "hash">,
  pace: {
    readonly canary: string;
    readonly rate: string;
    readonly pauseAt: string;
    readonly canaryWait?: string;
  },
): string | undefined {
  if (purpose !== "replay") return undefined;
  const rate = pace.rate === "" ? "" : ` --rate ${pace.rate}`;
  const wait = pace.canaryWait === undefined ? "" : ` --canary-wait ${pace.canaryWait}s`;
  return `sagascope replay-job start ${id} --hash ${hash} --canary ${pace.canary}${wait}${rate} --pause-at ${pace.pauseAt} --no-dry-run --yes --reason …`;
}
