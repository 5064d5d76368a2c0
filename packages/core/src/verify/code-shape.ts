import { CONDITION } from "../sagas/conditions.ts";

/**
 * What a function's source text reveals about its result. Running the function on proxies for unknown data follows only
 * one branch, and a proxy cannot observe `===` or a truthiness test, so only the source can show that there is no other
 * branch. Source that is not understood counts as branching.
 */
export interface CodeShape {
  /** Whether the function compares, branches or loops. */
  readonly hasTest: boolean;
  /** Whether the function has no comparison, branch, loop or call. */
  readonly isStraight: boolean;
  /** The fields of the object literal that the function returns; undefined unless every run returns the same keys. */
  readonly fields: ReadonlyMap<string, FieldShape> | undefined;
  /** Whether the returned literal spreads another object, and the function has no other spread. */
  readonly spreadsIntoResult: boolean;
  /** How the function uses `spawn`; `direct` means that it calls `spawn` itself. */
  readonly spawn: "none" | "direct" | "indirect";
  /** Whether the source mentions environment variables or `getSnapshot`, whose reads the proxies cannot observe. */
  readonly readsOutside: boolean;
}

/**
 * How a returned field gets its value. `exact`: a literal or a plain copy. `straight`: computed without a comparison,
 * branch or call. `computed`: anything else.
 */
export type FieldShape = "exact" | "straight" | "computed";

const COMMENT_OR_STRING =
  /\/\/.*|\/\*[\s\S]*?\*\/|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`(?:\\[\s\S]|[^`\\])*`/g;
const TEST = /[?<>!]|==|&&|\b(?:if|switch|for|while|try|typeof|instanceof|in|native)\b/;
const CALL = /(?<!\breturn)[\w$)\].]\s*\(|\bnew\b/;
const LITERAL = /^(?:"[^"]*"|-?\d[\w.]*|true|false|null|undefined|\[\]|\{\})$/;
const PATH = /^[\w$]+(?:\.[\w$]+)*$/;
const OUTSIDE = /\b(?:process|Deno|Bun)\??\.env\b|meta_*\.env\b|\bgetSnapshot\b/;

const shapes = new WeakMap<object, CodeShape>();

/** The shape of a guard, assigner or mapper. */
export function shapeOf(code: object): CodeShape {
  const written: unknown = Reflect.get(code, CONDITION) ?? code;
  const shape = shapes.get(code) ?? readShape(Function.prototype.toString.call(written));
  shapes.set(code, shape);
  return shape;
}

function readShape(source: string): CodeShape {
  const text = simplify(source);
  const paramsEnd = /^[\w$]+\s*=>/.test(text) ? text.indexOf("=>") : closingOf(text, "(") + 1;
  const body = text.slice(paramsEnd).replaceAll("=>", " ").trim();
  const { prelude = "", parts } = returnedLiteral(body) ?? {};
  const fields = parts && fieldsOf(parts, prelude);
  const spreads = parts?.filter((part) => part.startsWith("...")).length;
  const spawn = /\bspawn\(/.test(body) ? "direct" : "indirect";
  return {
    hasTest: TEST.test(body),
    isStraight: isStraight(body),
    fields,
    spreadsIntoResult: fields !== undefined && spreads === text.split("...").length - 1,
    spawn: /\bspawn\b/.test(text) ? spawn : "none",
    readsOutside: OUTSIDE.test(source),
  };
}

/**
 * Remove comments and the content of strings. `?.` and `??` do not count as tests, because they propagate an unknown
 * value.
 */
function simplify(source: string): string {
  return source
    .replace(COMMENT_OR_STRING, (found) => {
      if (found.startsWith("/")) return " ";
      if (found.startsWith("`") && found.includes("${")) return "template()";
      return /^.[\w$]+.$/.test(found) ? `"_${found.slice(1, -1)}"` : '""';
    })
    .replaceAll("?.", ".")
    .replaceAll("??", "|")
    .replace(/![01]\b/g, "true");
}

function isStraight(text: string): boolean {
  return !TEST.test(text) && !CALL.test(text);
}

/** If a function body's only result is an object literal, return the literal's entries and the statements before it. */
function returnedLiteral(body: string): { prelude: string; parts: readonly string[] } | undefined {
  const [, prelude = "", literal] =
    /^()\(\s*(\{[\s\S]*\})\s*\)$/.exec(body) ??
    /^\{((?:[\s\S]*[;}])?)\s*return\s*(\{[\s\S]*\})[\s;]*\}$/.exec(body) ??
    [];
  if (literal === undefined || /\breturn\b/.test(prelude)) return undefined;
  if (closingOf(literal, "{") !== literal.length - 1) return undefined;
  const parts = [""];
  let depth = 0;
  for (const char of literal.slice(1, -1)) {
    depth += depthChange(char);
    parts.push(char === "," && depth === 0 ? "" : parts.pop() + char);
  }
  return { prelude, parts: parts.map((part) => part.trim()).filter((part) => part !== "") };
}

function fieldsOf(parts: readonly string[], prelude: string): CodeShape["fields"] {
  const fields = new Map<string, FieldShape>();
  for (const part of parts) {
    if (part.startsWith("...")) {
      if (part === "...context" || (PATH.test(part.slice(3)) && isStraight(prelude))) continue;
      return undefined;
    }
    const [, bare, quoted, given] =
      /^(?:([\w$]+)|"_([\w$]+)")(?:\s*:\s*([\s\S]+))?$/.exec(part) ?? [];
    const key = bare ?? quoted;
    if (key === undefined) return undefined;
    const value = given ?? key;
    const isExact = LITERAL.test(value) || (PATH.test(value) && prelude.trim() === "");
    fields.set(
      key,
      isExact ? "exact" : isStraight(`${prelude};${value}`) ? "straight" : "computed",
    );
  }
  return fields;
}

/** The position of the bracket that closes the first `opening`; -1 if there is none. */
function closingOf(text: string, opening: string): number {
  let depth = 0;
  for (let at = text.indexOf(opening); at >= 0 && at < text.length; at += 1) {
    depth += depthChange(text.charAt(at));
    if (depth === 0) return at;
  }
  return -1;
}

function depthChange(char: string): number {
  return "([{".includes(char) ? 1 : ")]}".includes(char) ? -1 : 0;
}
