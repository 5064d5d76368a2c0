import { estimateBytes } from "./estimate-bytes.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "./json.ts";
import { memoizeByName } from "./memoize-by-name.ts";
import { asPiece, concatTexts, type PiecedText, wholeText } from "./pieced-text.ts";
import { cachedTexts, isCachedResult, resultText } from "./result-texts.ts";

/** The JSON text of a deeply frozen context. A long text is cached. */
export function contextText(context: JsonObject): string {
  const ofResults = findResultsText(context.results ?? null);
  if (ofResults === undefined) return resultText(context);
  const text = wholeText(textWith(context, "results", ofResults));
  cachedTexts.set(context, text);
  return text;
}

/** `JSON.stringify` for a snapshot or a call, which serializes each result in its context and its event only once. */
export function textWithResults(holder: unknown): PiecedText {
  const { context, event } = (holder ?? {}) as Readonly<Record<string, JsonValue | undefined>>;
  const results = isJsonObject(context) && Object.isFrozen(context) && context.results;
  const ofResults = results ? findResultsText(results) : undefined;
  const ofPayload = isJsonObject(event) ? cachedTexts.get(event.payload as object) : undefined;
  if ((ofResults ?? ofPayload) === undefined) return JSON.stringify(holder);
  return membersText(holder as object, (part, key) => {
    if (key === "context" && ofResults) return textWith(part as object, "results", ofResults);
    if (key === "event" && ofPayload) return textWith(part as object, "payload", ofPayload);
    return JSON.stringify(part);
  });
}

/** Whether a context's `results` are longer than this as JSON. They are serialized only if they come close. */
export function areResultsLonger({ results = null }: JsonObject, length: number): boolean {
  // The estimate has three bytes for a character, which takes at most six in JSON.
  return 2 * estimateBytes(results) > length && JSON.stringify(results).length > length;
}

/** Undefined if none of the results is long. */
function findResultsText(results: JsonValue): PiecedText | undefined {
  if (!isJsonObject(results)) return undefined;
  const known = cachedTexts.get(results);
  if (known !== undefined || !Object.values(results).some(isCachedResult)) return known;
  const text = membersText(results, (result) => asPiece(resultText(result)));
  cachedTexts.set(results, text);
  return text;
}

/** An object's JSON, with the given text for one of its members. */
function textWith(object: object, name: string, text: PiecedText): PiecedText {
  return membersText(object, (part, key) => (key === name ? text : JSON.stringify(part)));
}

/** The start of an object's member as JSON. */
export const quotedKey: (key: string) => string = memoizeByName((key) => `${JSON.stringify(key)}:`);

/** An object's JSON, from the texts of its members. */
export function membersText(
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
    text += `${comma}${quotedKey(key)}`;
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
