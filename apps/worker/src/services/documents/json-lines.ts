/** Line numbers in a JSON file. `JSON.parse` reports none for values, and on Node 20 none for a syntax error. */
import { joinPath } from "@sagascope/core/internal/charts";

const LINE_BREAK = /\r\n?|\n/;
const SPACE = /[ \t\r\n]*/y;
// biome-ignore lint/suspicious/noControlCharactersInRegex: JSON forbids them in strings
const STRING = /"(?:[^"\\\x00-\x1f]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*"/y;
const SCALAR = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y;
/** Deeper than any chart may be, and shallow enough for the call stack. */
const DEPTH_MAX = 1_000;
/** The last key or index of a path. */
const LAST_STEP = /(^|\.)[\w$-]+$|\[\d+\]$|\["(?:[^"\\]|\\.)*"\]$/;

/** The line and column of the first syntax error in a text that is not JSON, such as `line 3, column 9`. */
export function syntaxErrorPlace(text: string): string {
  const before = text.slice(0, scan(text).end).split(LINE_BREAK);
  return `line ${before.length}, column ${(before.at(-1)?.length ?? 0) + 1}`;
}

/** Create a function that gives the line of a problem's path. For a missing key, that is the line of its parent. */
export function lineFinder(text: string): (path: string) => number {
  const { offsets } = scan(text);
  return (path) => {
    let known = withoutFirstIndex(path);
    while (!offsets.has(known) && LAST_STEP.test(known)) known = known.replace(LAST_STEP, "");
    return text.slice(0, offsets.get(known) ?? 0).split(LINE_BREAK).length;
  };
}

/** A problem's path names a single transition or action as the first of a list, although the file may have no list. */
function withoutFirstIndex(path: string): string {
  return path.replaceAll("[0]", "");
}

/** Read the text up to its end or first error, and record where each path's value starts. */
function scan(text: string): { readonly offsets: Map<string, number>; readonly end: number } {
  const offsets = new Map<string, number>();
  let at = 0;
  const take = (token: RegExp): string | undefined => {
    token.lastIndex = at;
    const found = token.exec(text)?.[0];
    at += found?.length ?? 0;
    return found;
  };
  const takeMark = (mark: string): boolean => {
    take(SPACE);
    if (text[at] !== mark) return false;
    at += 1;
    return true;
  };
  const list = (close: string, item: (index: number) => boolean): boolean => {
    if (takeMark(close)) return true;
    for (let index = 0; item(index); index += 1) if (!takeMark(",")) return takeMark(close);
    return false;
  };
  const member = (path: string, depth: number): boolean => {
    take(SPACE);
    const key = take(STRING);
    return key !== undefined && takeMark(":") && value(joinPath(path, JSON.parse(key)), depth);
  };
  const value = (path: string, depth: number): boolean => {
    take(SPACE);
    if (depth > DEPTH_MAX) return false;
    offsets.set(withoutFirstIndex(path), at);
    if (takeMark("{")) return list("}", () => member(path, depth + 1));
    if (takeMark("[")) return list("]", (index) => value(`${path}[${index}]`, depth + 1));
    return (take(STRING) ?? take(SCALAR)) !== undefined;
  };
  if (value("", 0)) take(SPACE);
  return { offsets, end: at };
}
