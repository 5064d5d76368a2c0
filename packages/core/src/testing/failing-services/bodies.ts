import { newId } from "../../kernel/ids.ts";

/** JSON that parsing and writing again would change, then XML and text. */
export const TEXT_BODIES: readonly [Buffer, ...Buffer[]] = [
  Buffer.from(
    '{ "orderId": 42, "total": 1.50, "ref": 12345678901234567890, "password": "hunter22" }',
  ),
  Buffer.from('<?xml version="1.0"?><order id="43">Größe</order>'),
  Buffer.from("plain text"),
];

/** The same, and bytes that are no text. */
export const ALL_BODIES: readonly [Buffer, ...Buffer[]] = [
  ...TEXT_BODIES,
  Buffer.from([0x00, 0xff, 0xfe, 0x80, 0x0a]),
];

/** A name that no other test uses, valid on every broker. */
export function uniqueName(): string {
  return `sagascope-test-${newId().slice(-12)}`;
}
