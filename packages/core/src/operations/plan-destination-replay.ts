import { buildLetter, wireOf } from "../dead-letters/build-letter.ts";
import { toErrorRecord } from "../dead-letters/capture.ts";
import { decodeForPlan } from "../dispatcher/batches/delivery-work.ts";
import { isInfrastructureError } from "../kernel/infrastructure-error.ts";
import { parseTagged } from "../kernel/json-text.ts";
import type { CommandRecord, LetterRecord } from "../ports/records.ts";
import { type Settlement, type StepCommit, settleOnly } from "../ports/step-commit.ts";
import { type Finding, finding, summarizeFindings } from "./findings.ts";
import type { OperationDependencies } from "./operation-dependencies.ts";
import { auditEntry, type ReplayPlan, refusedCommit } from "./plan-replay.ts";
import type { ReplayDestination } from "./replay-destination.ts";
import { emptyReport, type ReplayReport } from "./replay-report.ts";

type Found = Extract<ReplayDestination, { readonly kind: "found" }>;

/**
 * Redeliver the envelope of a relay's, feed's or intake's dead letter, separately from other envelopes. The
 * destination's response cannot be predicted, so a dry run checks everything else. A real replay delivers before it
 * commits: if the worker dies in between, the envelope is sent again with the same id.
 */
export async function planDestinationReplay(
  { env, replayDestinations }: Pick<OperationDependencies, "env" | "replayDestinations">,
  command: CommandRecord,
  letter: LetterRecord,
): Promise<ReplayPlan> {
  if (letter.resolvedAt !== undefined && command.parameters.jobId !== undefined) {
    return planAlreadyResolved({ env }, command, letter);
  }
  const far = await replayDestinations.find(letter);
  const findings = summarizeFindings(checkRedelivery(command, letter, far), command.force);
  const base: ReplayReport = {
    ...emptyReport(letter, command.dryRun, env.clock.now()),
    ...findings,
  };
  if (findings.refusals.length > 0 || far.kind === "none") {
    return { report: base, commit: refusedCommit(command, letter, base) };
  }
  const processed: ReplayReport = { ...base, outcome: "processed" };
  if (command.dryRun) return { report: processed, commit: undefined };
  try {
    await far.deliver();
  } catch (error) {
    return planFailedRedelivery({ env, command, letter, destination: far, base }, error);
  }
  const done: Settlement[] = [
    { kind: "command-finished", commandId: command.id, status: "done", result: processed },
    { kind: "letter-resolved", letterId: letter.id, resolution: "replayed" },
  ];
  const commit = settle(letter, done, command, "processed", { to: far.name });
  return { report: processed, commit };
}

/** In a bulk job, a dead letter that has been resolved in the meantime is not delivered again, even with `force`. */
export function planAlreadyResolved(
  { env }: Pick<OperationDependencies, "env">,
  command: CommandRecord,
  letter: LetterRecord,
): ReplayPlan {
  const empty = emptyReport(letter, command.dryRun, env.clock.now());
  const report: ReplayReport = { ...empty, outcome: "duplicate" };
  if (command.dryRun) return { report, commit: undefined };
  const finished: Settlement = {
    kind: "command-finished",
    commandId: command.id,
    status: "done",
    result: report,
  };
  return { report, commit: settle(letter, [finished], command, "duplicate", {}) };
}

function checkRedelivery(
  command: CommandRecord,
  letter: LetterRecord,
  destination: ReplayDestination,
): readonly Finding[] {
  const name = letter.source === "intake" ? "Message" : "Destination";
  const needsReason = !command.dryRun && (command.reason ?? "").trim() === "";
  return [
    ...(needsReason ? [finding("Reason", "refusal", "a reason is required")] : []),
    destination.kind === "none"
      ? finding(name, "refusal", destination.why)
      : finding(
          name,
          "fine",
          destination.detail ?? `goes to ${destination.name}, which a dry run does not contact`,
        ),
    ...(letter.resolvedAt === undefined
      ? []
      : [
          finding(
            "Dead letter",
            "forcible",
            "the dead letter is resolved: it would be delivered again",
          ),
        ]),
  ];
}

interface Failed {
  readonly env: OperationDependencies["env"];
  readonly command: CommandRecord;
  readonly letter: LetterRecord;
  readonly destination: Found;
  readonly base: ReplayReport;
}

/**
 * The plan for a redelivery that threw. If the destination is down, the replay is refused, because that is not the
 * envelope's fault. Any other error counts as another occurrence of the dead letter.
 */
function planFailedRedelivery(
  { env, command, letter, destination: far, base }: Failed,
  thrown: unknown,
): ReplayPlan {
  const record = toErrorRecord(thrown, {
    attempt: 1,
    at: env.clock.now(),
    source: letter.consumer,
    scrub: (text) => env.capture.scrub(text, undefined, wireOf(far.text)),
  });
  const error = { name: record.name, message: record.message };
  const isOutage = isInfrastructureError(thrown);
  if (isOutage) {
    const report = {
      ...base,
      error,
      refusals: [`${far.name} cannot be reached: ${error.message}`],
    };
    return { report, commit: refusedCommit(command, letter, report) };
  }
  const report: ReplayReport = { ...base, outcome: "dead_lettered", error };
  const decoded = decodeForPlan(far.text);
  const again = buildLetter(
    {
      project: env.project,
      consumer: letter.consumer,
      workKey: letter.workKey,
      source: letter.source,
      reason: "max_attempts",
      subject: letter.subject,
      topic: letter.topic,
      eventType: letter.eventType,
      ...(letter.envelopeId === undefined ? {} : { envelopeId: letter.envelopeId }),
      envelope: {
        ...(decoded.kind === "decoded" ? { decoded: decoded.envelope } : {}),
        wire: parseTagged(far.text),
        text: far.text,
      },
      attempts: 1,
      errors: [record],
    },
    env.newId(),
    env.capture,
  );
  const finished: Settlement = {
    kind: "command-finished",
    commandId: command.id,
    status: "done",
    result: report,
  };
  const commit = settle(letter, [finished], command, "dead_lettered", { to: far.name });
  return { report, commit: { ...commit, deadLetters: [again] } };
}

function settle(
  letter: LetterRecord,
  settlements: readonly Settlement[],
  command: CommandRecord,
  outcome: string,
  detail: Readonly<Record<string, string>>,
): StepCommit {
  const lane = { machineId: letter.consumer, subject: letter.subject };
  return settleOnly(lane, settlements, { audit: [auditEntry(command, letter, outcome, detail)] });
}
