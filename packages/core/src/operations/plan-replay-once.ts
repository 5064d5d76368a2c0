import { setTimeout as delay } from "node:timers/promises";
import { MARKER_HEADER } from "../brokers/dead-letter-queue.ts";
import {
  backfillMessageKeys,
  ensureMessageKeys,
  findStoredMessage,
} from "../intake/message-keys.ts";
import { warnOfTwin } from "../intake/pair-copies.ts";
import type { ImportedLetterStore } from "../ports/imported-letter-store.ts";
import type { CommandRecord, LetterRecord } from "../ports/records.ts";
import { type Settlement, type StepCommit, settleOnly } from "../ports/step-commit.ts";
import { finding, summarizeFindings } from "./findings.ts";
import type { OperationDependencies } from "./operation-dependencies.ts";
import { planExternalReplay } from "./plan-external-replay.ts";
import { auditEntry, type ReplayPlan } from "./plan-replay.ts";
import { destinationOf } from "./prepare-redelivery.ts";
import { emptyReport, type ReplayReport } from "./replay-report.ts";

/** The resolution of a dead letter whose message was sent by another dead letter's replay. */
const COVERED = "covered";
/**
 * Delays between attempts to reserve a message, about five seconds in total. If all attempts fail, the command stays
 * claimed, and runs again when its lease expires.
 */
const RESERVE_DELAYS_MS = [10, 20, 40, 80, 150, 300, 600, 1_000, 1_000, 1_000, 1_000];

/**
 * Replay an imported dead letter. If a replay reaches every consumer, a message that failed in several consumers is
 * sent only once: one command at a time reserves the message, and that command's commit resolves all of its dead
 * letters.
 */
export async function planReplayOnce(
  deps: OperationDependencies,
  command: CommandRecord,
  given: LetterRecord,
): Promise<ReplayPlan> {
  const store = deps.commands.imported;
  const messageKey =
    store && command.kind === "replay" && (await findMessageKey(deps, store, given));
  if (!messageKey) {
    const warnings = store && command.kind === "replay" ? await warnOfTwin(store, given) : [];
    return planExternalReplay(deps, command, given, warnings);
  }
  if (!command.dryRun && !(await reserve(store, command.id, messageKey))) {
    const report = emptyReport(given, command.dryRun, deps.env.clock.now());
    return { report, commit: undefined, isUnderWay: true };
  }
  // Read the dead letters after reserving the message, because the command that held the reservation before may have
  // resolved this dead letter.
  const related = await store.listByMessageKeys([messageKey]);
  const letter = related.find(({ id }) => id === given.id) ?? given;
  const others = related.filter((other) => other !== letter && isSameSend(deps, letter, other));
  const sent = others.find(({ resolution }) => resolution === "replayed");
  if (sent !== undefined && isCoveredAlready(deps, command, letter))
    return planCovered(deps, command, letter, sent);
  const plan = await planExternalReplay(deps, command, letter);
  const open = others.filter(({ resolvedAt }) => resolvedAt === undefined);
  return plan.report.outcome === "processed" && open.length > 0
    ? covering(plan, command, letter, open)
    : plan;
}

async function findMessageKey(
  { findSource, keys, commands }: OperationDependencies,
  store: ImportedLetterStore,
  letter: LetterRecord,
): Promise<string | undefined> {
  const queue = findSource?.(letter.consumer)?.queue;
  if (queue?.identify === undefined) return undefined;
  const source = { name: letter.consumer, queue, keys, store };
  await ensureMessageKeys(source);
  const read = async () => (await commands.findLetter(letter.id))?.messageKey;
  // Backfill again if there is still no key: a worker of the previous release may have imported the dead letter without
  // one after `ensureMessageKeys` ran.
  return letter.messageKey ?? (await read()) ?? backfillMessageKeys(source).then(read);
}

async function reserve(
  store: ImportedLetterStore,
  commandId: string,
  messageKey: string,
): Promise<boolean> {
  for (const delayMs of RESERVE_DELAYS_MS) {
    if (await store.reserveMessage(commandId, messageKey)) return true;
    await delay(delayMs);
  }
  return false;
}

/**
 * Whether both dead letters would be sent to the same destination on the same broker. Two sources count as sharing a
 * broker only if their URLs are equal.
 */
function isSameSend(deps: OperationDependencies, one: LetterRecord, other: LetterRecord): boolean {
  const [first, second] = [one, other].map((letter) => {
    const open = deps.findSource?.(letter.consumer);
    const stored = findStoredMessage(deps.keys, letter);
    if (open === undefined || stored === undefined) return undefined;
    try {
      const { to } = destinationOf(open, stored.message, stored.origin.failedIn);
      return `${open.source.url ?? open.source.name}\0${to}`;
    } catch {
      return undefined; // The dead letter has no destination, so its own replay would be refused.
    }
  });
  return first !== undefined && first === second;
}

/**
 * Whether an earlier replay of the same message already covers this dead letter. A slow consumer's failure of the
 * original message may be imported after the replay was sent. That consumer also receives the replay, so the message is
 * not sent again.
 */
function isCoveredAlready(
  { keys }: OperationDependencies,
  command: CommandRecord,
  letter: LetterRecord,
): boolean {
  if (command.force || command.parameters.edit !== undefined) return false;
  const isOriginal = findStoredMessage(keys, letter)?.message.headers[MARKER_HEADER] === undefined;
  return isOriginal && letter.occurrences === 1 && letter.resolvedAt === undefined;
}

function planCovered(
  { env }: OperationDependencies,
  command: CommandRecord,
  letter: LetterRecord,
  sent: LetterRecord,
): ReplayPlan {
  const detail = `the replay of dead letter ${sent.id} has already sent this message to every consumer: this one is resolved without sending it again`;
  const report: ReplayReport = {
    ...emptyReport(letter, command.dryRun, env.clock.now()),
    ...summarizeFindings([finding("Same message", "warning", detail)], command.force),
    outcome: "duplicate",
  };
  if (command.dryRun) return { report, commit: undefined };
  const finished: Settlement = {
    kind: "command-finished",
    commandId: command.id,
    status: "done",
    result: report,
  };
  const commit = settleOnly({ machineId: letter.consumer, subject: letter.subject }, [finished]);
  return { report, commit: withCovered(commit, command, sent, [letter]) };
}

function covering(
  plan: ReplayPlan,
  command: CommandRecord,
  letter: LetterRecord,
  covered: readonly LetterRecord[],
): ReplayPlan {
  const covers = covered.map(({ id }) => id);
  const detail = `the same message failed in other consumers: it is sent once, which also resolves dead ${covers.length === 1 ? "letter" : "letters"} ${covers.join(", ")}`;
  const { checks, warnings } = summarizeFindings(
    [finding("Same message", "warning", detail)],
    command.force,
  );
  const report: ReplayReport = {
    ...plan.report,
    checks: [...plan.report.checks, ...checks],
    warnings: [...plan.report.warnings, ...warnings],
    covers,
  };
  if (plan.commit === undefined) return { report, commit: undefined };
  const settlements = plan.commit.settlements.map((settlement) =>
    settlement.kind === "command-finished" ? { ...settlement, result: report } : settlement,
  );
  return { report, commit: withCovered({ ...plan.commit, settlements }, command, letter, covered) };
}

function withCovered(
  commit: StepCommit,
  command: CommandRecord,
  sent: LetterRecord,
  covered: readonly LetterRecord[],
): StepCommit {
  const reason = `${command.reason ?? "replayed"} (sent as dead letter ${sent.id})`;
  const resolved = covered.map(
    ({ id, occurrences }): Settlement => ({
      kind: "letter-resolved",
      letterId: id,
      resolution: COVERED,
      occurrences,
    }),
  );
  const audit = covered.map((letter) =>
    auditEntry({ ...command, reason }, letter, COVERED, { coveredBy: sent.id }),
  );
  return {
    ...commit,
    settlements: [...commit.settlements, ...resolved],
    audit: [...commit.audit, ...audit],
  };
}
