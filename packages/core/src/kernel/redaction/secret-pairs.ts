import { isCauseWord } from "./harmless-values.ts";
import { MASK } from "./mask.ts";

// Matches the name and sign of an assignment. The name patterns here are bounded and each value is consumed once, so
// masking takes time linear in the text's length.
const ASSIGNMENT =
  /(?:(?<![\w%])|(?<=%[0-9A-F]{2}))(?<key>[A-Za-z_][\w.-]{0,63})(?<quote>\\{0,15}["']|&quot;|%22)?(?:\]|%5D)?\s{0,8}(?<sign>=>|:=|->|[=:]|%3[AD])\s{0,8}/g;
/** Where the sign of an {@link ASSIGNMENT} can begin, and how far before it a match can. */
const SIGN = /[=:]|->|%3[AD]/g;
const BEFORE_SIGN_MAX = 100;
const FLAG = /(?<![\w-])--(?<key>[A-Za-z][\w-]{0,63}) {1,8}(?![ -])/g;
const NAME_THEN_VALUE =
  /\b(?:name|key)[\\"' ]{0,9}(?:=>|[=:>])[\\"' ]{0,9}(?<key>[\w.-]{1,64})(?:<\/\w{3,4}>)?[\\"',\s<]{1,40}value[\\"' ]{0,9}(?<sign>=>|[=:>]) {0,8}/gi;
/** A header as a tuple, `(b'X-Api-Key', b'…')`. Only header names count, because `["password", "email"]` is a list of fields. */
const HEADER_TUPLE =
  /(?<=[([,{] {0,8}b?\\{0,15}["'])(?<key>[A-Za-z]{1,32}(?:-\w{1,32}){1,6}|authorization|cookie)\\{0,15}["'](?<sign>,) {0,8}(?=b?\\{0,15}["'])/gi;
const ELEMENT = /<(?:[\w.-]{1,32}:)?(?<key>[\w.-]{1,64})(?:\s[^<>]{0,256})?(?<!\/)(?<sign>>)/g;
const FORM_PART = /\bname="(?<key>[^"\r\n]{1,64})"\r?\n\r?(?<sign>\n)/g;

/** Headers whose values contain spaces and commas. */
const WHOLE_HEADER = /(?:authorization|^cookie|^set-cookie)$/i;
const HEADER_NAME = /^(?:x-[\w-]+|api-key)$|password$/i;
/** Keys whose real values always contain a digit or an `@`. A plain word after such a key is prose, not a secret. */
const NEVER_A_WORD = /^(?:card|e?mail|phone|iban|cv[vc]|ssn)$/i;
/** A word or a status code. After the name of a step, machine or service, it begins the explanation of an error. */
const SENTENCE_START =
  /^(?:[A-Z]?[a-z]{1,15}|[A-Z]{2,15}|(?:[A-Z][a-z]+){0,4}Error|[1-5]\d\d)[.:]?$/;

const OPENING_QUOTE = /(?:[bu]|Some\()?(\\{0,15}["'`]|&quot;|%22)/y;
const BARE = /(?:(?:bearer|basic|digest|token)\s{1,8})?[^\s"',;&{}()[\]][^\s"',;&]*/iy;
const CREDENTIALS =
  /(?:[\w-]{1,40} {1,8})?(?:(?:[\w-]{1,40}=(?:\\?"[^"\r\n]{0,4096}"|[^\s"',]*)(?:, ?(?=[\w-]{1,40}=))?){1,32}|[^\s"',;&]+)/y;
const TO_SEMICOLON = /[^;=\r\n"']{1,128}(?=;)/y;
const LINE = /[^\r\n]+/y;
const CLOSING: Readonly<Record<string, string>> = { "{": "}", "[": "]", "(": ")" };

type Span = readonly [start: number, end: number];

interface Pair {
  readonly key: string;
  readonly sign: string;
  /** Whether the pair has the unquoted form `key: value`, which also occurs in ordinary sentences. */
  readonly isProse: boolean;
  readonly followsSemicolon: boolean;
  readonly valueAt: number;
}

/** Mask values that follow a secret name: assignments, hashes, headers, flags, XML and form bodies. */
export function maskPairs(text: string, rules: SecretTextRules): string {
  if (!/[=:>%]|--|["'],/.test(text)) return text;
  return [FORM_PART, NAME_THEN_VALUE, HEADER_TUPLE, ELEMENT, ASSIGNMENT, FLAG].reduce(
    (masked, pattern) => maskAfter(pattern, masked, rules),
    text,
  );
}

function maskAfter(pattern: RegExp, text: string, rules: SecretTextRules): string {
  if (pattern === HEADER_TUPLE && !/["'],/.test(text)) return text; // its lookbehind is slow on a long text
  let out = "";
  let copied = 0;
  for (const match of pattern === ASSIGNMENT ? findAssignments(text) : text.matchAll(pattern)) {
    if (match.index < copied) continue;
    const { key = "", sign = "", quote } = match.groups ?? {};
    const isProse = pattern === ASSIGNMENT && quote === undefined && [":", "->"].includes(sign);
    const pair: Pair = {
      key: isProse ? key.slice(key.lastIndexOf(".") + 1) : key, // use only the last segment, so that "auth.example.com:443" is not taken for a secret
      sign,
      isProse,
      followsSemicolon: text.slice(Math.max(0, match.index - 2), match.index).includes(";"),
      valueAt: match.index + match[0].length,
    };
    const span = isSecretName(pair, text[match.index - 1], rules) && secretSpan(text, pair, rules);
    if (!span) continue;
    out += text.slice(copied, span[0]) + MASK;
    copied = span[1];
  }
  return out + text.slice(copied);
}

/** Like `matchAll`, but it skips to the next sign, because the pattern backtracks through every word of a long document. */
function* findAssignments(text: string): Generator<RegExpExecArray> {
  for (let from = 0; ; ) {
    SIGN.lastIndex = from;
    if (!SIGN.test(text)) return;
    ASSIGNMENT.lastIndex = Math.max(from, SIGN.lastIndex - BEFORE_SIGN_MAX);
    const match = ASSIGNMENT.exec(text);
    if (match === null) return;
    from = ASSIGNMENT.lastIndex;
    yield match;
  }
}

/** Whether a pair's key names a secret. `key` and `sig` count only in a query string. */
function isSecretName({ key }: Pair, before: string | undefined, rules: SecretTextRules): boolean {
  const isQueryKey = (before === "?" || before === "&") && (key === "key" || key === "sig");
  return rules.isSecretKey(isQueryKey ? "apikey" : key);
}

function secretSpan(text: string, pair: Pair, rules: SecretTextRules): Span | undefined {
  const { key, sign, isProse, valueAt } = pair;
  if (isHarmless(text.slice(valueAt, valueAt + 40), pair, rules)) return undefined;
  if (sign === ">") return elementSpan(text, pair);
  if (sign === "\n") return spanOf(LINE, text, valueAt);
  const quoted = quotedSpan(text, valueAt);
  if (quoted) return quoted;
  const isHeader = WHOLE_HEADER.test(key) || HEADER_NAME.test(key);
  if (isProse && (sign === "->" || (rules.pairs === "value" && !isHeader))) return undefined;
  return bracketSpan(text, valueAt) ?? unquotedSpan(text, pair);
}

function unquotedSpan(
  text: string,
  { key, sign, valueAt, followsSemicolon }: Pair,
): Span | undefined {
  if (/cookie$/i.test(key) && sign === ":") return spanOf(LINE, text, valueAt);
  if (WHOLE_HEADER.test(key)) return spanOf(CREDENTIALS, text, valueAt);
  const setting = followsSemicolon && sign === "=" && spanOf(TO_SEMICOLON, text, valueAt);
  return setting || spanOf(BARE, text, valueAt);
}

function isHarmless(head: string, { key, sign, isProse }: Pair, rules: SecretTextRules): boolean {
  const [word = ""] = head.split(/[\s,;&<})\]]/, 1);
  const isExplained = isProse && SENTENCE_START.test(word) && rules.isDeclared?.(key);
  if (isExplained && !rules.isSecretKey(key, true)) return true;
  if (/^(?:true|false)$/i.test(word)) return !rules.isSecretKey(key, true);
  if (/^\d{1,12}$/.test(word) && rules.isSecretKey(key))
    return !rules.isSecretKey(key, Number(word));
  if (!isProse && sign !== "") return false;
  if (word.startsWith(`${MASK}@`)) return true; // the password of a URL is already masked, and the rest is its host
  // A project-defined key masks even booleans, so the exemptions below do not apply to it.
  if (rules.isSecretKey(key, true)) return false;
  return isCauseWord(word) || (NEVER_A_WORD.test(key) && /^[A-Za-z_]+[.:]?$/.test(word));
}

function spanOf(pattern: RegExp, text: string, start: number): Span | undefined {
  pattern.lastIndex = start;
  return pattern.test(text) ? [start, pattern.lastIndex] : undefined;
}

/**
 * The span of a quoted string's content, at any level of escaping. If the string is truncated, the span runs to the end
 * of the text.
 */
function quotedSpan(text: string, at: number): Span | undefined {
  OPENING_QUOTE.lastIndex = at;
  const quote = OPENING_QUOTE.exec(text)?.[1];
  if (quote === undefined) return undefined;
  const start = OPENING_QUOTE.lastIndex;
  for (let end = text.indexOf(quote, start); end >= 0; end = text.indexOf(quote, end + 1)) {
    let backslashes = 0;
    while (text[end - backslashes - 1] === "\\") backslashes += 1;
    if (backslashes % (2 * quote.length) === 0) return [start, end];
  }
  return [start, text.length];
}

function bracketSpan(text: string, at: number): Span | undefined {
  const closing = CLOSING[text[at] ?? ""];
  if (closing === undefined) return undefined;
  let depth = 0;
  for (let end = at; end < text.length; end += 1) {
    if (text[end] === '"') end = quotedSpan(text, end)?.[1] ?? end;
    else if (text[end] === "\\") end += 1;
    else if (text[end] === text[at]) depth += 1;
    else if (text[end] === closing && --depth === 0) return [at + 1, end];
  }
  return [at + 1, text.length];
}

/**
 * The span of an XML element's content, including child elements. Undefined for a placeholder such as "<token> is
 * missing".
 */
function elementSpan(text: string, { valueAt }: Pair): Span | undefined {
  const tag = text.slice(text.lastIndexOf("<", valueAt - 1) + 1, valueAt).split(/[\s>]/, 1)[0];
  const closing = `</${tag}>`;
  const isPlaceholder = /^[ '",.)]?$/.test(text[valueAt] ?? "");
  if (isPlaceholder && !text.slice(valueAt, valueAt + 1_024).includes(closing)) return undefined;
  const end = text.indexOf(closing, valueAt);
  return [valueAt, end < 0 ? text.length : end];
}

/** Options for {@link maskSecretText}. */
export interface SecretTextRules {
  /** Mask e-mail addresses too. */
  readonly emails: boolean;
  /** Decides whether the value in `key=value` is masked. */
  readonly isSecretKey: (key: string, value?: unknown) => boolean;
  /** Whether a name is that of a step, machine or service. */
  readonly isDeclared?: (name: string) => boolean;
  /** The field that holds the text, if any. */
  readonly field?: string | undefined;
  /**
   * Which syntax counts as a key-value pair. With `value`, only `key=value` and `"key": …` do. With `message`, which is
   * for error texts, `key: value` does too.
   */
  readonly pairs: "value" | "message";
}
