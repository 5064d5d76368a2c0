import { createHash } from "node:crypto";

/**
 * The features of a function's source that survive minification. All text is hashed, because a literal may be a secret.
 */
export interface Fingerprint {
  /** The function's property names, literals and order comparisons, hashed and sorted. */
  readonly words: readonly string[];
  /**
   * The function's boolean operators. Absent if the function has branches, because minifiers rewrite branches as
   * boolean operators.
   */
  readonly logic?: string;
  /** Set if the function calls another function by name. A minifier may inline that call. */
  readonly calls?: true;
}

/** The fingerprints of a machine's inline functions, by chart path. `and`, `or` and `not` guards may have several. */
export type Fingerprints = Readonly<Record<string, readonly Fingerprint[]>>;

const COMMENT = /\/\*[\s\S]*?\*\/|\/\/.*/;
const STRING = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`(?:\\[\s\S]|[^`\\])*`/;
const REGEXP = /(?<=(?:[(,=:&|!?>]|return)\s?)\/(?:\\.|[^/\\\n])+\//;
const TEXT = new RegExp([COMMENT, STRING, REGEXP].map(({ source }) => source).join("|"), "g");
const NUMBER = /(?<![\w$])(?:0x[\da-f]+|(?:\d[\d_]*\.?\d*|\.\d+)(?:e[+-]?\d+)?)/;
const PRODUCT = new RegExp(`${NUMBER.source}(?:\\s*\\*\\s*${NUMBER.source})*`, "gi");
const BRANCH = /\b(?:if|switch|for|while|typeof|null|undefined)\b|\?/;
const BEFORE_BLOCK = new Set([")", "=>", "else", "try", "catch", "finally", "do", ";", "{", "}"]);

/** Compute a function's fingerprint from its source text, without calling the function. */
export function fingerprintOf(run: unknown): Fingerprint {
  const { code, strings } = splitSource(run);
  const properties = [...code.matchAll(/(?<!\.)\.\s*([A-Za-z_$][\w$]*)/g)].map(([, name]) => name);
  const numbers = (code.match(PRODUCT) ?? []).map((product) =>
    product.split("*").reduce((total, factor) => total * Number(factor.replaceAll("_", "")), 1),
  );
  const comparisons = code.match(/(?<![=<>])[<>]=?(?![<>])/g) ?? [];
  const words = [...strings, ...properties, ...keysIn(code), ...numbers, ...comparisons];
  const operators = code.replaceAll("!!", "").match(/!|&&|\|\||\b(?:true|false)\b/g) ?? [];
  const body = code.replace(/^[^(=]*\(/, "");
  return {
    words: hashed(words),
    ...(BRANCH.test(code) ? {} : { logic: hashed(operators).join("") }),
    ...(/(?<![\w$.])(?!return\b)[\w$]+\s*\(|=>\s*[\w$]+$/.test(body) ? { calls: true } : {}),
  };
}

/** A fingerprint that covers only the keys of a function's object literals. */
export function keysFingerprintOf(run: unknown): Fingerprint {
  const body = splitSource(run).code.replace(/^[^(=]*\([^)]*\)/, "");
  return { words: hashed(keysIn(body)) };
}

/**
 * Compare two fingerprints. Returns `unsure` if one fingerprint's words are a superset of the other's, which can happen
 * after inlining or dead code elimination.
 */
export function compareFingerprints(
  one: Fingerprint,
  other: Fingerprint,
): "same" | "different" | "unsure" {
  const hasLost = one.words.some((word) => !other.words.includes(word));
  const hasGained = other.words.some((word) => !one.words.includes(word));
  const isLogicOther =
    one.logic !== undefined && other.logic !== undefined && one.logic !== other.logic;
  if (hasLost && hasGained) return "different";
  if (!hasLost && !hasGained) return isLogicOther ? "different" : "same";
  return isLogicOther && !one.calls && !other.calls ? "different" : "unsure";
}

/**
 * Split a function's source into `code` (without comments and strings, and with minifier idioms normalised) and
 * `strings` (the words in its string literals).
 */
function splitSource(run: unknown): { readonly code: string; readonly strings: readonly string[] } {
  const strings: string[] = [];
  const code = String(run)
    .replace(TEXT, (text) => {
      if (/^\/[/*]/.test(text)) return " ";
      const parts = text.startsWith("`") ? text.split(/\$\{([^}]*)\}/) : [text];
      const literal = parts.filter((_, at) => at % 2 === 0).join(" ");
      const words = literal.replace(/\\(?:x\w\w|u\{\w+\}|u\w{4}|.)/g, " ").match(/\w+/g) ?? [];
      strings.push(...words.filter((word) => word !== "undefined" && word !== "u"));
      return `""${parts.filter((_, at) => at % 2 === 1).map((part) => `+(${part})`)}`;
    })
    .replace(/(typeof\s[\w$.?]+\s*)[<>]/g, "$1==")
    .replace(/!([01])\b/g, (_, digit) => (digit === "0" ? " true" : " false"))
    .replace(/\bvoid 0\b/g, "undefined")
    .replace(/\b1\/0\b/g, "Infinity")
    .replace(/\(0,/g, "(");
  return { code, strings };
}

/** The keys of object literals and destructuring patterns. */
function keysIn(code: string): readonly string[] {
  const tokens = code.match(/[\w$]+|=>|\S/g) ?? [];
  const isObject: boolean[] = [];
  return tokens.filter((token, at) => {
    const before = tokens[at - 1] ?? "";
    if ("{[(".includes(token)) isObject.push(token === "{" && !BEFORE_BLOCK.has(before));
    if ("}])".includes(token)) isObject.pop();
    return isObject.at(-1) && (before === "{" || before === ",") && /^[\w$]/.test(token);
  });
}

function hashed(words: readonly unknown[]): readonly string[] {
  const hashOf = (word: unknown) =>
    createHash("sha256").update(String(word)).digest("base64url").slice(0, 4);
  return [...new Set(words.map(hashOf))].sort();
}
