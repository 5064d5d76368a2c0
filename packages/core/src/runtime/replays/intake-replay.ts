import { readArrival } from "../../brokers/read-arrival.ts";
import { messageView } from "../../dead-letters/message-view.ts";
import { unpackMessage } from "../../dead-letters/stored-message.ts";
import { encodeEnvelope } from "../../envelope/encode-envelope.ts";
import { readEnvelope } from "../../envelope/read-envelope.ts";
import { findStoredMessage } from "../../intake/message-keys.ts";
import { receivedEventOf } from "../../intake/received-event.ts";
import { redactorOf } from "../../kernel/redaction/redaction-settings.ts";
import { unseal } from "../../kernel/seal/seal.ts";
import type { SealKeyRing } from "../../kernel/seal/seal-key-ring.ts";
import { errorMessage } from "../../kernel/thrown.ts";
import { ReplayRefusedError } from "../../operations/errors.ts";
import type { ReplayDestination } from "../../operations/letters/replay-destination.ts";
import type { LaneStore } from "../../ports/engine-store.ts";
import type { IntakeStore, ReceivedEvent } from "../../ports/intake-store.ts";
import type { LetterRecord } from "../../ports/records.ts";
import type { Project } from "../../projects/define-project.ts";
import { fromName, intakeTopic } from "../../projects/intake.ts";

export interface IntakeReplayParts {
  readonly project: Project;
  readonly intake: IntakeStore;
  readonly lanes: Pick<LaneStore, "findEnvelope">;
  readonly keys: SealKeyRing | undefined;
}

/** Decode a dead letter's sealed message with the intake's current settings. A replay records the event as newly received. */
export async function findIntakeReplay(
  { project, intake, lanes, keys }: IntakeReplayParts,
  letter: LetterRecord,
): Promise<ReplayDestination> {
  const { sealed, envelopeId } = letter;
  // A possible duplicate that could not be sealed was stored as an event without consumers.
  const text =
    sealed === undefined && envelopeId ? await lanes.findEnvelope(envelopeId) : undefined;
  try {
    const event: ReceivedEvent | undefined =
      text === undefined
        ? sealed && keys && decodeAgain(project, letter, unseal(keys, sealed, letter.id))
        : { topic: letter.topic ?? "", envelope: readEnvelope(text) };
    if (event === undefined)
      return { kind: "none", why: "the message cannot be unsealed without SAGASCOPE_SEAL_KEYS" };
    const { topic, envelope } = event;
    if (!project.topics.some(({ name }) => name === topic))
      return { kind: "none", why: `topic '${topic}' is no longer declared` };
    const machines = project.routes
      .filter((route) => route.topic === topic && route.type === envelope.type)
      .map(({ machine }) => `machine '${machine}'`);
    const readers = [
      ...(project.relays ?? []).map((one) => ({ ...one, kind: "relay" })),
      ...(project.feeds ?? []).map((one) => ({ ...one, kind: "feed" })),
    ].flatMap((one) => (one.topic === topic ? [`${one.kind} '${one.name}'`] : []));
    const also = readers.length === 0 ? "" : `; the topic is also read by ${readers.join(", ")}`;
    return {
      kind: "found",
      name: `topic '${topic}'`,
      detail: `decodes as '${envelope.type}' for subject '${envelope.subject ?? ""}' on topic '${topic}', routed to ${machines.join(", ") || "no machine"}${also}; the dry run cannot determine which other projects get it`,
      ...(letter.reason === "possible_duplicate" && {
        warning: "they have already received an equal event, and would process this one too",
      }),
      text: encodeEnvelope(envelope),
      deliver: async () => void (await intake.receive([event])),
    };
  } catch (error) {
    const stored = findStoredMessage(keys, letter);
    const known = stored && messageView(stored.message);
    const problem = redactorOf(project.redaction).redactErrorText(errorMessage(error), known);
    return { kind: "none", why: `the message still cannot be read: ${problem}` };
  }
}

function decodeAgain(project: Project, letter: LetterRecord, packed: Uint8Array): ReceivedEvent {
  const { origin, message } = unpackMessage(packed);
  const candidates = (project.intakes ?? []).filter(
    ({ broker, from }) => broker.name === origin.broker && fromName({ from }) === origin.from,
  );
  const intake = candidates.find((one) => intakeTopic(one) === letter.topic) ?? candidates[0];
  const read = readArrival(
    { ...message, details: () => message },
    { maxBytes: intake?.broker.maxBytes, decode: intake?.decode },
  );
  if (read.kind === "undecodable") throw read.error;
  if (read.kind === "skipped")
    throw new ReplayRefusedError("the intake's 'decode' skips it, so resolve it instead");
  return receivedEventOf(intake ? intakeTopic(intake) : (letter.topic ?? ""), {
    ...read,
    body: message.body,
    raw: () => message,
  });
}
