import { maskKeptErrors } from "../../instances/actors/error-masks.ts";
import type { StepResult } from "../../instances/step-result.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { isError } from "../../kernel/realm.ts";
import { describeThrown } from "../../kernel/thrown.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import type { StepCause } from "../../planner/build-step-commit.ts";
import type { MachineLookup } from "../../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../../planner/plan-environment.ts";
import { withoutContradictedUndos } from "../../planner/saga/contradicted-step.ts";
import type {
  CommandRecord,
  InstanceRecord,
  InstanceWork,
  SagaPast,
  Seen,
} from "../../ports/records.ts";
import {
  type AuditEntry,
  commandFinished,
  type StepCommit,
  settleOnly,
} from "../../ports/step-commit.ts";
import { quotedStates } from "../../sagas/saga-labels.ts";
import { instanceTarget } from "../commands/command-request.ts";
import { describeStep } from "../describe-step.ts";
import { type Finding, finding, statusText, summarizeFindings } from "../findings.ts";
import type { Family } from "./family.ts";
import type { InstanceAction } from "./instance-action.ts";
import {
  type CommandPlan,
  emptyInstanceReport,
  type InstanceReport,
  type WaitedFor,
  waitedFor,
} from "./instance-report.ts";
import { maskFindings } from "./mask-findings.ts";

/** An operator command on an instance, with everything loaded to plan it. */
export interface ActionContext<Action extends InstanceAction = InstanceAction> {
  readonly env: PlanEnvironment;
  readonly command: CommandRecord;
  readonly action: Action;
  readonly instance: InstanceRecord;
  /** The instance's compiled chart version, or the reason why this worker cannot run it. */
  readonly lookup: MachineLookup;
  readonly work: InstanceWork;
  readonly past?: SagaPast | undefined;
  /** Set for a saga. */
  readonly read?: SagaLedger | undefined;
  readonly family?: Family;
  /** How many other descendants the command resumes too, if `instance` is a descendant of its target. */
  readonly furtherCauses?: number;
  readonly target?: CheckedTarget;
  /** The result of `checkKeys`. */
  readonly ofKeys?: readonly Finding[];
}

/** The result of `checkTarget`. */
export interface CheckedTarget {
  /** Only refusals. */
  readonly findings: readonly Finding[];
  /** For a dry run: the facts that it was planned on. */
  readonly seen?: Seen | undefined;
}

/** An {@link ActionContext} before its action is chosen. */
export type Situation = Omit<ActionContext, "action">;

export type InstancePlan = CommandPlan<InstanceReport>;

/** The checks that apply to every action. */
export function commonFindings({
  env,
  command,
  action,
  instance,
  target,
  ofKeys = [],
}: ActionContext): readonly Finding[] {
  const { ifRevision } = action;
  const reason = (command.reason ?? "").trim();
  return [
    ...(target?.findings ?? []),
    ...ofKeys,
    ...maskFindings(env, action, instance),
    ...(command.dryRun || reason !== ""
      ? []
      : [finding("Reason", "refusal", "a reason is required")]),
    ...(ifRevision === undefined || ifRevision === instance.revision
      ? []
      : [
          finding(
            "Revision",
            "refusal",
            `the instance is now at revision ${instance.revision}, not ${ifRevision}: check its state and try again`,
          ),
        ]),
  ];
}

/** States of the instance for a finding. A saga's have the names of its steps. */
export function statesText(
  { lookup }: Pick<ActionContext, "lookup">,
  states: readonly string[],
): string {
  return quotedStates(states, lookup.kind === "found" ? lookup.runtime.saga : undefined);
}

/** Check that the instance is still active. */
export function activeFinding(situation: ActionContext): Finding {
  const { status, states } = situation.instance;
  return status === "active"
    ? finding("Instance", "fine", `the instance is in ${statesText(situation, states)}`)
    : finding(
        "Instance",
        "refusal",
        `${statusText(status)}: diagnose it to see what can still be done`,
      );
}

/** Check that this worker has the chart version. */
export function versionFinding(lookup: MachineLookup): Finding {
  return lookup.kind === "found"
    ? finding("Version", "fine", `on version ${lookup.runtime.version}`)
    : finding("Version", "refusal", lookup.why);
}

/** The checks of an action that runs the code of an active instance. */
export function runningFindings(situation: ActionContext): readonly Finding[] {
  return [...commonFindings(situation), activeFinding(situation), versionFinding(situation.lookup)];
}

/** An action's initial report, with the given findings. */
export function reportOf(
  { env, command, action, instance, lookup, target, furtherCauses = 0 }: ActionContext,
  findings: readonly Finding[],
): InstanceReport {
  const { machineId, subject } = instance;
  const isDescendant = subject !== command.target.subject;
  const others =
    furtherCauses === 0
      ? ""
      : `, and on ${furtherCauses} more that ${furtherCauses === 1 ? "has" : "have"} stopped`;
  const passedOn = `the cause is in a child saga '${machineId}', so this acts on it${others}; a parent that it has stopped then continues by itself`;
  return {
    ...emptyInstanceReport(command, action.kind, env.clock.now()),
    ...(isDescendant && { cause: { machineId, subject } }),
    ...(target?.seen && { seen: target.seen }),
    ...(lookup.kind === "found" ? { machineVersion: lookup.runtime.version } : {}),
    before: { revision: instance.revision, states: instance.states },
    ...summarizeFindings(
      isDescendant ? [finding("Child", "fine", passedOn), ...findings] : findings,
      (action.kind === "restart" || action.kind === "undo") && action.force === true,
    ),
  };
}

/** The plan for a command that was refused or failed. A real command is audited; a dry run only returns its report. */
export function refusedPlan(
  command: CommandRecord,
  report: InstanceReport,
  outcome: "refused" | "failed" = "refused",
): InstancePlan {
  const reported = { ...report, outcome };
  if (command.dryRun) return { report: reported, commit: undefined };
  const detail: JsonObject = reported.error === undefined ? {} : { error: reported.error.message };
  const commit = settleOnly(report, [commandFinished(command, outcome, reported)]);
  const audit = auditOf(command, reported, { refusals: reported.refusals, ...detail });
  return { report: reported, commit: { ...commit, audit: [audit] } };
}

/** The plan for a command whose step threw. */
export function failedPlan(
  situation: ActionContext,
  report: InstanceReport,
  error: unknown,
  restored?: unknown,
): InstancePlan {
  const failure = failureOf(situation, error, restored);
  return refusedPlan(situation.command, { ...report, error: failure }, "failed");
}

/** A report with what an operator's step does. */
export function withStep(
  { env, instance, lookup }: ActionContext,
  report: InstanceReport,
  taken: StepResult,
): InstanceReport {
  const step =
    lookup.kind === "found" ? withoutContradictedUndos(env, lookup.runtime, taken) : taken;
  const outcome = "processed";
  return {
    ...report,
    ...describeStep(env, instance.machineId, instance, { outcome, step }),
    outcome,
  };
}

/**
 * The plan for a command that succeeded. A real command is settled and audited in its commit; a dry run only returns
 * its report.
 */
export function donePlan(
  command: CommandRecord,
  report: InstanceReport,
  commit: StepCommit,
  detail: JsonObject = {},
): InstancePlan {
  if (command.dryRun) return { report, commit: undefined };
  return {
    report,
    commit: {
      ...commit,
      settlements: [...commit.settlements, commandFinished(command, "done", report)],
      audit: [...auditsOf(command, report, detail), ...lettersAudit(command, report)],
    },
  };
}

/** Audit each resolved dead letter too, so that its history shows who resolved it. */
function lettersAudit(command: CommandRecord, report: InstanceReport): readonly AuditEntry[] {
  return report.resolves.map((id) => ({
    ...auditOf(command, report, {}),
    target: `dead letter ${id}`,
    outcome: "resolved",
  }));
}

/** The audit entries of an applied command: for its target, and for the descendant that it acted on. */
export function auditsOf(
  command: CommandRecord,
  report: InstanceReport,
  detail: JsonObject,
): readonly AuditEntry[] {
  const { cause } = report;
  if (cause === undefined) return [auditOf(command, report, detail)];
  return [
    auditOf(command, { ...report, before: undefined, after: undefined }, { cause }),
    auditOf(command, { ...report, ...cause }, detail),
  ];
}

/** The audit entry for a command's outcome. */
export function auditOf(
  command: CommandRecord,
  report: InstanceReport,
  detail: JsonObject,
): AuditEntry {
  const { machineId, subject, before, after } = report;
  return {
    actor: command.actor,
    action: report.kind,
    target: instanceTarget(report),
    ...(command.reason === undefined ? {} : { reason: command.reason }),
    outcome: report.outcome,
    detail: {
      commandId: command.id,
      ...(command.parameters.afterChild !== undefined && { isFollowUp: true }),
      machineId,
      subject,
      ...(before === undefined ? {} : { revision: before.revision, from: before.states }),
      ...(after === undefined ? {} : { to: after.states }),
      ...detail,
    },
  };
}

/** The open service calls and timers that a step stops by exiting their states. */
export function endedBy(step: StepResult, work: InstanceWork): WaitedFor {
  const { stoppedEffects, stoppedTimers } = step;
  return waitedFor(
    work.calls.filter(({ kind, ref }) => kind === "invoke" && stoppedEffects.includes(ref)),
    work.timers.filter(({ ref }) => stoppedTimers.includes(ref)),
  );
}

/**
 * The error of a step that threw. Secrets from the instance, the operator's payload or a restored step are masked in
 * it.
 */
export function failureOf(
  { env, command, instance }: Pick<ActionContext, "env" | "command" | "instance">,
  error: unknown,
  restored?: unknown,
): InstanceReport["error"] {
  const cause = isError(error) && isError(error.cause) ? error.cause : error;
  const { name, message } = describeThrown(cause);
  const known = [command.parameters, instance.snapshot, restored];
  const scrub = (text: string) =>
    env.capture.shown.scrub(maskKeptErrors(text, instance.snapshot), instance.machineId, known);
  return { name: scrub(name), message: scrub(message) };
}

/**
 * The cause of a step that an operator requested. Events that follow from it are attributed to the last envelope that
 * the instance consumed.
 */
export function causeOf({ command, instance, work }: ActionContext, event: string): StepCause {
  return {
    kind: "command",
    id: command.id,
    event,
    causeEventId: work.causeEventId ?? instance.correlationId,
    causeDepth: 0, // Reset because an operator started this chain of events, so it is not a loop between machines.
    correlationId: instance.correlationId,
  };
}
