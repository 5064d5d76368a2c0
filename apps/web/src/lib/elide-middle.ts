/**
 * The characters kept at the start (`HEAD`) and end (`TAIL`) of a long id. Time-ordered ids share a prefix, so the
 * random end is needed to tell them apart.
 */
const HEAD = 8;
const TAIL = 4;

/** Elide the middle of a long id: `0198c6f1…b6e3`. Short ids are unchanged. */
export function elideMiddle(id: string, lengthMax = 20): string {
  if (id.length <= Math.max(lengthMax, HEAD + TAIL + 1)) return id;
  return `${id.slice(0, HEAD)}…${id.slice(-TAIL)}`;
}
