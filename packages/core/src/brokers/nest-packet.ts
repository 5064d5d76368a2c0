import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { valueAt } from "../kernel/json-pointer.ts";
import { memberTexts } from "../kernel/json-text.ts";
import type { Wrapped } from "./aws-envelope.ts";
import { bodyText } from "./message-field.ts";

/** A request also has an `id`. A body with any other field is the application's own, and unwrapping would lose that field. */
const PACKET_FIELDS = ["pattern", "data", "id"];

/**
 * The content of `{ pattern, data }`, in which NestJS's microservice clients wrap what they send. Its numbers keep their text.
 *
 * @param json - the parsed body of `outer`
 */
export function findNestData(outer: RawMessage, json: unknown): Wrapped | undefined {
  if (valueAt(json, "/pattern") === undefined) return undefined;
  const members = memberTexts(bodyText(outer.body) ?? "");
  if ([...members.keys()].some((name) => !PACKET_FIELDS.includes(name))) return undefined;
  const text = members.get("data");
  if (text === undefined) return undefined;
  return { message: { ...outer, body: Buffer.from(text) }, json: valueAt(json, "/data") };
}
