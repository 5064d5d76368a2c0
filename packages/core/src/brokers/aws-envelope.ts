import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { valueAt } from "../kernel/json-pointer.ts";
import { memberTexts } from "../kernel/json-text.ts";
import { bodyJson, bodyText } from "./message-field.ts";
import { textOf } from "./raw-headers.ts";

/** What a producer sent, which SNS or EventBridge has wrapped in JSON of its own. */
export interface Wrapped {
  /** The outer message with the inner body. An SNS notification's attributes are among its headers. */
  readonly message: RawMessage;
  readonly json: unknown;
  /** EventBridge's `detail-type`. */
  readonly type?: string;
  /**
   * EventBridge's `id`, or else SNS's `MessageId`. A repeated delivery keeps it, but is a new message to each service
   * further on.
   */
  readonly id?: string | undefined;
  /** The whole EventBridge event. */
  readonly event?: unknown;
}

/**
 * The content of an SNS notification, of an EventBridge event, or of such an event that was sent through SNS. Its
 * numbers keep their text.
 *
 * @param json - the parsed body of `outer`
 */
export function findWrapped(outer: RawMessage, json: unknown): Wrapped | undefined {
  const field = (name: string) => valueAt(json, `/${name}`);
  const text = field("Message");
  if (field("Type") !== "Notification" || !field("TopicArn") || typeof text !== "string")
    return findDetail(outer, json);
  const attributes = Object.entries(field("MessageAttributes") ?? {}).flatMap(([name, one]) => {
    const value = textOf(valueAt(one, "/Value"));
    return value === undefined ? [] : [[name, value] as const];
  });
  const headers = { ...outer.headers, ...Object.fromEntries(attributes) };
  const message = { ...outer, headers, body: Buffer.from(text) };
  const inner = bodyJson(message.body);
  const wrapped: Wrapped = findDetail(message, inner) ?? { message, json: inner };
  return { ...wrapped, id: wrapped.id ?? textOf(field("MessageId")) };
}

function findDetail(outer: RawMessage, json: unknown): Wrapped | undefined {
  const type = valueAt(json, "/detail-type");
  if (typeof type !== "string" || valueAt(json, "/source") === undefined) return undefined;
  const text = memberTexts(bodyText(outer.body) ?? "").get("detail");
  if (text === undefined) return undefined;
  return {
    message: { ...outer, body: Buffer.from(text) },
    json: valueAt(json, "/detail"),
    type,
    id: textOf(valueAt(json, "/id")),
    event: json,
  };
}
