/** A long text as its consecutive pieces. No piece splits a surrogate pair. */
export interface Pieces {
  readonly pieces: readonly string[];
  readonly length: number;
}

/**
 * A text that may be in pieces. A saga's snapshot and its next call both hold all earlier results, and joining each
 * into one string would copy those results at every step.
 */
export type PiecedText = string | Pieces;

/** A shorter string is cheaper to copy than to handle as its own piece. */
const PIECE_LENGTH_MIN = 1_000;

/** The same text, marked so that {@link concatTexts} does not copy it if it is long. */
export function asPiece(text: string): PiecedText {
  return text.length < PIECE_LENGTH_MIN ? text : { pieces: ["", text, ""], length: text.length };
}

/** Concatenate texts. Each marked one stays a piece, and everything between two of those becomes one piece. */
export function concatTexts(texts: readonly PiecedText[]): PiecedText {
  const pieces: string[] = [];
  let last = "";
  let length = 0;
  for (const text of texts) {
    length += text.length;
    if (typeof text === "string") {
      last += text;
      continue;
    }
    last += text.pieces[0];
    for (let at = 1; at < text.pieces.length; at += 1) {
      pieces.push(last);
      last = text.pieces[at] as string;
    }
  }
  if (pieces.length === 0) return last;
  pieces.push(last);
  return { pieces, length };
}

/** The pieces of a text; a string is its only piece. */
export function piecesOf(text: PiecedText): readonly string[] {
  return typeof text === "string" ? [text] : text.pieces;
}

/** The text as one string. */
export function wholeText(text: PiecedText): string {
  return typeof text === "string" ? text : text.pieces.join("");
}

/** The size of a text in UTF-8. */
export function byteLengthOf(text: PiecedText): number {
  if (typeof text === "string") return Buffer.byteLength(text);
  return text.pieces.reduce((bytes, piece) => bytes + Buffer.byteLength(piece), 0);
}
