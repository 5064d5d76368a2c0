import { estimateBytes } from "./estimate-bytes.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "./json.ts";
import { memoizeByName } from "./memoize-by-name.ts";
import { asPiece, concatTexts, type PiecedText } from "./pieced-text.ts";
import { cachedTexts, isCachedResult, resultText } from "./result-texts.ts";

/** The JSON text of a deeply frozen context. A long text is cached. */
export function contextText(context: JsonObject): PiecedText {
  const text = findContextText(context);
  if (text === undefined) return resultText(context);
  cachedTexts.set(context, text);
  return text;
}

/** `JSON.stringify` for a snapshot or a call, which serializes a large input and each result only once. */
export function textWithResults(holder: unknown): PiecedText {
  const { context, event } = (holder ?? {}) as Readonly<Record<string, JsonValue | undefined>>;
  const isFrozen = isJsonObject(context) && Object.isFrozen(context);
  const ofContext = isFrozen ? findContextText(context) : undefined;
  const ofPayload = isJsonObject(event) ? findPiece(event.payload) : undefined;
  if ((ofContext ?? ofPayload) === undefined) return JSON.stringify(holder);
  return membersText(holder as object, (part, key) => {
    if (key === "context" && ofContext) return ofContext;
    if (key === "event" && ofPayload) return textWith(part as object, "payload", ofPayload);
    return JSON.stringify(part);
  });
}

/** Undefined if neither the input nor a result is long. */
function findContextText(context: JsonObject): PiecedText | undefined {
  const ofResults = findResultsText(context.results ?? null);
  const ofInput = findPiece(context.input);
  if ((ofResults ?? ofInput) === undefined) return undefined;
  return membersText(context, (part, key) => {
    if (key === "results" && ofResults) return ofResults;
    return key === "input" && ofInput ? ofInput : JSON.stringify(part);
  });
}

function findPiece(value: JsonValue | undefined): PiecedText | undefined {
  const text = cachedTexts.get(value as object);
  return typeof text === "string" ? asPiece(text) : text;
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
