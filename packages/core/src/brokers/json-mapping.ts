import { replaceEnvelope } from "../envelope/create-envelope.ts";
import { dataToBytes } from "../envelope/data-bytes.ts";
import type { Envelope } from "../envelope/envelope.ts";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { readEnvelope } from "../envelope/read-envelope.ts";
import { InvalidConfigError, InvalidJsonError } from "../kernel/errors.ts";
import { newId } from "../kernel/ids.ts";
import { valueAt } from "../kernel/json-pointer.ts";
import { isError } from "../kernel/realm.ts";
import { findWrapped, type Wrapped } from "./aws-envelope.ts";
import type { DecodeMessage, EncodeMessage } from "./broker.ts";
import {
  bodyJson,
  bodyText,
  type MessageField,
  problemOfField,
  readField,
} from "./message-field.ts";
import { findNestData } from "./nest-packet.ts";
import { textOf } from "./raw-headers.ts";

/** Maps the fields of a plain JSON message to event attributes. Give `type`, `typeFrom`, or both for a fallback. */
export interface JsonMapping {
  /** The event type of every message, or of those in which `typeFrom` finds none. */
  readonly type?: string;
  /** The field that holds the event type. */
  readonly typeFrom?: MessageField;
  /**
   * The field that holds the subject, such as the JSON Pointer `/order/id`. It is also read from the data of a CloudEvent
   * without a subject, unless a route, relay or feed consumes its type.
   */
  readonly subjectFrom: MessageField;
  /** A prefix for the subject: `order-` turns the id 42 into `order-42`. */
  readonly subjectPrefix?: string;
  /**
   * The field that holds the event id. Default: the id of an EventBridge or SNS envelope, or else the broker's message id
   * or position. A RabbitMQ message without an id gets a new one, so its redelivery may become a dead letter.
   */
  readonly idFrom?: MessageField;
  /** Default: AMQP's correlation id. */
  readonly correlationIdFrom?: MessageField;
  /** The event's `source`; default `/external`. */
  readonly source?: string;
  /** The field that names the sender. It replaces `source` in the messages that have it. */
  readonly sourceFrom?: MessageField;
  /** The field that holds the id of the message that caused this one. */
  readonly causationIdFrom?: MessageField;
  /**
   * A CloudEvent type that says nothing, such as Dapr's `com.dapr.event.sent`. Such an event gets the type that `typeFrom`
   * finds in its data, or else `type`.
   */
  readonly genericType?: string;
}

const FIELDS = [
  "typeFrom",
  "subjectFrom",
  "idFrom",
  "correlationIdFrom",
  "sourceFrom",
  "causationIdFrom",
] as const;

/** The message format of a {@link decodeJson} or {@link encodeJson} codec, as AsyncAPI documents describe it. */
export interface JsonForm {
  /** The only event type, if the message does not name its own. */
  readonly types?: readonly string[];
  /** The headers that hold attributes of the event. */
  readonly headers?: readonly string[];
  /** Where each attribute of the event is in the message. */
  readonly attributes: Readonly<Record<string, string>>;
  readonly subjectPrefix?: string;
  /** The event type of a message that may name its own, but does not. */
  readonly defaultType?: string;
}

const JSON_FORM = Symbol.for("sagascope.jsonForm");
const FIND_SUBJECT = Symbol.for("sagascope.findSubject");
const FIND_TYPE = Symbol.for("sagascope.findType");
/** Set on a message for which `decodeJson` may return an event without a subject. */
const NEEDS_NO_SUBJECT = Symbol.for("sagascope.needsNoSubject");

type FindSubject = (message: RawMessage) => string | undefined;
type FindType = (event: Envelope, message: () => RawMessage | undefined) => string | undefined;

/** The message format of a codec; undefined for a function that the application wrote itself. */
export function jsonFormOf(codec: DecodeMessage<"skip"> | EncodeMessage): JsonForm | undefined {
  return (codec as { readonly [JSON_FORM]?: JsonForm })[JSON_FORM];
}

function withForm<Codec extends DecodeMessage | EncodeMessage>(
  codec: Codec,
  fields: Readonly<Record<string, MessageField | undefined>>,
  { type, subjectPrefix }: Pick<JsonMapping, "type" | "subjectPrefix"> = {},
): Codec {
  const given = Object.entries(fields).flatMap(([name, at]) => (at ? [[name, at] as const] : []));
  const headers = given.flatMap(([, at]) =>
    typeof at === "object" && "header" in at ? at.header : [],
  );
  const form: JsonForm = {
    ...(type !== undefined && (fields.type ? { defaultType: type } : { types: [type] })),
    ...(subjectPrefix && { subjectPrefix }),
    ...(headers.length > 0 && { headers }),
    attributes: Object.fromEntries(given.map(([name, at]) => [name, fieldWords(at)])),
  };
  return Object.assign(codec, { [JSON_FORM]: form });
}

function fieldWords(field: MessageField): string {
  if (typeof field === "string") return `body ${field}`;
  if (typeof field === "function") return "computed by the application";
  return "header" in field ? `header ${field.header}` : `property ${field.property}`;
}

/**
 * An intake's `decode` for plain JSON. The body becomes the event's data, with its numbers as written. For a Redis
 * entry without a body, the entry's fields become the data. A Kafka tombstone is left undecodable. If the subject
 * is only inside an SNS or EventBridge envelope, or NestJS's `{ pattern, data }`, its content becomes the data.
 *
 * @throws {InvalidConfigError} if the mapping cannot be used
 */
export function decodeJson(mapping: JsonMapping): DecodeMessage {
  checkMapping(mapping);
  const { subjectPrefix = "", source = "/external" } = mapping;
  const findSubject: FindSubject = (message) => {
    const subject = contentOf(message, mapping).read(mapping.subjectFrom);
    return subject && `${subjectPrefix}${subject}`;
  };
  const read: DecodeMessage = (message) => {
    if (message.properties.isTombstone === true) return undefined;
    const content = contentOf(message, mapping);
    const { body, json } = content;
    if (json === undefined) throw new InvalidJsonError("syntax", "the body is not JSON");
    const find = (name: (typeof FIELDS)[number]) => content.read(mapping[name]);
    const get = (name: (typeof FIELDS)[number]) => find(name) ?? missing(name, mapping[name]);
    const hasNoSubject = NEEDS_NO_SUBJECT in message && find("subjectFrom") === undefined;
    const attributes = JSON.stringify({
      specversion: "1.0",
      id:
        findEventId(message, content, mapping) ??
        (hasNoSubject ? brokerIdOf(message) : missing("idFrom", mapping.idFrom)),
      source: find("sourceFrom") ?? source,
      type: find("typeFrom") ?? mapping.type ?? get("typeFrom"),
      subject: hasNoSubject ? undefined : `${subjectPrefix}${get("subjectFrom")}`,
      correlationid: find("correlationIdFrom") ?? textOf(message.properties.correlationId),
      causationid: find("causationIdFrom"),
      datacontenttype: "application/json",
    });
    return readEnvelope(`${attributes.slice(0, -1)},"data":${bodyText(body)}}`);
  };
  const decode: DecodeMessage = (message) => {
    try {
      return read(message);
    } catch (error) {
      // The error carries the mapping through a `decode` of the application that calls this one.
      if (isError(error)) Reflect.defineProperty(error, FIND_SUBJECT, { value: findSubject });
      throw error;
    }
  };
  const findType: FindType = (event, raw) => {
    const message = event.type === mapping.genericType ? raw() : undefined;
    if (message === undefined) return undefined;
    const content = contentOf({ ...message, body: dataToBytes(event) }, mapping);
    return content.read(mapping.typeFrom) ?? mapping.type;
  };
  Reflect.defineProperty(decode, FIND_SUBJECT, { value: findSubject });
  Reflect.defineProperty(decode, FIND_TYPE, { value: findType });
  const { typeFrom: type, subjectFrom: subject, idFrom: id, correlationIdFrom } = mapping;
  const fields = { type, subject, id, correlationid: correlationIdFrom };
  return withForm(decode, fields, mapping);
}

/** A message's data, and a reader for its fields. */
interface Content {
  readonly body: Uint8Array;
  readonly json: unknown;
  readonly wrapped?: Wrapped;
  read(field: MessageField | undefined): string | undefined;
}

function contentOf(message: RawMessage, { subjectFrom }: JsonMapping): Content {
  const body = dataOf(message);
  const json = bodyJson(body);
  const readOuter: Content["read"] = (field) => readField(field, message, json);
  const aws = findWrapped(message, json);
  const inner = aws ?? findNestData(message, json);
  if (inner === undefined) return { body, json, read: readOuter };
  // A function is written for one form of the body, and may throw on the other.
  const readInner: Content["read"] = (field) =>
    typeof field === "function" || (aws === undefined && field === "/pattern")
      ? undefined
      : readField(field, inner.message, inner.json);
  if (readOuter(subjectFrom) !== undefined) return { body, json, wrapped: inner, read: readOuter };
  const read: Content["read"] = (field) =>
    readInner(field) ?? readOuter(field) ?? (field === "/detail-type" ? inner.type : undefined);
  return { body: inner.message.body, json: inner.json, wrapped: inner, read };
}

function findEventId(
  message: RawMessage,
  { wrapped, read }: Content,
  { idFrom }: JsonMapping,
): string | undefined {
  if (idFrom === undefined) return wrapped?.id ?? brokerIdOf(message);
  const inEvent = typeof idFrom === "string" ? textOf(valueAt(wrapped?.event, idFrom)) : undefined;
  // Unless the detail is a CloudEvent, its `id` may name an entity, whose later events would be dropped as duplicates.
  const isEventFirst = idFrom === "/id" && valueAt(wrapped?.json, "/specversion") === undefined;
  return isEventFirst ? (inEvent ?? read(idFrom)) : (read(idFrom) ?? inEvent);
}

function dataOf({ body, headers }: RawMessage): Uint8Array {
  const isFieldsOnly = body.byteLength === 0 && Object.keys(headers).length > 0;
  return isFieldsOnly ? Buffer.from(JSON.stringify(headers)) : body;
}

/**
 * The subject of an undecodable message, if `decode` is or calls {@link decodeJson} and its `subjectFrom` can be read.
 * Never throws.
 *
 * @param maxBytes - a larger message is never passed to `decode`
 */
export function findUndecodableSubject(
  message: RawMessage,
  decode: DecodeMessage<"skip"> | undefined,
  maxBytes = Number.POSITIVE_INFINITY,
): string | undefined {
  let find = finderOf(decode);
  try {
    if (find === undefined && message.body.byteLength <= maxBytes) decode?.(message);
  } catch (error) {
    find = finderOf(error);
  }
  try {
    return find?.(message);
  } catch {
    return undefined; // a `subjectFrom` function may need the body that could not be parsed
  }
}

/**
 * The subject that `subjectFrom` finds, if `decode` is a {@link decodeJson}. A function of the application is not called,
 * and not bypassed, because it may change the subject. Never throws.
 */
export function findMappedSubject(
  message: RawMessage,
  decode: DecodeMessage<"skip">,
): string | undefined {
  return finderOf(decode) && findUndecodableSubject(message, decode);
}

/** A CloudEvent with the type that a {@link decodeJson} gives its `genericType`. Any other is returned as it is. Never throws. */
export function withMappedType(
  event: Envelope,
  message: () => RawMessage | undefined,
  decode: DecodeMessage<"skip">,
): Envelope {
  try {
    const type = (decode as { readonly [FIND_TYPE]?: FindType })[FIND_TYPE]?.(event, message);
    return type === undefined ? event : replaceEnvelope(event, { type });
  } catch {
    return event; // `typeFrom` threw, or found no valid type
  }
}

function finderOf(holder: unknown): FindSubject | undefined {
  return (holder as { readonly [FIND_SUBJECT]?: FindSubject } | undefined)?.[FIND_SUBJECT];
}

/**
 * The event of a message that `decode` refused only because {@link decodeJson} found no subject. It calls `decode` again, so
 * that a function of the application that changes the event still does. Never throws.
 *
 * @param error - what `decode` threw
 */
export function decodeWithoutSubject(
  message: RawMessage,
  decode: DecodeMessage<"skip">,
  error: unknown,
): Envelope | undefined {
  if (!isError(error) || !(FIND_SUBJECT in error)) return undefined;
  try {
    const decoded = decode(Object.assign({ [NEEDS_NO_SUBJECT]: true }, message));
    return typeof decoded === "object" && decoded.subject === undefined ? decoded : undefined;
  } catch {
    return undefined;
  }
}

/**
 * A relay's `encode` that sends only the event's data, with its numbers as written.
 *
 * @param headers - the names of headers for the event's attributes: `{ type: "event-type" }`
 */
export function encodeJson(
  headers: { readonly [Name in "id" | "type" | "subject" | "correlationid"]?: string } = {},
): EncodeMessage {
  const encode: EncodeMessage = (envelope) => ({
    body: dataToBytes(envelope),
    contentType: envelope.datacontenttype,
    headers: Object.fromEntries(
      Object.entries(headers).flatMap(([attribute, name]) => {
        const value = envelope[attribute as keyof typeof headers];
        return value === undefined ? [] : [[name, value]];
      }),
    ),
  });
  const fields = Object.entries(headers).map(([name, header]) => [name, header && { header }]);
  return withForm(encode, Object.fromEntries(fields));
}

function checkMapping(mapping: JsonMapping): void {
  if (mapping.subjectFrom === undefined) throw new InvalidConfigError("subjectFrom", "is required");
  if ((mapping.type ?? mapping.typeFrom) === undefined)
    throw new InvalidConfigError("type", "or typeFrom is required");
  for (const name of FIELDS) {
    const problem = problemOfField(mapping[name]);
    if (problem !== undefined) throw new InvalidConfigError(name, problem);
  }
}

function missing(name: string, field: MessageField | undefined): never {
  const where = typeof field === "function" ? "" : ` at ${JSON.stringify(field)}`;
  throw new InvalidJsonError("value", `${name} found no text or number${where}`);
}

function brokerIdOf(message: RawMessage): string {
  return findBrokerId(message) ?? newId();
}

/** An id that is stable across redeliveries, and differs between two messages with equal content. */
export function findBrokerId({ properties, headers }: RawMessage): string | undefined {
  const { messageId, MessageId, stream, topic, partition, id, sequence, offset, timestamp } =
    properties;
  const own = textOf(messageId ?? MessageId) ?? headers["Nats-Msg-Id"];
  const position = [stream ?? topic, partition, id ?? sequence ?? offset, timestamp].flatMap(
    (part) => textOf(part) ?? [],
  );
  return own ?? ((stream ?? topic) === undefined ? undefined : position.join(":"));
}
