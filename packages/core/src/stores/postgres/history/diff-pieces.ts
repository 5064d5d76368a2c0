import { type PiecedText, piecesOf, wholeText } from "../../../kernel/pieced-text.ts";
import { diffText, type TextPatch } from "./text-patch.ts";

/**
 * Like {@link diffText}, but without reading the pieces that follow the first one in both texts. In a saga's snapshot,
 * those are the earlier results.
 */
export function diffPieces(base: PiecedText, text: PiecedText): TextPatch {
  const [old, own] = [piecesOf(base), piecesOf(text)];
  let end = 1;
  let shared = 0;
  for (; end < old.length && old[end] === own[end]; end += 1) shared += (old[end] as string).length;
  if (shared === 0) return diffText(wholeText(base), wholeText(text));
  const head = old[0] as string;
  const rest = diffText(old.slice(end).join(""), own.slice(end).join(""));
  const restAt = head.length + shared;
  return [
    ...diffText(head, own[0] as string),
    [head.length, shared],
    ...rest.map((part): TextPatch[number] =>
      typeof part === "string" ? part : [restAt + part[0], part[1]],
    ),
  ];
}
