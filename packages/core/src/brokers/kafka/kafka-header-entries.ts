import type { KafkaMessage } from "./kafka-client.ts";

/**
 * A record's headers in order. The client assigns each header to an object of its own, so the value of one named
 * `__proto__` becomes that object's prototype.
 */
export function headerEntries({
  headers = [],
}: KafkaMessage): readonly (readonly [name: string, value: Buffer | string])[] {
  return headers.flatMap((header) => {
    const prototype: unknown = Object.getPrototypeOf(header);
    return Buffer.isBuffer(prototype) ? [["__proto__", prototype]] : Object.entries(header);
  });
}
