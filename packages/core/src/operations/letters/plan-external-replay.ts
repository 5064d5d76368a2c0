import { createHash } from "node:crypto";
import { maskedMessageView, messageView, storable } from "../../dead-letters/message-view.ts";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { findStoredMessage } from "../../intake/message-keys.ts";
import { errorMessage } from "../../kernel/thrown.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import { type Finding, finding } from "../findings.ts";
import type { Planning } from "../operation-dependencies.ts";
import type { Performed, Proposal } from "./conclude.ts";
import { ALREADY_RESOLVED } from "./plan-destination-replay.ts";
import { type PreparedRedelivery, prepareRedelivery } from "./prepare-redelivery.ts";
import type { ReplayReport, ReportedDelivery } from "./replay-report.ts";
import { unconfirmedSend, unconfirmedSendFindings, wasNotDelivered } from "./unconfirmed-send.ts";

type Dependencies = Pick<Planning, "env" | "keys" | "findSource" | "commands">;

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
    const messages = [findStoredMessage(deps.keys, letter)?.message, sent];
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
  const findings = storable([...findingsOf(command, letter, prepared), ...earlier, ...twins]);
  if (prepared.kind === "refused") return { findings };
  const { changes, redelivery } = prepared;
  const facts = storable({
    delivery: deliveryOf(deps, command, prepared),
    edit: changes && { envelopeId: letter.envelopeId ?? "", changes },
  });
  const perform = async ({ warnings }: ReplayReport): Promise<Performed> => {
    const { destination: to, sha256 } = facts.delivery;
    const edit = facts.edit && { edit: JSON.parse(JSON.stringify(facts.edit)) };
    const audit = { detail: { to, sha256, forced: command.force, warnings, ...edit } };
    try {
      await redelivery.send();
    } catch (error) {
      const problem = describe(error, redelivery.message);
      return wasNotDelivered(error)
        ? { failure: { outcome: "refused", refusals: [`the message was not sent: ${problem}`] } }
        : { failure: unconfirmedSend(problem), audit };
    }
    const resolution = command.kind === "put-back" ? "put back" : "replayed";
    return {
      // The message may fail and be imported again before this commits, and its dead letter must then stay open.
      resolves: { resolution, occurrences: letter.occurrences },
      audit,
    };
  };
  return { findings, facts, prepare: () => ({ prediction: { outcome: "processed" }, perform }) };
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
  const { destination, consumers, warnings } = prepared.redelivery;
  const isIdle = consumers === 0 && command.kind !== "put-back";
  return [
    finding("Destination", "fine", `${destination} exists`),
    ...(isIdle
      ? [finding("Consumers", "warning", "no consumer is active: the message will wait")]
      : []),
    ...warnings.map((warning, at) => ({
      ...finding("Destination", "warning", warning),
      name: `Warning ${at + 1}`,
    })),
    ...status,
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
    sha256: createHash("sha256").update(message.body).digest("hex"),
    removedHeaders: [...new Set(stored.rawHeaders.map(([name]) => name))].filter(
      (name) => !sent.has(name),
    ),
    message: isShown ? maskedMessageView(message, env.capture, stored).value : undefined,
  };
}
