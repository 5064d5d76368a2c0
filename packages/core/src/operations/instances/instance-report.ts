import type { CommandRecord } from "../../ports/records.ts";
import type { StepCommit } from "../../ports/step-commit.ts";
import { emptyReport, type OperationReport, type ReplayReport } from "../letters/replay-report.ts";
import type { InstanceActionKind } from "./instance-action.ts";

/** The outcome of an action on an instance, or its predicted outcome in a dry run. */
export type InstanceOutcome =
  | "processed"
  /** The current state does not handle the event, so nothing changed. */
  | "ignored"
  /** A service call is being retried; the final outcome follows when it ends. */
  | "retrying"
  /** The provider has accepted the call, and decides later. */
  | "pending"
  | "dead_lettered"
  /** The call was aborted before its service responded. */
  | "cancelled"
  /** The action passed its checks but could not be executed, or the retried call failed and the instance moved on. */
  | "failed"
  /** A job left the instance out, because the action would repeat an old idempotency key. */
  | "old_key"
  | "refused";

/** Pending work: calls by name, timers by label. */
export interface WaitedFor {
  readonly calls: readonly { readonly src: string; readonly ref: string }[];
  readonly timers: readonly { readonly label: string }[];
}

/** The full report of an action on an instance, dry run or real. All values are redacted. */
export interface InstanceReport extends OperationReport {
  readonly kind: InstanceActionKind;
  readonly machineId: string;
  readonly outcome: InstanceOutcome;
  /** Set if the replay of this dead letter resumed a child saga. */
  readonly letterId?: string;
  /** The revision that the instance is restored to. */
  readonly fromRevision?: number;
  /** For a restart, the step at which the saga had failed. */
  readonly failedStep?: string;
  /** The old and new chart versions, if the version changes. */
  readonly versions?: { readonly from: string; readonly to: string };
  /** How active states map to the new version. */
  readonly moved: readonly { readonly from: string; readonly to: string }[];
  /** Calls and timers that the action cancels. */
  readonly ended: WaitedFor;
  /** Calls and timers that continue unchanged. */
  readonly kept: WaitedFor;
  /** The ids of the dead letters that the action resolves. */
  readonly resolves: readonly string[];
}

/** The result of an operator command. */
export type CommandReport = ReplayReport | InstanceReport;

/** A command's report and, unless the command is a dry run, its commit. */
export interface CommandPlan<Report extends CommandReport = CommandReport> {
  readonly report: Report;
  /** Absent if only the report needs to be stored. */
  readonly commit: StepCommit | undefined;
  /** Set if the command was already executed and is waiting for its service call, so there is no result yet. */
  readonly isUnderWay?: true;
}

/** How a report names calls and timers. */
export function waitedFor(calls: WaitedFor["calls"], timers: WaitedFor["timers"] = []): WaitedFor {
  return {
    calls: calls.map(({ src, ref }) => ({ src, ref })),
    timers: timers.map(({ label }) => ({ label })),
  };
}

/** The empty report that every instance report is built from. */
export function emptyInstanceReport(
  { dryRun, target }: Pick<CommandRecord, "dryRun" | "target">,
  kind: InstanceActionKind,
  at: Date,
): InstanceReport {
  const { machineId = "", subject = "", letterId } = target;
  const { letterId: _none, ...empty } = emptyReport({ id: "", subject }, dryRun, at);
  const work = { moved: [], ended: waitedFor([]), kept: waitedFor([]), resolves: [] };
  const ofLetter = letterId !== undefined && { letterId };
  return { kind, machineId, ...ofLetter, ...empty, outcome: "refused", ...work };
}
