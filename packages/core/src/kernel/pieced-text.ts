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

/** Concatenate texts. Each long string among them stays a piece, and the short ones between two of those become one. */
export function concatTexts(texts: readonly PiecedText[]): PiecedText {
  const pieces: string[] = [];
  let short = "";
  let length = 0;
  const add = (piece: string): void => {
    length += piece.length;
    if (piece.length < PIECE_LENGTH_MIN) {
      short += piece;
    } else {
      pieces.push(short, piece);
      short = "";
    }
  };
  for (const text of texts) {
    if (typeof text === "string") add(text);
    else for (const piece of text.pieces) add(piece);
  }
  if (pieces.length === 0) return short;
  pieces.push(short);
  return { pieces, length };
}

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
