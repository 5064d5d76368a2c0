import type { DecodedEnvelope, Dedup } from "../dispatcher/batches/delivery-work.ts";
import type { Plan } from "../dispatcher/planning/plan.ts";
import { planDelivery } from "../dispatcher/planning/plan-delivery.ts";
import type { PlanEnvironment } from "../dispatcher/planning/plan-environment.ts";
import type { JsonObject } from "../kernel/json.ts";
import type { CommandRecord, InstanceRecord, LetterRecord } from "../ports/records.ts";
import { type Settlement, type StepCommit, settleOnly } from "../ports/step-commit.ts";
import { checkReplay, type ReplayOriginal } from "./check-replay.ts";
import { describeStep } from "./describe-step.ts";
import type { LetterEdit } from "./edited-original.ts";
import { emptyReport, type ReplayOutcome, type ReplayReport } from "./replay-report.ts";
import type { ReplayTarget } from "./replay-target.ts";

/** An envelope's dead letter, with everything loaded to plan its replay. */
export interface EnvelopeReplay {
  readonly command: CommandRecord;
  readonly letter: LetterRecord;
  readonly original: ReplayOriginal;
  /** The decoded envelope; undefined if there is no original. */
  readonly decoded: DecodedEnvelope | undefined;
  /** The machine that dead-lettered the envelope, or the machine that its type is now routed to. */
  readonly target: ReplayTarget;
  readonly instance: InstanceRecord | undefined;
  readonly receipt: { readonly fingerprint: string } | undefined;
  readonly dedup: Dedup;
  /** The edit applied to the envelope before the replay. */
  readonly edit?: LetterEdit;
}

/** A replay's report and, for a real replay, its commit. */
export interface ReplayPlan {
  readonly report: ReplayReport;
  readonly commit: StepCommit | undefined;
  /** Set if the command was already executed and is waiting for its service call, so there is no result yet. */
  readonly isUnderWay?: true;
}

const OUTCOMES: Readonly<Record<Plan["outcome"], ReplayOutcome>> = {
  processed: "processed",
  duplicate: "duplicate",
  ignored: "ignored",
  retry: "dead_lettered",
  dead_lettered: "dead_lettered",
  held: "refused",
};

/**
 * Run a dead letter's envelope through the production planner, on the current chart and snapshot. A dry run is the same
 * plan without its commit. There is a single attempt: a replay that fails adds an occurrence to its dead letter.
 */
export function planEnvelopeReplay(env: PlanEnvironment, replay: EnvelopeReplay): ReplayPlan {
  const { command, letter, original, decoded, target } = replay;
  const now = env.clock.now();
  const base = emptyReport(letter, command.dryRun, now);
  const checks = checkReplay(env, replay);
  if (
    checks.refusals.length > 0 ||
    original.kind === "none" ||
    !decoded ||
    target.kind === "none"
  ) {
    const report = { ...base, ...checks };
    return { report, commit: refusedCommit(command, letter, report) };
  }
  const text = original.text;
  const plan = planDelivery(
    env,
    {
      decoded,
      delivery: {
        sink: target.machine,
        subject: letter.subject,
        topic: letter.topic ?? "",
        envelope: text,
        event: target.event,
        attempts: 0,
        errors: [],
      },
      instance: replay.instance,
      receipt: replay.receipt,
      dedup: replay.dedup,
      attemptsMax: 1,
    },
    { done: [], retry: () => [] },
  );
  // A successful replay within a bulk job reports only its outcome: the step is in the instance's history, and
  // describing it again is expensive.
  const isRoutine =
    !command.dryRun && command.parameters.jobId !== undefined && plan.outcome === "processed";
  // `Object.assign` because Node 20 is slow at overriding fields after a spread, and a bulk replay does this for every
  // dead letter.
  const report: ReplayReport = Object.assign(
    base,
    checks,
    { outcome: OUTCOMES[plan.outcome] },
    plan.why === undefined ? {} : { refusals: [plan.why] },
    replay.edit === undefined
      ? {}
      : { edit: { envelopeId: replay.edit.envelope.id, changes: replay.edit.changes } },
    { machineId: target.machine },
    isRoutine
      ? { checks: checks.checks.filter(({ ok }) => !ok) }
      : describeStep(env, target.machine, replay.instance, plan),
  );
  if (command.dryRun) return { report, commit: undefined };
  return { report, commit: realCommit(replay, plan, report) };
}

/** The fields that identify a dead letter. */
type LetterIdentity = Pick<LetterRecord, "id" | "consumer" | "subject" | "envelopeId">;

/** The commit for a refused replay. A real replay is settled and audited; a dry run has no commit. */
export function refusedCommit(
  command: CommandRecord,
  letter: LetterIdentity,
  report: ReplayReport,
): StepCommit | undefined {
  if (command.dryRun) return undefined;
  const settlement: Settlement = {
    kind: "command-finished",
    commandId: command.id,
    status: "refused",
    result: report,
  };
  return settleOnly({ machineId: letter.consumer, subject: letter.subject }, [settlement], {
    audit: [auditEntry(command, letter, "refused", { refusals: report.refusals })],
  });
}

function realCommit(replay: EnvelopeReplay, plan: Plan, report: ReplayReport): StepCommit {
  const { command, letter } = replay;
  const resolved = plan.outcome === "processed" || plan.outcome === "duplicate";
  const lane = { machineId: report.machineId ?? letter.consumer, subject: letter.subject };
  const settlements: Settlement[] = [
    {
      kind: "command-finished",
      commandId: command.id,
      status: plan.outcome === "held" ? "refused" : "done",
      result: report,
    },
    ...(resolved
      ? [
          {
            kind: "letter-resolved" as const,
            letterId: letter.id,
            resolution: resolutionOf(replay),
          },
        ]
      : []),
  ];
  const detail = {
    forced: command.force,
    warnings: report.warnings,
    ...(report.edit === undefined ? {} : { edit: JSON.parse(JSON.stringify(report.edit)) }),
  };
  const commit = plan.commit ?? settleOnly(lane, []);
  return {
    ...commit,
    events: [...recordOf(replay, report), ...commit.events],
    settlements,
    audit: [auditEntry(command, letter, report.outcome, detail)],
  };
}

/**
 * The event row for an edited envelope, which is a new event. It is recorded on a topic without subscribers, because
 * only the replay's target machine should receive it.
 */
function recordOf({ edit, letter }: EnvelopeReplay, report: ReplayReport): StepCommit["events"] {
  if (edit === undefined) return [];
  const revision = (report.before?.revision ?? 0) + 1;
  return [{ topic: `${letter.topic ?? ""}.edited`, revision, envelope: edit.envelope }];
}

function resolutionOf({ edit }: EnvelopeReplay): string {
  return edit === undefined ? "replayed" : "replayed edited";
}

/** The audit entry for a replay's outcome. */
export function auditEntry(
  command: CommandRecord,
  letter: LetterIdentity,
  outcome: string,
  detail: JsonObject,
): StepCommit["audit"][number] {
  return {
    actor: command.actor,
    action: command.kind,
    target: `dead letter ${letter.id}`,
    ...(command.reason === undefined ? {} : { reason: command.reason }),
    outcome,
    detail: {
      commandId: command.id,
      ...(typeof command.parameters.jobId === "string" ? { jobId: command.parameters.jobId } : {}),
      subject: letter.subject,
      ...(letter.envelopeId === undefined ? {} : { envelopeId: letter.envelopeId }),
      ...detail,
    },
  };
}
