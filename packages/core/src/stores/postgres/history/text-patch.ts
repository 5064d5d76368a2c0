/** The parts of a text in order: literal text, or `[start, length]` to copy from the base text, in UTF-16 code units. */
export type TextPatch = readonly (string | readonly [start: number, length: number])[];

/** The base is indexed in blocks of this length; a shorter match is not worth a copy. */
const BLOCK = 32;
/** Long matches are compared natively, this many characters at a time. */
const STRIDE = 256;
/** The shortest gap between matches that `anchorsBetween` searches; shorter gaps are left to the rolling hash. */
const ANCHOR_GAP_MIN = 256;
/** A gap that is this many times as long as all indexed blocks is mostly new text, so searching it would save little. */
const SEARCH_RATIO_MAX = 8;
const MULTIPLIER = 31;
/** Weight of the character that leaves the rolling hash. */
const OUTGOING = Array.from({ length: BLOCK }).reduce<number>((w) => Math.imul(w, MULTIPLIER), 1);
/** Keeps map keys within V8's small integers. */
const KEY_MASK = 0x3fff_ffff;

const FILTER_WORDS = 16;

/** The indexed blocks of a base. */
interface Blocks {
  /** The offset of the first block with each hash. */
  readonly offsets: Map<number, number>;
  /** One bit for each hash. Most steps index few blocks, so this saves nearly every lookup in `offsets`. */
  readonly filter: Int32Array;
}

/**
 * A patch that turns `base` into `text`, in linear time. As in rsync, a rolling hash finds the blocks of `base` wherever they moved.
 * It works on text, so key order and the spelling of numbers need no handling. Literals never split a surrogate pair.
 */
export function diffText(base: string, text: string): TextPatch {
  const parts: TextPatch[number][] = [];
  let done = 0;
  const copy = (at: number, from: number, length: number): void => {
    const skipped = isLowSurrogate(text, at) ? 1 : 0;
    const end = at + length - (isLowSurrogate(text, at + length) ? 1 : 0);
    if (end - at - skipped <= 0) return;
    if (at + skipped > done) parts.push(text.slice(done, at + skipped));
    parts.push([from + skipped, end - at - skipped]);
    done = end;
  };

  const prefix = matchForward(base, 0, text, 0, text.length);
  const suffix = matchBackward(base, base.length, text, text.length, prefix);
  const [end, baseEnd] = [text.length - suffix, base.length - suffix];
  const first = { at: 0, from: 0, length: prefix };
  const last = { at: end, from: baseEnd, length: suffix };
  const anchors = [first, ...anchorsBetween(base, text, first, last), last];
  const blocks: Blocks = { offsets: new Map(), filter: new Int32Array(FILTER_WORDS) };
  for (const [place, { from }] of anchors.entries()) {
    const before = anchors[place - 1];
    if (before !== undefined) indexBlocks(blocks, base, before.from + before.length, from);
  }
  let start = 0;
  for (const anchor of anchors) {
    for (let match = findMatch(base, blocks, text, start, anchor.at); match !== undefined; ) {
      copy(match.at, match.from, match.length);
      match = findMatch(base, blocks, text, match.at + match.length, anchor.at);
    }
    copy(anchor.at, anchor.from, anchor.length);
    start = anchor.at + anchor.length;
  }
  if (done < text.length) parts.push(text.slice(done));
  return parts;
}

/** Rebuild the text from `patch` and the base it was made against. */
export function applyPatch(base: string, patch: TextPatch): string {
  return patch
    .map((part) => (typeof part === "string" ? part : base.slice(part[0], part[0] + part[1])))
    .join("");
}

interface Match {
  /** Start in the text. */
  readonly at: number;
  /** Start in the base. */
  readonly from: number;
  readonly length: number;
}

/**
 * Long matches between the `left` and `right` matches, in order. Most steps change only a few places, and native search
 * and comparison find the unchanged ranges several times faster than the rolling hash. Each match covers at least a
 * quarter of the shorter gap, which bounds the running time.
 */
function anchorsBetween(base: string, text: string, left: Match, right: Match): readonly Match[] {
  const gap = right.at - left.at - left.length;
  const baseGap = right.from - left.from - left.length;
  if (gap < ANCHOR_GAP_MIN || baseGap < 2 * BLOCK) return [];
  // The longer gap has text that the other lacks, such as a new result, so the sample comes from the shorter one.
  const isBaseShorter = baseGap < gap;
  const found = isBaseShorter
    ? findAnchor(text, base, mirrored(left), mirrored(right))
    : findAnchor(base, text, left, right);
  if (found === undefined) return [];
  const anchor = isBaseShorter ? mirrored(found) : found;
  return [
    ...anchorsBetween(base, text, left, anchor),
    anchor,
    ...anchorsBetween(base, text, anchor, right),
  ];
}

/** The match around the middle of the text's gap. */
function findAnchor(base: string, text: string, left: Match, right: Match): Match | undefined {
  const [start, baseStart] = [left.at + left.length, left.from + left.length];
  const gap = right.at - start;
  const middle = start + (gap >> 1);
  const sample = text.slice(middle, middle + Math.min(STRIDE, gap >> 2));
  const found = base.slice(baseStart, right.from).indexOf(sample);
  if (found < 0) return undefined;
  const from = baseStart + found;
  const end = Math.min(right.at, middle + right.from - from);
  const behind = matchBackward(base, from, text, middle, Math.max(start, middle - found));
  const length = behind + matchForward(base, from, text, middle, end);
  if (length < Math.max(BLOCK, gap / 4)) return undefined;
  return { at: middle - behind, from: from - behind, length };
}

/** The same match, with the base and the text exchanged. */
function mirrored({ at, from, length }: Match): Match {
  return { at: from, from: at, length };
}

/** Index the blocks of `base` between `start` and `end`. */
function indexBlocks({ offsets, filter }: Blocks, base: string, start: number, end: number): void {
  for (let at = start; at + BLOCK <= end; at += BLOCK) {
    const key = hashBlock(base, at) & KEY_MASK;
    if (!offsets.has(key)) offsets.set(key, at);
    filter[wordOf(key)] = (filter[wordOf(key)] ?? 0) | (1 << key);
  }
}

/** The first indexed block in `text` between `start` and `end`, extended in both directions. */
function findMatch(
  base: string,
  { offsets, filter }: Blocks,
  text: string,
  start: number,
  end: number,
): Match | undefined {
  if (start + BLOCK > end || offsets.size * BLOCK * SEARCH_RATIO_MAX < end - start)
    return undefined;
  let hash = hashBlock(text, start);
  for (let at = start; at + BLOCK <= end; at += 1) {
    const mayMatch = ((filter[wordOf(hash)] ?? 0) & (1 << hash)) !== 0;
    const from = mayMatch ? offsets.get(hash & KEY_MASK) : undefined;
    const ahead = from === undefined ? 0 : matchForward(base, from, text, at, end);
    if (from !== undefined && ahead >= BLOCK) {
      const behind = matchBackward(base, from, text, at, start);
      return { at: at - behind, from: from - behind, length: behind + ahead };
    }
    const outgoing = Math.imul(text.charCodeAt(at), OUTGOING);
    hash = (Math.imul(hash, MULTIPLIER) + text.charCodeAt(at + BLOCK) - outgoing) | 0;
  }
  return undefined;
}

/** The word of the filter that holds a hash's bit. A shift takes only the hash's last five bits, which choose that bit. */
function wordOf(hash: number): number {
  return (hash >>> 5) & (FILTER_WORDS - 1);
}

function hashBlock(text: string, start: number): number {
  let hash = 0;
  for (let at = start; at < start + BLOCK; at += 1) {
    hash = (Math.imul(hash, MULTIPLIER) + text.charCodeAt(at)) | 0;
  }
  return hash;
}

/** How many characters are equal from these positions on, up to `end` in the text. */
function matchForward(base: string, from: number, text: string, at: number, end: number): number {
  const most = Math.min(base.length - from, end - at);
  let length = 0;
  while (length + STRIDE <= most && isSameStride(base, from + length, text, at + length)) {
    length += STRIDE;
  }
  while (length < most && base.charCodeAt(from + length) === text.charCodeAt(at + length)) {
    length += 1;
  }
  return length;
}

/** How many characters are equal before these positions, back to `start` in the text. */
function matchBackward(
  base: string,
  from: number,
  text: string,
  at: number,
  start: number,
): number {
  const most = Math.min(from, at - start);
  let length = 0;
  for (let next = STRIDE; next <= most; next += STRIDE) {
    if (!isSameStride(base, from - next, text, at - next)) break;
    length = next;
  }
  while (length < most && base.charCodeAt(from - length - 1) === text.charCodeAt(at - length - 1)) {
    length += 1;
  }
  return length;
}

function isSameStride(base: string, from: number, text: string, at: number): boolean {
  return base.slice(from, from + STRIDE) === text.slice(at, at + STRIDE);
}

function isLowSurrogate(text: string, at: number): boolean {
  return (text.charCodeAt(at) & 0xfc00) === 0xdc00;
}
