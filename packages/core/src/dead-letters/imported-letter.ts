import { type FailedMessage, MARKER_HEADER } from "../brokers/dead-letter-queue.ts";
import { propertyText } from "../brokers/message-field.ts";
import { textOf } from "../brokers/raw-headers.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import { newId } from "../kernel/ids.ts";
import type { JsonObject } from "../kernel/json.ts";
import { valueAt } from "../kernel/json-pointer.ts";
import type { DeadLetterSourceDefinition } from "../projects/dead-letter-source.ts";
import type { Project } from "../projects/define-project.ts";
import { unwrapBody } from "./body-encoding.ts";
import { buildLetter } from "./build-letter.ts";
import { type LetterCapture, MESSAGE_CHARACTERS_MAX } from "./capture.ts";
import { configuredFailure, fieldsOf, type MessageFields } from "./configured-failure.ts";
import { cutStack } from "./cut-stack.ts";
import { findFailedConsumer } from "./failed-consumer.ts";
import type { ErrorRecord, NewDeadLetter } from "./letter.ts";
import { maskedMessageView, NAME_CHARACTERS_MAX, storable } from "./message-view.ts";
import { findObservedType } from "./observed-type.ts";
import { digest, importWorkKey, markedWorkKey } from "./replay-marker.ts";
import { type MessageOrigin, packMessage } from "./stored-message.ts";

const STACK_CHARACTERS_MAX = 4_000;
const ATTEMPTS_MAX = 1_000_000_000;

/** Where and when a message is imported. */
export interface ImportContext {
  readonly project: string;
  readonly source: DeadLetterSourceDefinition;
  /** They give a type to a message that has none of its own. */
  readonly intakes?: Project["intakes"];
  readonly queue: MessageOrigin;
  readonly capture: LetterCapture;
  readonly at: Date;
}

/**
 * The dead letter of another service's message: masked for display, with all bytes and typed headers sealed.
 *
 * @throws {InvalidConfigError} if there is no seal key
 */
export function importedLetter(read: FailedMessage, context: ImportContext): NewDeadLetter {
  const { project, source, queue, capture } = context;
  const fields = fieldsOf(read.message);
  const failed = configuredFailure(read, source, fields);
  const { message, origin } = failed;
  const id = newId();
  const sealed = capture.seal(packMessage({ ...queue, failedIn: origin }, message), id);
  if (sealed === undefined) throw missingSealKey();
  const attempts = Math.min(failed.attempts ?? 1, ATTEMPTS_MAX);
  const json = fields.wrapped ? [fields.json, fields.wrapped.json] : fields.json;
  const error = errorOf(failed, { json, attempts }, context);
  const letter = buildLetter(
    {
      project,
      consumer: source.name,
      source: "external",
      reason: "imported",
      attempts,
      workKey: importWorkKey(failed, source.replayTo ?? origin),
      ...storable({ ...namesOf(failed, fields, source), errors: [error] }),
    },
    id,
    capture,
  );
  const view = maskedMessageView(message, capture);
  const { encoding } = unwrapBody(message.body);
  const facts = {
    ...queue,
    failedIn: error.source ?? null,
    bytes: message.body.byteLength,
    ...(encoding && { encoding: encoding.name }),
  };
  const consumer = findFailedConsumer(failed, queue);
  const failedConsumer = cut(
    consumer && capture.scrub(consumer, undefined, [json, message.headers]),
  );
  return {
    ...letter,
    ...(failedConsumer && { failedConsumer: storable(failedConsumer) }),
    // Set after the fingerprint, so that the dead letter stays in the group of those that have no type.
    eventType:
      letter.eventType || storable(cut(findObservedType(context.intakes, failed, fields)) ?? ""),
    causeTitle: storable(letter.causeTitle),
    envelope: { ...storable(facts), ...(view.value as JsonObject) },
    redactedPaths: view.paths,
    sealed: sealed.sealed,
    sealKeyId: sealed.keyId,
    ...(failed.id === undefined
      ? {}
      : { delivery: { id: digest(failed.id), isFirst: failed.isFirstDelivery === true } }),
    ...twinOf(failed),
  };
}

function twinOf(failed: FailedMessage): Pick<NewDeadLetter, "twin" | "messageKey"> {
  if (failed.twin === undefined) return {};
  const content = digest(failed.twin.content);
  const twin = {
    content,
    isCopy: failed.twin.isCopy,
    isCertain: (failed.id ?? failed.failedAt) !== undefined,
    markedWorkKey: markedWorkKey(failed.message.headers[MARKER_HEADER]),
  };
  return { twin, messageKey: content };
}

/** The error for importing without a seal key. */
export function missingSealKey(): InvalidConfigError {
  return new InvalidConfigError(
    "SAGASCOPE_SEAL_KEYS",
    "must be set to import from a dead-letter source: the sealed message may be the only copy",
  );
}

function namesOf(
  failed: FailedMessage,
  { json, wrapped, read, readSubject }: MessageFields,
  source: DeadLetterSourceDefinition,
) {
  const { headers, properties } = wrapped?.message ?? failed.message;
  const event = [json, wrapped?.json].find((one) => valueAt(one, "/specversion") !== undefined);
  const attribute = (name: string) =>
    textOf(valueAt(event, `/${name}`)) ?? headers[`ce_${name}`] ?? headers[`ce-${name}`];
  const subject =
    source.subjectFrom === undefined
      ? (attribute("subject") ?? propertyText(properties.key ?? properties.MessageGroupId))
      : readSubject(source.subjectFrom);
  return {
    subject: cut(subject && `${source.subjectPrefix ?? ""}${subject}`) ?? "",
    eventType:
      cut(read(source.typeFrom) ?? attribute("type") ?? failed.type ?? wrapped?.type) ?? "",
    envelopeId: cut(read(source.idFrom) ?? attribute("id") ?? failed.messageId),
    correlationId: cut(
      read(source.correlationIdFrom) ?? attribute("correlationid") ?? failed.correlationId,
    ),
  };
}

function errorOf(
  { error, origin, failedAt, message }: FailedMessage,
  { json, attempts }: { readonly json: unknown; readonly attempts: number },
  { capture, at }: ImportContext,
): ErrorRecord {
  const scrub = (text: string) => capture.scrub(text, undefined, [json, message.headers]);
  const describe = (one: Pick<ErrorRecord, "name" | "message">) => ({
    name: scrub(one.name).slice(0, NAME_CHARACTERS_MAX),
    message: scrub(one.message).slice(0, MESSAGE_CHARACTERS_MAX),
  });
  return {
    ...describe(error),
    at: (failedAt ?? at).toISOString(),
    attempt: attempts,
    source: origin && scrub(origin).slice(0, NAME_CHARACTERS_MAX),
    stack: error.stack && cutStack(scrub(error.stack), STACK_CHARACTERS_MAX),
    ...(error.cause && { causes: [describe(error.cause)] }),
  };
}

function cut(text: string | undefined): string | undefined {
  return text?.slice(0, NAME_CHARACTERS_MAX);
}
