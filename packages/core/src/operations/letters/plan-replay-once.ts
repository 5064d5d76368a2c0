import { setTimeout as delay } from "node:timers/promises";
import { MARKER_HEADER } from "../../brokers/dead-letter-queue.ts";
import {
  backfillMessageKeys,
  ensureMessageKeys,
  findStoredMessage,
} from "../../intake/message-keys.ts";
import { warnOfTwin } from "../../intake/pair-copies.ts";
import type { ImportedLetterStore } from "../../ports/imported-letter-store.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import type { StepCommit } from "../../ports/step-commit.ts";
import { finding } from "../findings.ts";
import type { Planning } from "../operation-dependencies.ts";
import { auditEntry, IN_FLIGHT, type Prepared, type Proposal } from "./conclude.ts";
import { choosesVersion, withOriginal } from "./message-version.ts";
import { planExternalReplay } from "./plan-external-replay.ts";
import { destinationOf } from "./prepare-redelivery.ts";
import type { ReplayReport } from "./replay-report.ts";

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
  deps: Planning,
  command: CommandRecord,
  given: LetterRecord,
): Promise<Proposal> {
  const store = deps.commands.imported;
  const messageKey = command.kind === "replay" && (await findMessageKey(deps, store, given));
  if (!messageKey) {
    const warnings = command.kind === "replay" ? await warnOfTwin(store, given) : [];
    return planExternalReplay(deps, command, given, warnings);
  }
  if (!command.dryRun && !(await reserve(store, command.id, messageKey))) return IN_FLIGHT;
  // Read the dead letters after reserving the message, because the command that held the reservation before may have
  // resolved this dead letter.
  const related = await store.listByMessageKeys([messageKey]);
  const { unstoredEdit, changedCopyId } = given;
  const letter = {
    ...(related.find(({ id }) => id === given.id) ?? given),
    unstoredEdit,
    changedCopyId,
  };
  const others = related.filter(
    (other) => other.id !== letter.id && isSameSend(deps, letter, other),
  );
  const sent = others.find(({ resolution }) => resolution === "replayed");
  if (sent !== undefined && isCoveredAlready(deps, command, letter))
    return planCovered(command, letter, sent);
  const { prepare, ...proposal } = await planExternalReplay(deps, command, letter, [], others);
  const open = others.filter(({ resolvedAt }) => resolvedAt === undefined);
  return {
    ...proposal,
    prepare: prepare && ((checked) => covering(prepare(checked), checked, command, open)),
  };
}

async function findMessageKey(
  { findSource, keys, commands }: Planning,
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
function isSameSend(deps: Planning, one: LetterRecord, other: LetterRecord): boolean {
  const [first, second] = [one, other].map((letter) => {
    const open = deps.findSource?.(letter.consumer);
    const stored =
      findStoredMessage(deps.keys, withOriginal(letter)) ?? findStoredMessage(deps.keys, letter);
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
  { keys }: Planning,
  command: CommandRecord,
  letter: LetterRecord,
): boolean {
  if (command.force || choosesVersion(command) || letter.edit) return false;
  const isOriginal = findStoredMessage(keys, letter)?.message.headers[MARKER_HEADER] === undefined;
  return isOriginal && letter.occurrences === 1 && letter.resolvedAt === undefined;
}

function planCovered(command: CommandRecord, letter: LetterRecord, sent: LetterRecord): Proposal {
  const detail = `the replay of dead letter ${sent.id} has already sent this message to every consumer: this one is resolved without sending it again`;
  return {
    findings: [finding("Same message", "warning", detail)],
    prepare: () => ({
      prediction: { outcome: "duplicate" },
      perform: () => ({
        resolves: { resolution: COVERED, occurrences: letter.occurrences },
        audit: coveredAudit(command, sent.id),
      }),
    }),
  };
}

/** Let a successful send also resolve the message's other dead letters. */
function covering(
  { prediction, perform }: Prepared,
  checked: ReplayReport,
  command: CommandRecord,
  covered: readonly LetterRecord[],
): Prepared {
  if (prediction.outcome !== "processed" || covered.length === 0) return { prediction, perform };
  const covers = covered.map(({ id }) => id);
  const detail = `the same message failed in other consumers: it is sent once, which also resolves dead ${covers.length === 1 ? "letter" : "letters"} ${covers.join(", ")}`;
  const checks = [
    ...checked.checks,
    { code: "same_message", name: "Same message", ok: false, detail },
  ];
  return {
    prediction: { ...prediction, checks, warnings: [...checked.warnings, detail], covers },
    async perform(report) {
      const performed = await perform(report);
      if (performed.failure) return performed;
      const { settlements, audit } = coveredWrites(command, report.letterId, covered);
      const own = performed.writes?.settlements ?? [];
      return { ...performed, writes: { settlements: [...own, ...settlements], audit } };
    },
  };
}

function coveredWrites(
  command: CommandRecord,
  sentId: string,
  covered: readonly LetterRecord[],
): Pick<StepCommit, "settlements" | "audit"> {
  const { outcome, reason, detail } = coveredAudit(command, sentId);
  return {
    settlements: covered.map(({ id, occurrences }) => ({
      kind: "letter-resolved",
      letterId: id,
      resolution: COVERED,
      occurrences,
    })),
    audit: covered.map((letter) => auditEntry({ ...command, reason }, letter, outcome, detail)),
  };
}

function coveredAudit({ reason }: CommandRecord, sentId: string) {
  return {
    outcome: COVERED,
    reason: `${reason} (sent as dead letter ${sentId})`,
    detail: { coveredBy: sentId },
  };
}
