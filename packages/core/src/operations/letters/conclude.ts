import type { JsonObject } from "../../kernel/json.ts";
import type { PlanEnvironment } from "../../planner/plan-environment.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import { type Settlement, type StepCommit, settleOnly } from "../../ports/step-commit.ts";
import { type Finding, finding, summarizeFindings } from "../findings.ts";
import type { CommandPlan } from "../instances/instance-report.ts";
import { emptyReport, type ReplayReport } from "./replay-report.ts";

type Prediction = Partial<ReplayReport> & Pick<ReplayReport, "outcome">;
type LetterIdentity = Pick<LetterRecord, "id" | "consumer" | "subject" | "envelopeId">;

/** What a planner proposes for a command on a dead letter. Only {@link conclude} decides whether it is performed. */
export interface Proposal {
  readonly findings: readonly Finding[];
  /** Fields that the report has even if the command is refused. */
  readonly facts?: Partial<ReplayReport>;
  /** Called only if no finding refuses the command, because it may run user code. Absent if one always does. */
  readonly prepare?: (checked: ReplayReport) => Prepared;
  /** Set if the command was already performed and waits for its service call, or must wait for another command. */
  readonly isUnderWay?: true;
}

export interface Prepared {
  readonly prediction: Prediction;
  /** Called only for a real command. It may send a message, but leaves the writes to the commit. */
  readonly perform: (report: ReplayReport) => Performed | Promise<Performed>;
}

export interface Performed {
  /** Replaces the prediction, if sending failed. */
  readonly failure?: Prediction;
  /** Fields of the report that are known only once the command has been performed. */
  readonly facts?: Partial<ReplayReport>;
  /** Settles the command instead of finishing it, if it has to wait for a service call. */
  readonly waits?: Settlement;
  /** Resolves the dead letter; with `occurrences`, only if it has not failed again. */
  readonly resolves?: { readonly resolution: string; readonly occurrences?: number };
  readonly writes?: Partial<StepCommit>;
  /** The audit entry's detail. Its outcome is by default the report's, and its reason the command's. */
  readonly audit?: {
    readonly detail?: JsonObject;
    readonly outcome?: string;
    readonly reason?: string;
  };
}

export const IN_FLIGHT: Proposal = { findings: [], isUnderWay: true };

/** Refuse a proposal, report it as a dry run, or perform it. A real command is settled and audited even if refused. */
export async function conclude(
  { clock }: Pick<PlanEnvironment, "clock">,
  command: CommandRecord,
  letter: LetterIdentity,
  { findings, facts, prepare, isUnderWay }: Proposal,
): Promise<CommandPlan<ReplayReport>> {
  const { dryRun, force, reason = "" } = command;
  const empty = emptyReport(letter, dryRun, clock.now());
  if (isUnderWay) return { report: empty, commit: undefined, isUnderWay };
  const unexplained =
    dryRun || reason.trim() !== "" ? [] : [finding("Reason", "refusal", "a reason is required")];
  // `Object.assign` because Node 20 is slow at overriding fields after a spread, and a bulk replay does this for every
  // dead letter.
  const checked: ReplayReport = Object.assign(
    empty,
    facts,
    summarizeFindings([...unexplained, ...findings], force),
  );
  const prepared = checked.refusals.length === 0 ? prepare?.(checked) : undefined;
  const predicted: ReplayReport = Object.assign({}, checked, prepared?.prediction);
  if (dryRun) return { report: predicted, commit: undefined };
  const performed: Performed =
    prepared && predicted.outcome !== "refused" ? await prepared.perform(predicted) : {};
  const report = performed.failure
    ? { ...checked, ...performed.failure }
    : Object.assign(predicted, performed.facts);
  return { report, commit: commitOf(command, letter, report, performed) };
}

function commitOf(
  command: CommandRecord,
  letter: LetterIdentity,
  report: ReplayReport,
  { waits, resolves, writes, audit = {} }: Performed,
): StepCommit {
  const status = report.outcome === "refused" ? "refused" : "done";
  const settlements: readonly Settlement[] = [
    waits ?? { kind: "command-finished", commandId: command.id, status, result: report },
    ...(resolves ? [{ kind: "letter-resolved" as const, letterId: letter.id, ...resolves }] : []),
    ...(writes?.settlements ?? []),
  ];
  const { outcome = report.outcome, reason = command.reason, detail = {} } = audit;
  const entry = auditEntry(
    { ...command, reason },
    letter,
    outcome,
    status === "refused" ? { refusals: report.refusals } : detail,
  );
  const lane = { machineId: report.machineId ?? letter.consumer, subject: letter.subject };
  return Object.assign(settleOnly(lane, []), writes, {
    settlements,
    audit: [entry, ...(writes?.audit ?? [])],
  });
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
