import { taggedDigits } from "@sagascope/core/internal/json-text";

/** Determines a token's colour. `mask` represents a value that the server redacted. */
export type JsonTokenKind = "key" | "string" | "literal" | "mark" | "mask";

export interface JsonToken {
  readonly kind: JsonTokenKind;
  readonly text: string;
}

export interface JsonLine {
  readonly depth: number;
  readonly tokens: readonly JsonToken[];
}

/** The placeholder for a redacted value. */
export const MASK = "***";

/**
 * The maximum nesting depth to render, which prevents a stack overflow. The engine refuses envelopes with deeply nested
 * data, but this view may still have to show them.
 */
const DEPTH_MAX = 64;

interface Layout {
  readonly widthMax: number;
}

/**
 * Tokenise JSON into lines, indented by two spaces per level. Objects and arrays that fit in `widthMax` characters stay
 * on one line. Redacted values become `mask` tokens.
 */
export function jsonLines(value: unknown, widthMax = 56): readonly JsonLine[] {
  return linesOf(value, 0, [], [], { widthMax });
}

export function countMasks(value: unknown): number {
  if (value === MASK) return 1;
  return childrenOf(value).reduce((sum, [, child]) => sum + countMasks(child), 0);
}

function linesOf(
  value: unknown,
  depth: number,
  before: readonly JsonToken[],
  after: readonly JsonToken[],
  layout: Layout,
): readonly JsonLine[] {
  const flat = inline(value, depth);
  const room = layout.widthMax - depth * 2 - width(before) - width(after);
  if (depth > 0 && width(flat) <= room) return [{ depth, tokens: [...before, ...flat, ...after] }];
  const children = childrenOf(value);
  if (children.length === 0) return [{ depth, tokens: [...before, ...flat, ...after] }];
  const [open, close] = Array.isArray(value) ? ["[", "]"] : ["{", "}"];
  return [
    { depth, tokens: [...before, mark(open)] },
    ...children.flatMap(([key, child], index) =>
      linesOf(
        child,
        depth + 1,
        key === undefined ? [] : keyTokens(key),
        index < children.length - 1 ? [mark(",")] : [],
        layout,
      ),
    ),
    { depth, tokens: [mark(close), ...after] },
  ];
}

/** Tokenise a value as a single line. */
export function inline(value: unknown, depth = 0): readonly JsonToken[] {
  if (value === MASK) return [{ kind: "mask", text: "redacted" }];
  if (typeof value === "string") return [{ kind: "string", text: JSON.stringify(value) }];
  const digits = taggedDigits(value);
  if (digits !== undefined) return [{ kind: "literal", text: digits }];
  if (typeof value !== "object" || value === null) {
    return [{ kind: "literal", text: String(value) }];
  }
  const children = childrenOf(value);
  const [open, close] = Array.isArray(value) ? ["[", "]"] : ["{", "}"];
  if (children.length === 0) return [mark(`${open}${close}`)];
  if (depth > DEPTH_MAX) return [mark(`${open} … ${close}`)];
  const inside = children.flatMap(([key, child], index) => [
    ...(index > 0 ? [mark(", ")] : []),
    ...(key === undefined ? [] : keyTokens(key)),
    ...inline(child, depth + 1),
  ]);
  return Array.isArray(value)
    ? [mark(open), ...inside, mark(close)]
    : [mark(`${open} `), ...inside, mark(` ${close}`)];
}

/** The first `lengthMax` characters of a line, with an ellipsis if it is longer. */
export function cutTokens(tokens: readonly JsonToken[], lengthMax: number): readonly JsonToken[] {
  let room = lengthMax;
  for (const [at, { kind, text }] of tokens.entries()) {
    if (text.length > room) {
      const start = kind === "string" ? [{ kind, text: text.slice(0, room) }] : [];
      return [...tokens.slice(0, at), ...start, mark("…")];
    }
    room -= text.length;
  }
  return tokens;
}

function childrenOf(value: unknown): readonly (readonly [string | undefined, unknown])[] {
  if (taggedDigits(value) !== undefined) return [];
  if (Array.isArray(value)) return value.map((child) => [undefined, child] as const);
  if (typeof value === "object" && value !== null) return Object.entries(value);
  return [];
}

function keyTokens(key: string): readonly JsonToken[] {
  return [{ kind: "key", text: JSON.stringify(key) }, mark(": ")];
}

function mark(text: string): JsonToken {
  return { kind: "mark", text };
}

function width(tokens: readonly JsonToken[]): number {
  return tokens.reduce((sum, token) => sum + token.text.length, 0);
}
