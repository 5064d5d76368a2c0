import type { HeaderValue } from "../envelope/messages/raw-message.ts";
import { isBytes } from "../kernel/realm.ts";

/** The headers that Spring Kafka and Spring Cloud Stream write as big-endian integers. */
const BINARY_NUMBERS =
  /^(kafka_(dlt-)?|x-)original-(partition|offset|timestamp)$|^retry_topic-(attempts|(original|backoff)-timestamp)$/;

/** The number in a header that is known to be a binary integer; undefined for any other header, or for decimal digits. */
export function binaryHeaderNumber(
  name: string,
  value: HeaderValue | undefined,
): bigint | undefined {
  if (!isBytes(value) || value.length < 1 || value.length > 8 || !BINARY_NUMBERS.test(name))
    return undefined;
  const bytes = Buffer.from(value);
  if (/^\d+$/.test(bytes.toString("latin1"))) return undefined;
  return BigInt.asIntN(8 * bytes.length, BigInt(`0x${bytes.toString("hex")}`));
}
