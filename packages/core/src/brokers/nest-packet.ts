import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { valueAt } from "../kernel/json-pointer.ts";
import { memberTexts } from "../kernel/json-text.ts";
import type { Wrapped } from "./aws-envelope.ts";
import { bodyText } from "./message-field.ts";

/**
 * The content of `{ pattern, data }`, in which NestJS's microservice clients wrap what they send. Its numbers keep their text.
 *
 * @param json - the parsed body of `outer`
 */
export function findNestData(outer: RawMessage, json: unknown): Wrapped | undefined {
  if (valueAt(json, "/pattern") === undefined) return undefined;
  const text = memberTexts(bodyText(outer.body) ?? "").get("data");
  if (text === undefined) return undefined;
  return { message: { ...outer, body: Buffer.from(text) }, json: valueAt(json, "/data") };
}
