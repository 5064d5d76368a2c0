import type { CommandRecord } from "../../ports/records.ts";
import type { OperationReport, ReplayReport } from "../letters/replay-report.ts";
import type { InstanceActionKind } from "./instance-action.ts";

/** The outcome of an action on an instance, or its predicted outcome in a dry run. */
export type InstanceOutcome =
  | "processed"
  /** The current state does not handle the event, so nothing changed. */
  | "ignored"
  /** A service call is being retried; the final outcome follows when it ends. */
  | "retrying"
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

const NOTHING: WaitedFor = { calls: [], timers: [] };

/** The empty report that every instance report is built from. */
export function emptyInstanceReport(
  { dryRun, target }: Pick<CommandRecord, "dryRun" | "target">,
  kind: InstanceActionKind,
  at: Date,
): InstanceReport {
  return {
    kind,
    machineId: target.machineId ?? "",
    subject: target.subject ?? "",
    ...(target.letterId !== undefined && { letterId: target.letterId }),
    dryRun,
    at: at.toISOString(),
    outcome: "refused",
    refusals: [],
    warnings: [],
    checks: [],
    transitions: [],
    effects: [],
    publications: [],
    timers: [],
    contextChanges: [],
    branches: [],
    moved: [],
    ended: NOTHING,
    kept: NOTHING,
    resolves: [],
  };
}
