import { byteLengthOf, type PiecedText, piecesOf } from "../../kernel/pieced-text.ts";
import { isBytes } from "../../kernel/realm.ts";
import { isPieces, type StatementValue, toWireText } from "./statement.ts";

const BIND = 0x42;
/** The length, the ends of two names, and the three counts. */
const FIXED_BYTES = 4 + 2 + 3 * 2;

/**
 * The protocol's Bind message for the unnamed portal, with results and all parameters but bytes in text format ("Message
 * Formats", chapter 55.7). It is encoded straight into a buffer of the right size. `pg` takes each parameter as one string, and
 * copies the message again whenever a parameter outgrows its buffer.
 *
 * @param name - the prepared statement's name, in ASCII
 */
export function bindMessage(name: string, values: readonly StatementValue[]): Buffer {
  const texts = values.map((value): PiecedText | Uint8Array | null =>
    isBytes(value) || isPieces(value) ? value : toWireText(value),
  );
  const formats = texts.some(isBytes) ? texts.map((text) => Number(isBytes(text))) : [];
  const sizes = texts.map((text) =>
    text === null ? -1 : isBytes(text) ? text.byteLength : byteLengthOf(text),
  );
  const length = sizes.reduce(
    (sum, size) => sum + 4 + Math.max(size, 0),
    FIXED_BYTES + name.length + 2 * formats.length,
  );
  const message = Buffer.allocUnsafe(1 + length);
  let at = message.writeInt32BE(length, message.writeUInt8(BIND));
  at += message.write(`\0${name}\0`, at, "latin1");
  at = message.writeUInt16BE(formats.length, at);
  for (const format of formats) at = message.writeUInt16BE(format, at);
  at = message.writeUInt16BE(texts.length, at);
  for (const [place, text] of texts.entries()) {
    at = message.writeInt32BE(sizes[place] as number, at);
    if (text === null) continue;
    if (isBytes(text)) {
      message.set(text, at);
      at += text.byteLength;
      continue;
    }
    const encoding = sizes[place] === text.length ? "latin1" : "utf8"; // ASCII is copied without encoding it
    for (const piece of piecesOf(text)) at += message.write(piece, at, encoding);
  }
  message.writeUInt16BE(0, at); // result formats
  return message;
}
