// A worker's report says that a compensation has started. These functions wait for how it ends.
import { setTimeout as sleep } from "node:timers/promises";
import type { InstanceAction, InstanceReport, ReplayReport } from "@sagascope/core";
import type { Repair, RepairResult, ReplayJobView } from "@sagascope/core/internal";
import { isStop } from "@sagascope/core/internal/status";
import type { OperatorClient, Reported, ShownLetter } from "./client/operator-client.ts";
import type { Output } from "./command.ts";
import { CommandFailedError, InterruptedError } from "./errors.ts";
import { rethrowInterrupted } from "./throw-if-interrupted.ts";

const POLL_INTERVAL_MS = 250;
const ITEMS_PAGE = 100;

/** The actions for which the CLI waits for the work that they start, and exits with an error if that work fails. */
const AWAITED_ACTIONS: readonly unknown[] = ["resume", "compensate", "undo"];

interface Wait {
  readonly client: OperatorClient;
  /** When `--wait` ends, on the clock of `performance.now()`. */
  readonly deadline: number;
  readonly signal: AbortSignal;
}

interface Target {
  readonly machineId: string | null;
  readonly subject: string;
}

/** @throws {CommandFailedError} unless the work that a resume, a cancellation or an undo started succeeds in time */
export async function awaitAction(
  wait: Wait,
  { commandId, report }: Reported<InstanceReport>,
  action: InstanceAction,
  output: Output,
): Promise<void> {
  const { kind, dryRun } = report;
  if (dryRun) return;
  const { repairOf } = await import("@sagascope/core/internal");
  const repair = repairOf(kind, report, action);
  if (!repair.hasStepped || !AWAITED_ACTIONS.includes(kind))
    return printAftermath(wait, { commandId, report }, "instance", output);
  const what = nameOf(kind, report);
  await poll(
    wait,
    what,
    async () =>
      (await wait.client.findRepairResult(commandId, "instance")) ??
      judgeInstance(wait, repair, report),
  );
  output.append(`${what} succeeded`);
}

/** Print how a command's calls have ended, or that they are still running. The command was applied, so neither is an error. */
export async function printAftermath(
  { client, deadline, signal }: Wait,
  { commandId, report }: Reported<InstanceReport | ReplayReport>,
  on: "instance" | "letter",
  output: Output,
): Promise<void> {
  if (output.isJson || report.effects.length === 0) return;
  const stopped = `stopped waiting for the calls of command ${commandId}; this does not cancel them`;
  for (;;) {
    const { status, aftermath } =
      (await client.findRepairResult(commandId, on).catch(rethrowInterrupted(signal, stopped))) ??
      {};
    if (signal.aborted) throw new InterruptedError(stopped);
    // The call of a retried step is stored only once its timer has fired.
    const isRunning = (aftermath?.calls ?? status) === "running";
    if (!isRunning || performance.now() >= deadline) {
      if (aftermath) output.append(aftermath.text);
      return;
    }
    await sleep(POLL_INTERVAL_MS);
  }
}

/** @throws {CommandFailedError} unless the compensation that a replay started succeeds in time */
export async function awaitReplay(
  wait: Wait,
  commandId: string,
  letterId: string,
  hasFailedAgain: (letter: ShownLetter) => boolean,
  output: Output,
): Promise<void> {
  const what = `the compensation of dead letter ${letterId}`;
  await poll(
    wait,
    what,
    async () =>
      (await wait.client.findRepairResult(commandId, "letter")) ??
      judgeLetter(wait, letterId, hasFailedAgain),
  );
  output.append(`${what} succeeded`);
}

/** @throws {CommandFailedError} if a replay's compensation has returned without resolving its dead letter */
export async function checkCompensation(
  client: OperatorClient,
  { commandId, report }: Reported<ReplayReport>,
): Promise<void> {
  if (report.outcome !== "processed" || !report.checks.some(({ code }) => code === "compensation"))
    return;
  const result = await client.findRepairResult(commandId, "letter");
  if (result?.isLeftOpen)
    throw new CommandFailedError(result.detail ?? "the replay did not succeed");
}

/** @throws {CommandFailedError} for the first compensation of a finished job that does not succeed in time */
export async function awaitJobItems(wait: Wait, job: ReplayJobView): Promise<void> {
  const { id, kind, dryRun, outcomes, createdAt } = job;
  // A bulk undo job already waits for the compensations and counts their failures, so the CLI need not wait again.
  const isAwaited = AWAITED_ACTIONS.includes(kind) && kind !== "undo";
  if (dryRun || !(isAwaited || outcomes.requested)) return;
  let items = await wait.client.listItems(id, true, ITEMS_PAGE);
  while (items.length > 0) {
    for (const { machineId, subject, letterId, outcome, state } of items) {
      const target = { machineId, subject: subject ?? "" };
      if (outcome === "requested")
        await poll(wait, `the compensation of dead letter ${letterId}`, () =>
          judgeLetter(wait, letterId, ({ lastSeenAt }) => lastSeenAt > createdAt),
        );
      else if (isAwaited && outcome !== "old_key" && outcome !== "pending")
        await poll(wait, nameOf(kind, target), () =>
          judgeInstance(wait, { kind, hasStepped: true }, target, state === "skipped"),
        );
    }
    items = await wait.client.listItems(id, true, ITEMS_PAGE, items.at(-1)?.ordinal);
  }
}

function nameOf(kind: string, { machineId, subject }: Target): string {
  return `the ${kind === "compensate" ? "cancellation" : kind} of ${machineId}/${subject}`;
}

/** For a job's item, whose command may be gone. */
async function judgeInstance(
  { client }: Wait,
  repair: Repair,
  { machineId, subject }: Target,
  isSkipped = false,
): Promise<RepairResult> {
  const { judgeRepair } = await import("@sagascope/core/internal");
  const { instances } = await client.diagnoseSubject(subject, machineId ?? undefined);
  const instance = instances.find((one) => one.machineId === machineId);
  if (instance === undefined) return judgeRepair(repair, []);
  const isUncancelled =
    repair.kind === "compensate" &&
    ["running", "completed"].includes(instance.phase) &&
    !instance.isCancelling;
  if (isSkipped && isUncancelled)
    return { status: "failed", detail: "it was skipped, because it changed after it was selected" };
  const isSaga =
    isUncancelled && (await client.findInstance(instance.machineId, subject))?.ledger !== undefined;
  const { shownStatus } = instance;
  const own = {
    ...instance,
    isSaga,
    isStuck: isStop(shownStatus),
    isTerminated: shownStatus === "terminated",
    isOutcomeUnknown: shownStatus === "outcome_unknown" || shownStatus === "needs_decision",
  };
  return { detail: instance.diagnosis.summary, ...judgeRepair(repair, [own]) };
}

/** Like {@link judgeInstance}, for a compensating command. */
async function judgeLetter(
  { client }: Wait,
  id: string,
  hasFailedAgain: (letter: ShownLetter) => boolean,
): Promise<RepairResult> {
  const { judgeReply } = await import("@sagascope/core/internal");
  const letter = await client.findLetter(id);
  return judgeReply(
    letter && {
      resolution: letter.resolvedAt && letter.resolution,
      hasFailedAgain: hasFailedAgain(letter),
      error: letter.errors.at(-1)?.message,
    },
  );
}

async function poll(
  { deadline, signal }: Wait,
  what: string,
  readResult: () => Promise<RepairResult>,
): Promise<void> {
  const stopped = `stopped waiting for ${what}; this does not cancel it`;
  const read = () => readResult().catch(rethrowInterrupted(signal, stopped));
  for (;;) {
    const first = await read();
    // A diagnosis is not read atomically, so its text can be older than the status that shows the failure.
    const { status, detail = "", paths, error } = first.status === "failed" ? await read() : first;
    if (signal.aborted) throw new InterruptedError(stopped);
    if (status === "succeeded") return;
    // Without an error of its own, the work has only left a problem behind, such as an unknown outcome.
    const ending = paths && error === undefined ? "did not end cleanly" : "did not succeed";
    if (status === "failed") throw new CommandFailedError(`${what} ${ending}: ${detail}`);
    if (performance.now() >= deadline)
      throw new CommandFailedError(
        `${what} has not finished within --wait, and continues: ${detail}`,
      );
    await sleep(POLL_INTERVAL_MS);
  }
}
