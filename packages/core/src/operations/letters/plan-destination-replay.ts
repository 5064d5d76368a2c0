import { buildLetter, wireOf } from "../../dead-letters/build-letter.ts";
import { toErrorRecord } from "../../dead-letters/capture.ts";
import { isInfrastructureError } from "../../kernel/infrastructure-error.ts";
import { parseTagged } from "../../kernel/json-text.ts";
import { decodeForPlan } from "../../planner/work/delivery-work.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import { type Finding, finding } from "../findings.ts";
import type { Planning } from "../operation-dependencies.ts";
import type { Performed, Proposal } from "./conclude.ts";
import { isFoundByReason, type ReplayDestination } from "./replay-destination.ts";
import { unconfirmedSend, unconfirmedSendFindings, wasNotDelivered } from "./unconfirmed-send.ts";

type Found = Extract<ReplayDestination, { readonly kind: "found" }>;

/**
 * Redeliver the envelope of a dead letter that has a destination, separately from other envelopes. The
 * destination's response cannot be predicted, so a dry run checks everything else. A real replay delivers before it
 * commits: if the worker dies in between, the envelope is sent again with the same id.
 */
export async function planDestinationReplay(
  { env, commands, replayDestinations }: Pick<Planning, "env" | "commands" | "replayDestinations">,
  command: CommandRecord,
  letter: LetterRecord,
): Promise<Proposal> {
  if (letter.resolvedAt !== undefined && command.parameters.jobId !== undefined)
    return ALREADY_RESOLVED;
  const destination = await replayDestinations.find(letter);
  const findings = [
    ...checkRedelivery(letter, destination),
    ...(await unconfirmedSendFindings(commands, [letter])),
  ];
  if (destination.kind === "none") return { findings };
  const perform = async (): Promise<Performed> => {
    const audit = { detail: { to: destination.name } };
    try {
      await destination.deliver();
      return { resolves: { resolution: "replayed" }, audit };
    } catch (error) {
      return { ...planFailedRedelivery(env, letter, destination, error), audit };
    }
  };
  return { findings, prepare: () => ({ prediction: { outcome: "processed" }, perform }) };
}

/** In a bulk job, a dead letter that has been resolved in the meantime is not delivered again, even with `force`. */
export const ALREADY_RESOLVED: Proposal = {
  findings: [],
  prepare: () => ({ prediction: { outcome: "duplicate" }, perform: () => ({}) }),
};

function checkRedelivery(letter: LetterRecord, destination: ReplayDestination): readonly Finding[] {
  const name = letter.source === "intake" ? "Message" : "Destination";
  return [
    destination.kind === "none"
      ? finding(name, "refusal", destination.why)
      : finding(
          name,
          "fine",
          destination.detail ?? `goes to ${destination.name}, which a dry run does not contact`,
        ),
    ...(destination.kind === "found" && destination.warning !== undefined
      ? [finding("Consumers", "warning", destination.warning)]
      : []),
    ...(destination.kind === "found" ? overtakenFindings(destination) : []),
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

function overtakenFindings({ name, overtakenBy = [] }: Found): readonly Finding[] {
  if (overtakenBy.length === 0) return [];
  const why = `later events of this subject (${overtakenBy.join(", ")}) have gone to ${name}, and this older one would arrive after them: force the replay only if it cannot overwrite their data`;
  return [finding("Order", "forcible", why)];
}

/**
 * The plan for a redelivery that threw. If the destination is down, the replay is refused or its outcome is unknown,
 * because that is not the envelope's fault. Any other error counts as another occurrence of the dead letter.
 */
function planFailedRedelivery(
  env: Planning["env"],
  letter: LetterRecord,
  destination: Found,
  thrown: unknown,
): Performed {
  const record = toErrorRecord(thrown, {
    attempt: 1,
    at: env.clock.now(),
    source: letter.consumer,
    scrub: (text) => env.capture.scrub(text, undefined, wireOf(destination.text)),
  });
  const error = { name: record.name, message: record.message };
  if (isInfrastructureError(thrown)) {
    if (!wasNotDelivered(thrown)) return { failure: unconfirmedSend(error.message) };
    const refusals = [`${destination.name} cannot be reached: ${error.message}`];
    return { failure: { outcome: "refused", error, refusals } };
  }
  // Another occurrence would replace the reason, by which the next replay finds the destination.
  if (isFoundByReason(letter.reason)) {
    const refusals = [`the event was not sent to ${destination.name}: ${error.message}`];
    return { failure: { outcome: "refused", error, refusals } };
  }
  const decoded = decodeForPlan(destination.text);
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
        wire: parseTagged(destination.text),
        text: destination.text,
      },
      attempts: 1,
      errors: [record],
    },
    env.newId(),
    env.capture,
  );
  return { failure: { outcome: "dead_lettered", error }, writes: { deadLetters: [again] } };
}
