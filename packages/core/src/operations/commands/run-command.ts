import { CommitConflictError, ResultMissingError, SHARD_LEASE } from "../../ports/errors.ts";
import { ifUnchanged } from "../../ports/family-members.ts";
import type { CommandRecord, EffectRecord, LetterRecord } from "../../ports/records.ts";
import { commandFinished, type StepCommit, settleOnly } from "../../ports/step-commit.ts";
import { answerVerify, VERIFY_COMMAND } from "../deploy/answer-verify.ts";
import { INSTANCE_ACTIONS } from "../instances/instance-action.ts";
import { type CommandPlan, emptyInstanceReport } from "../instances/instance-report.ts";
import { planInstanceCommand } from "../instances/plan-instance-command.ts";
import { auditEntry } from "../letters/conclude.ts";
import { planLetterCommand } from "../letters/plan-letter-command.ts";
import { hasDestination } from "../letters/replay-destination.ts";
import { emptyReport } from "../letters/replay-report.ts";
import type { OperationDependencies, Planning } from "../operation-dependencies.ts";
import { instanceTarget } from "./command-request.ts";
import { loadFacts } from "./load-facts.ts";
import type { RepairFacts } from "./repair-facts.ts";

/** The results of executing a command, other than its report. */
export interface CommandOutcome {
  /** The service calls that the command's commit created, leased to this worker. */
  readonly effects: readonly EffectRecord[];
  /** The command's commit; absent if the command only stored its report. */
  readonly commit?: StepCommit;
}

const CONFLICT_ATTEMPTS_MAX = 10;
const NOTHING: CommandOutcome = { effects: [] };

/**
 * Plan a command on its family's facts and, unless it is a dry run, commit it together with its settlement and audit
 * entries. If a fact has changed by then, the command is planned again. Executing a command twice is harmless: the
 * second commit finds it already settled.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached: the command stays claimed until its lease expires
 */
export async function runCommand(
  deps: OperationDependencies,
  command: CommandRecord,
): Promise<CommandOutcome> {
  if (command.kind === VERIFY_COMMAND) return answerVerify(deps, command).then(() => NOTHING);
  return planAndCommit(deps, command).catch((error: unknown) => {
    if (!(error instanceof ResultMissingError)) throw error;
    return fail(deps, command, error.message);
  });
}

async function planAndCommit(
  deps: OperationDependencies,
  command: CommandRecord,
): Promise<CommandOutcome> {
  let planned: LetterRecord | undefined;
  for (let tries = 0; tries < CONFLICT_ATTEMPTS_MAX; tries += 1) {
    const facts = await loadFacts(deps, command, planned);
    planned ??= facts.letter;
    const plan = await planWithOldKeys({ ...deps, facts }, command);
    if (plan.isUnderWay) return NOTHING;
    if (plan.commit === undefined) {
      const { outcome } = plan.report;
      const status = outcome === "refused" || outcome === "failed" ? outcome : "done";
      await deps.commands.finishCommand(command.id, status, plan.report);
      return NOTHING;
    }
    const outcome = await tryCommit(deps, command, conditional(plan.commit, command, facts));
    if (outcome !== undefined) return outcome;
  }
  return fail(deps, command, "the instance changed during every attempt: try again");
}

/** The commit of a command that has already sent a message only records that, so it must not fail. */
function conditional(
  commit: StepCommit,
  { kind, fence }: CommandRecord,
  { letter, members }: RepairFacts,
): StepCommit {
  const hasSent =
    kind !== "resolve" &&
    letter !== undefined &&
    (letter.source === "external" || hasDestination(letter));
  return hasSent ? commit : ifUnchanged(commit, members, { fence, letter });
}

function planCommand(deps: Planning, command: CommandRecord): Promise<CommandPlan> {
  const kind = INSTANCE_ACTIONS.find((action) => action === command.kind);
  return kind === undefined
    ? planLetterCommand(deps, command)
    : planInstanceCommand(deps, command, kind);
}

/** A job leaves out what would repeat an expired key, unless `includeOldKeys` answers that those calls had no effect. */
async function planWithOldKeys(deps: Planning, command: CommandRecord): Promise<CommandPlan> {
  const { kind, parameters, target } = command;
  const plan = await planCommand(deps, command);
  const { report } = plan;
  const old = report.checks.filter(({ code }) => code === "old_key").map(({ detail }) => detail);
  if (parameters.jobId === undefined || old.length === 0) return plan;
  if (!report.refusals.every((refusal) => old.includes(refusal))) return plan;
  if (target.includeOldKeys && (kind === "resume" || kind === "replay")) {
    const withAnswer = { ...command, parameters: { ...parameters, answer: "no-effect" } };
    const answered = await planCommand(deps, withAnswer);
    if (answered.report.refusals.length === 0) return answered;
  }
  if (target.includeOldKeys && report.refusals.length === 0) return plan;
  const nothing = { effects: [], publications: [], branches: [], after: undefined, refusals: [] };
  return {
    report: { ...report, ...nothing, outcome: "old_key", warnings: old },
    commit: undefined,
  };
}

/** @returns undefined if the command must be planned again */
async function tryCommit(
  deps: OperationDependencies,
  command: CommandRecord,
  commit: StepCommit,
): Promise<CommandOutcome | undefined> {
  try {
    const { effects } = await deps.lanes.commit([commit]);
    return { effects, commit };
  } catch (error) {
    if (!(error instanceof CommitConflictError)) throw error;
    if (error.what !== SHARD_LEASE) return undefined;
    await deps.commands.releaseCommand(command.id);
    return NOTHING;
  }
}

/** Fail a command that cannot be planned or committed. This changes nothing if another worker has settled it. */
async function fail(
  deps: OperationDependencies,
  command: CommandRecord,
  why: string,
): Promise<CommandOutcome> {
  const refusals = [why];
  const { machineId = "", subject = "", letterId: id = "" } = command.target;
  const kind = INSTANCE_ACTIONS.find((action) => action === command.kind);
  const now = deps.env.clock.now();
  const letter = { id, subject, consumer: machineId };
  const empty = kind
    ? emptyInstanceReport(command, kind, now)
    : emptyReport(letter, command.dryRun, now);
  const entry = auditEntry(command, letter, "failed", { refusals });
  const audit = [kind ? { ...entry, target: instanceTarget({ machineId, subject }) } : entry];
  const failed = commandFinished(command, "failed", { ...empty, refusals });
  await tryCommit(
    deps,
    command,
    settleOnly({ machineId, subject }, [failed], { audit: command.dryRun ? [] : audit }),
  );
  return NOTHING;
}
