import { isJsonObject, type JsonObject, type JsonValue } from "./json.ts";
import { memoizeByName } from "./memoize-by-name.ts";
import { asPiece, concatTexts, type PiecedText, wholeText } from "./pieced-text.ts";

/** Shorter texts are cheaper to write again than to cache. */
const CACHED_LENGTH_MIN = 200;

/**
 * The JSON text of the results of calls, of each `context.results` that holds one, and of the context in a state's event.
 * The engine freezes them deeply, and each later context shares the results.
 */
const texts = new WeakMap<object, PiecedText>();

/**
 * The JSON text of a call's result. A long text is cached.
 *
 * @param result - if it is frozen, it must be frozen deeply
 */
export function resultText(result: unknown): string {
  if (typeof result !== "object" || result === null) return JSON.stringify(result ?? null);
  const known = texts.get(result);
  if (known !== undefined) return wholeText(known);
  const text = JSON.stringify(result);
  if (text.length >= CACHED_LENGTH_MIN && Object.isFrozen(result)) texts.set(result, text);
  return text;
}

/** Whether a value's text is cached. Such a value is deeply frozen JSON, so it can be shared instead of copied. */
export function isCachedResult(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && texts.has(value);
}

/** The cached text of a value, if it has one. */
export function findCachedText(value: unknown): string | undefined {
  const known = texts.get(value as object);
  return known && wholeText(known);
}

/** The JSON text of a deeply frozen context. A long text is cached. */
export function contextText(context: JsonObject): string {
  const ofResults = findResultsText(context.results ?? null);
  if (ofResults === undefined) return resultText(context);
  const text = wholeText(textWith(context, "results", ofResults));
  texts.set(context, text);
  return text;
}

/** `JSON.stringify` for a snapshot or a call, which serializes each result in its context and its event only once. */
export function textWithResults(holder: unknown): PiecedText {
  const { context, event } = (holder ?? {}) as Readonly<Record<string, JsonValue | undefined>>;
  const results = isJsonObject(context) && Object.isFrozen(context) && context.results;
  const ofResults = results ? findResultsText(results) : undefined;
  const ofPayload = isJsonObject(event) ? texts.get(event.payload as object) : undefined;
  if ((ofResults ?? ofPayload) === undefined) return JSON.stringify(holder);
  return membersText(holder as object, (part, key) => {
    if (key === "context" && ofResults) return textWith(part as object, "results", ofResults);
    if (key === "event" && ofPayload) return textWith(part as object, "payload", ofPayload);
    return JSON.stringify(part);
  });
}

/** The length of a context's `results` as JSON. */
export function lengthOfResults({ results = null }: JsonObject): number {
  return (texts.get(results as object) ?? JSON.stringify(results)).length;
}

/** Undefined if none of the results is long. */
function findResultsText(results: JsonValue): PiecedText | undefined {
  if (!isJsonObject(results)) return undefined;
  const known = texts.get(results);
  if (known !== undefined || !Object.values(results).some(isCachedResult)) return known;
  const text = membersText(results, (result) => asPiece(resultText(result)));
  texts.set(results, text);
  return text;
}

/** An object's JSON, with the given text for one of its members. */
function textWith(object: object, name: string, text: PiecedText): PiecedText {
  return membersText(object, (part, key) => (key === name ? text : JSON.stringify(part)));
}

const quoted = memoizeByName((key) => `${JSON.stringify(key)}:`);

function membersText(
  object: object,
  textOf: (part: unknown, key: string) => PiecedText,
): PiecedText {
  const before: PiecedText[] = [];
  let text = "{";
  let comma = "";
  for (const key of Object.keys(object)) {
    const part = (object as Readonly<Record<string, unknown>>)[key];
    if (part === undefined) continue;
    const member = textOf(part, key);
    text += `${comma}${quoted(key)}`;
    comma = ",";
    if (typeof member === "string") {
      text += member;
    } else {
      before.push(text, member);
      text = "";
    }
  }
  return before.length === 0 ? `${text}}` : concatTexts([...before, `${text}}`]);
}
