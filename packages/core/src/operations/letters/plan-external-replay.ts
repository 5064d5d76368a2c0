import type { Redelivery } from "../../brokers/dead-letter-queue.ts";
import { textOf } from "../../brokers/raw-headers.ts";
import { maskedMessageView, messageView, storable } from "../../dead-letters/message-view.ts";
import { digest } from "../../dead-letters/replay-marker.ts";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { findStoredMessage } from "../../intake/message-keys.ts";
import { errorMessage } from "../../kernel/thrown.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import { type Finding, finding } from "../findings.ts";
import type { Planning } from "../operation-dependencies.ts";
import type { Performed, Proposal } from "./conclude.ts";
import { sha256Of } from "./imported-version.ts";
import {
  choosesVersion,
  EDIT_IS_STORED,
  secondVersionFindings,
  withOriginal,
} from "./message-version.ts";
import { ALREADY_RESOLVED } from "./plan-destination-replay.ts";
import { type PreparedRedelivery, prepareRedelivery } from "./prepare-redelivery.ts";
import type { ReplayReport, ReportedDelivery } from "./replay-report.ts";
import { unconfirmedSend, unconfirmedSendFindings, wasNotDelivered } from "./unconfirmed-send.ts";

type Dependencies = Pick<Planning, "env" | "keys" | "findSource" | "commands" | "project">;

type Prepared =
  | ({ readonly kind: "ready" } & PreparedRedelivery)
  | { readonly kind: "refused"; readonly why: string; readonly isAboutMessage: boolean };

/**
 * Send an imported message to the consumer that failed, or put it back into its dead-letter queue. The broker confirms
 * before the commit, so the message is sent twice if the worker dies in between.
 */
export async function planExternalReplay(
  deps: Dependencies,
  command: CommandRecord,
  letter: LetterRecord,
  twinWarnings: readonly string[] = [],
  sameMessage: readonly LetterRecord[] = [],
): Promise<Proposal> {
  if (letter.resolvedAt !== undefined && command.parameters.jobId !== undefined)
    return ALREADY_RESOLVED;
  const describe = (error: unknown, sent?: RawMessage): string => {
    const stored = [letter, withOriginal(letter)].map((one) => findStoredMessage(deps.keys, one));
    const messages = [...stored.map((one) => one?.message), sent];
    const known = messages.map((message) => message && messageView(message));
    const text = errorMessage(error);
    return storable(deps.env.capture.scrub(text, undefined, known));
  };
  const prepared = await prepareRedelivery(deps, command, letter).then(
    (ready): Prepared => ({ kind: "ready", ...ready }),
    (error): Prepared => ({
      kind: "refused",
      why: describe(error),
      isAboutMessage: error?.fault === "message",
    }),
  );
  const twins = twinWarnings.map((warning) => finding("Same message", "warning", warning));
  const earlier = await unconfirmedSendFindings(deps.commands, [letter, ...sameMessage]);
  const later =
    prepared.kind === "ready" ? laterChangeFindings(command, letter, prepared, sameMessage) : [];
  const findings = storable([
    ...findingsOf(command, letter, prepared),
    ...(prepared.kind === "ready" ? repeatFindings(deps, prepared.redelivery, sameMessage) : []),
    ...secondVersionFindings(command, letter),
    ...later,
    ...earlier,
    ...twins,
  ]);
  if (prepared.kind === "refused") return { findings };
  const { changes, redelivery, settlements } = prepared;
  const facts = storable({
    delivery: deliveryOf(deps, command, prepared),
    edit: changes && { envelopeId: letter.envelopeId ?? "", changes },
  });
  const perform = async ({ warnings }: ReplayReport): Promise<Performed> => {
    const { destination: to, sha256 } = facts.delivery;
    const edit = facts.edit && { edit: JSON.parse(JSON.stringify(facts.edit)), ...EDIT_IS_STORED };
    const audit = { detail: { to, sha256, forced: command.force, warnings, ...edit } };
    try {
      await redelivery.send();
    } catch (error) {
      const problem = describe(error, redelivery.message);
      return wasNotDelivered(error)
        ? { failure: { outcome: "refused", refusals: [`the message was not sent: ${problem}`] } }
        : { failure: unconfirmedSend(problem), audit, writes: { settlements } };
    }
    const resolution = command.kind === "put-back" ? "put back" : "replayed";
    return {
      facts: { delivery: storable({ ...facts.delivery, position: redelivery.position?.() }) },
      // The message may fail and be imported again before this commits, and its dead letter must then stay open.
      resolves: { resolution, occurrences: letter.occurrences },
      writes: { settlements },
      audit,
    };
  };
  return { findings, facts, prepare: () => ({ prediction: { outcome: "processed" }, perform }) };
}

/** Whether a replay would undo a change that another dead letter of the message holds. */
function laterChangeFindings(
  command: CommandRecord,
  letter: LetterRecord,
  { redelivery, findings }: PreparedRedelivery,
  sameMessage: readonly LetterRecord[],
): readonly Finding[] {
  if (command.kind !== "replay") return findings;
  const timeOf = ({ editedAt }: LetterRecord): number => editedAt?.getTime() ?? 0;
  const latest = [letter, ...sameMessage].reduce((one, other) =>
    timeOf(other) > timeOf(one) ? other : one,
  );
  const isEdited =
    latest !== letter && latest.edit && latest.edit.body !== digest(redelivery.message.body);
  const change = isEdited
    ? `the same message was edited in dead letter ${latest.id}`
    : letter.changedCopyId &&
      `the message came back with another body, as dead letter ${letter.changedCopyId}`;
  if (!change) return findings;
  if (isEdited && command.target.original && latest.resolution === "replayed") {
    const why = `${change} and already sent, and the original would be processed in addition: force the replay only if both should take effect`;
    return [...findings, finding("Same message", "forcible", why)];
  }
  // A job is often forced for another reason, and nobody reads the warning of one item.
  const byDefault = command.parameters.jobId === undefined ? "forcible" : "refusal";
  const why = `${change}, and this replay does not send that version: replay that dead letter instead`;
  return [
    ...findings,
    finding("Same message", choosesVersion(command) ? "warning" : byDefault, why),
  ];
}

function findingsOf(command: CommandRecord, letter: LetterRecord, prepared: Prepared): Finding[] {
  const status =
    letter.resolvedAt === undefined
      ? []
      : [
          finding(
            "Status",
            "forcible",
            "the dead letter is resolved, so a replay may send a duplicate",
          ),
        ];
  if (prepared.kind === "refused") {
    // A bulk put-back continues only after a refusal that does not apply to every message.
    const name = prepared.isAboutMessage && command.kind === "put-back" ? "Message" : "Destination";
    return [...status, finding(name, "refusal", prepared.why)];
  }
  const { destination, warnings, canaryWarning, risk } = prepared.redelivery;
  return [
    finding("Destination", "fine", `${destination} exists`),
    ...(risk === undefined ? [] : [finding("Message", "forcible", risk)]),
    ...(command.kind === "put-back" ? [] : consumerFindings(prepared.redelivery)),
    ...(command.dryRun && canaryWarning && prepared.redelivery.consumers !== 0
      ? [finding("Consumers", "warning", canaryWarning)]
      : []),
    ...warnings.map((warning, at) => ({
      ...finding("Destination", "warning", warning),
      name: `Warning ${at + 1}`,
    })),
    ...status,
  ];
}

/** A consumer that has its own open dead letter of the message has not processed it. */
function repeatFindings(
  { keys }: Dependencies,
  { alsoReaches = [] }: Redelivery,
  sameMessage: readonly LetterRecord[],
): readonly Finding[] {
  if (alsoReaches.length === 0) return [];
  const failed = sameMessage
    .filter(({ resolvedAt }) => resolvedAt === undefined)
    .map((other) => textOf(findStoredMessage(keys, other)?.message.properties.consumer));
  const repeating = alsoReaches.filter((name) => !failed.includes(name));
  if (repeating.length === 0) return [];
  const names = repeating.map((name) => `'${name}'`).join(", ");
  const why = `it also reaches ${names}, which may have processed the original: force the replay only if a repeat does no harm there`;
  return [finding("Duplicate", "forcible", why)];
}

function consumerFindings({ consumers, position }: Redelivery): readonly Finding[] {
  if (consumers === 0)
    return [finding("Consumers", "warning", "no consumer is active: the message will wait")];
  if (consumers !== undefined) return [];
  const unknown = "the dry run cannot determine whether a consumer is active";
  return [
    position === undefined
      ? finding("Consumers", "warning", `${unknown}, and a bulk job's canary can pass without one`)
      : finding("Consumers", "fine", `${unknown}; a bulk job checks that its canary is consumed`),
  ];
}

function deliveryOf(
  { env }: Dependencies,
  command: CommandRecord,
  { redelivery, stored }: PreparedRedelivery,
): ReportedDelivery {
  const { destination, consumers, message } = redelivery;
  const sent = new Set(message.rawHeaders.map(([name]) => name));
  // Leave the message out of the report in a bulk job, which would otherwise store another copy of every message.
  const isShown = command.dryRun && command.parameters.jobId === undefined;
  return {
    kind: command.kind === "put-back" ? "put-back" : "replay",
    destination,
    consumers,
    bytes: message.body.byteLength,
    sha256: sha256Of(message),
    removedHeaders: [...new Set(stored.rawHeaders.map(([name]) => name))].filter(
      (name) => !sent.has(name),
    ),
    message: isShown ? maskedMessageView(message, env.capture.shown, stored).value : undefined,
  };
}
