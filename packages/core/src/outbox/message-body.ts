import { CONTENT_TYPE_HEADER, type Message } from "../envelope/messages/message.ts";

const JSON_TYPE = /^application\/([a-z0-9.-]+\+)?json\b/i;
const TEXT_TYPE = /^text\//i;

/** Decodes a message into the body that its handler receives. */
export type DecodeBody<Body> = (message: Message) => Body;

/**
 * Decode by content type: JSON is parsed, text becomes a string, and anything else stays bytes.
 *
 * @throws {InvalidJsonError} if the body does not match its content type
 */
export const decodeBody: DecodeBody<unknown> = (message) => {
  const type = contentTypeOf(message);
  if (JSON_TYPE.test(type)) return message.json();
  return TEXT_TYPE.test(type) ? message.text() : message.payload;
};

function contentTypeOf({ headers }: Message): string {
  const name = Object.keys(headers).find((given) => given.toLowerCase() === CONTENT_TYPE_HEADER);
  return name === undefined ? "" : (headers[name] ?? "");
}
