import { createHash } from "node:crypto";
import type { Redelivery } from "../brokers/dead-letter-queue.ts";
import { markerOf } from "../dead-letters/imported-letter.ts";
import { maskedMessageView, storable } from "../dead-letters/message-view.ts";
import { unpackMessage } from "../dead-letters/stored-message.ts";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { unseal } from "../kernel/seal/seal.ts";
import type { CommandRecord, LetterRecord } from "../ports/records.ts";
import { type Settlement, settleOnly } from "../ports/step-commit.ts";
import { allowsDestination, problemOfLoop } from "../projects/dead-letter-source.ts";
import { type Finding, finding, sumUp } from "./findings.ts";
import type { OperationDependencies } from "./operation-dependencies.ts";
import { dealtWith } from "./plan-handover-replay.ts";
import { auditEntry, type ReplayPlan, refusedCommit } from "./plan-replay.ts";
import { emptyReport, type ReplayReport, type ReportedDelivery } from "./replay-report.ts";

type Dependencies = Pick<OperationDependencies, "env" | "keys" | "findSource">;

type Prepared =
  | { readonly kind: "ready"; readonly redelivery: Redelivery; readonly stored: RawMessage }
  | { readonly kind: "refused"; readonly why: string };

/**
 * Send an imported message to the consumer that failed, or put it back into its dead-letter queue. The broker confirms before the
 * commit, so a worker that dies in between sends the message twice.
 */
export async function planExternalReplay(
  deps: Dependencies,
  command: CommandRecord,
  letter: LetterRecord,
): Promise<ReplayPlan> {
  if (letter.resolvedAt !== undefined && command.parameters.jobId !== undefined)
    return dealtWith(deps, command, letter);
  const describe = (error: unknown) =>
    storable(deps.env.capture.scrub(error instanceof Error ? error.message : String(error)));
  const prepared = await prepare(deps, command, letter).catch((error) => refused(describe(error)));
  const checked: ReplayReport = storable({
    ...emptyReport(letter, command.dryRun, deps.env.clock.now()),
    ...sumUp(findingsOf(command, letter, prepared), command.force),
    delivery: prepared.kind === "ready" ? deliveryOf(deps, command, prepared) : undefined,
  });
  if (prepared.kind === "refused" || checked.refusals.length > 0)
    return { report: checked, commit: refusedCommit(command, letter, checked) };
  const report: ReplayReport = { ...checked, outcome: "processed" };
  if (command.dryRun) return { report, commit: undefined };
  try {
    await prepared.redelivery.send();
  } catch (error) {
    const failed = { ...checked, refusals: [`sending was not confirmed: ${describe(error)}`] };
    return { report: failed, commit: refusedCommit(command, letter, failed) };
  }
  const resolution = command.kind === "put-back" ? "put back" : "replayed";
  const settlements: Settlement[] = [
    { kind: "command-finished", commandId: command.id, status: "done", result: report },
    // The message may fail and be imported again before this commits; its dead letter then stays open.
    { kind: "letter-resolved", letterId: letter.id, resolution, occurrences: letter.occurrences },
  ];
  const { destination: to = "", sha256 = "" } = report.delivery ?? {};
  const detail = { to, sha256, forced: command.force, warnings: report.warnings };
  const audit = [auditEntry(command, letter, "processed", detail)];
  const lane = { machineId: letter.consumer, subject: letter.subject };
  return { report, commit: settleOnly(lane, settlements, { audit }) };
}

async function prepare(
  { keys, findSource }: Dependencies,
  command: CommandRecord,
  letter: LetterRecord,
): Promise<Prepared> {
  const { source, queue } = findSource?.(letter.consumer) ?? {};
  if (source === undefined || queue === undefined)
    return refused(`dead-letter source '${letter.consumer}' is no longer declared`);
  if (letter.sealed === undefined || keys === undefined)
    return refused("the message cannot be unsealed without SAGASCOPE_SEAL_KEYS");
  const { origin, message: stored } = unpackMessage(unseal(keys, letter.sealed, letter.id));
  if (origin.broker !== queue.kind)
    return refused(`the message came from ${origin.broker}, but the source is now ${queue.kind}`);
  const marker = markerOf(letter);
  if (command.kind === "put-back") {
    if (queue.planPutBack === undefined)
      return refused(`there is nothing to put back: the import ${queue.importEffect}`);
    if (!source.paused)
      return refused(`set 'paused: true' on source '${source.name}', or it is imported again`);
    return { kind: "ready", stored, redelivery: await queue.planPutBack(stored, marker) };
  }
  const to = source.replayTo ?? origin.failedIn;
  if (to === undefined)
    return refused("the message names no destination on this broker: set 'replayTo' on its source");
  const loop = problemOfLoop(source, queue, to);
  if (loop !== undefined) return refused(loop);
  if (source.replayTo === undefined && !allowsDestination(source, to))
    return refused(`'${to}' is not in the allowedDestinations of source '${source.name}'`);
  return { kind: "ready", stored, redelivery: await queue.planReplay(stored, to, marker) };
}

function refused(why: string): Prepared {
  return { kind: "refused", why };
}

function findingsOf(command: CommandRecord, letter: LetterRecord, prepared: Prepared): Finding[] {
  const status =
    letter.resolvedAt === undefined
      ? []
      : [finding("Status", "forcible", "the dead letter is resolved: it would be sent again")];
  if (prepared.kind === "refused")
    return [...status, finding("Destination", "refusal", prepared.why)];
  const { destination, consumers, warnings } = prepared.redelivery;
  const isIdle = consumers === 0 && command.kind !== "put-back";
  return [
    finding("Destination", "fine", `${destination} exists`),
    ...(isIdle
      ? [finding("Consumers", "warning", "no consumer is active: the message will wait")]
      : []),
    ...warnings.map((warning, at) => finding(`Warning ${at + 1}`, "warning", warning)),
    ...status,
  ];
}

function deliveryOf(
  { env }: Dependencies,
  command: CommandRecord,
  { redelivery, stored }: Extract<Prepared, { readonly kind: "ready" }>,
): ReportedDelivery {
  const { destination, consumers, message } = redelivery;
  const sent = new Set(message.rawHeaders.map(([name]) => name));
  // A bulk job would store one more copy of every message.
  const isShown = command.dryRun && command.parameters.jobId === undefined;
  return {
    kind: command.kind === "put-back" ? "put-back" : "replay",
    destination,
    consumers,
    bytes: message.body.byteLength,
    sha256: createHash("sha256").update(message.body).digest("hex"),
    removedHeaders: [...new Set(stored.rawHeaders.map(([name]) => name))].filter(
      (name) => !sent.has(name),
    ),
    message: isShown ? maskedMessageView(message, env.capture).value : undefined,
  };
}
