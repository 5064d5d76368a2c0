import { DEFAULT_MAX_BYTES, MAX_DATA_DEPTH } from "../envelope/envelope.ts";
import { contextText } from "../kernel/context-texts.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { type PartPath, withoutParts } from "../kernel/omit-masked.ts";
import { utf8Bytes } from "../kernel/parse-json.ts";
import { byteLengthOf } from "../kernel/pieced-text.ts";
import { WITHHELD } from "../kernel/redaction/mask.ts";
import { findCachedText, isCachedResult } from "../kernel/result-texts.ts";
import { shareJson } from "../kernel/share-json.ts";

/** Leaves room for the event's attributes. */
const DATA_BYTES_MAX = DEFAULT_MAX_BYTES - 16_384;
const ATTRIBUTE_LENGTH_MAX = 1_000;

/** The data of an event that carries a context, and the attribute that names what was left out of it. */
export interface FittedContext {
  /** Deeply frozen, and shallow enough for an envelope. */
  readonly data: JsonObject;
  readonly attributes?: { readonly omitted: string };
}

interface Part {
  readonly path: readonly string[];
  readonly bytes: number;
  readonly isUnfit: boolean;
}

/**
 * Leave the largest fields out of a context until one event can hold it, so that its size never keeps an instance from
 * ending. Each entry of `results` counts as a field.
 *
 * @param masked - the parts that have already been left out
 */
export function fitContext(context: JsonObject, masked: readonly PartPath[] = []): FittedContext {
  const data = freezeContext(context);
  let excess = byteLengthOf(contextText(data)) - DATA_BYTES_MAX;
  if (excess <= 0 && !isUnfit(data, 0)) return { data, ...attributesOf(masked) };
  const omitted: Part["path"][] = [];
  for (const { path, bytes, isUnfit } of partsOf(data)) {
    if (excess <= 0 && !isUnfit) continue;
    omitted.push(path);
    excess -= bytes;
  }
  const fitted = freezeContext(withoutParts(data, omitted) as JsonObject);
  contextText(fitted); // so that the event is encoded from the cached texts of its results
  return { data: fitted, ...attributesOf([...omitted, ...masked]) };
}

/** A list that is too long has `*` for each index, and ends with `...` if it is still incomplete. */
function attributesOf(paths: readonly PartPath[]): Pick<FittedContext, "attributes"> {
  if (paths.length === 0) return {};
  const listOf = (indexText: (index: number) => string): string => {
    const textOf = (key: string | number) =>
      typeof key === "number" ? indexText(key) : escaped(key);
    return [...new Set(paths.map((path) => path.map(textOf).join(".") || "*"))].join(",");
  };
  const exact = listOf(String);
  const list = exact.length <= ATTRIBUTE_LENGTH_MAX ? exact : listOf(() => "*");
  if (list.length <= ATTRIBUTE_LENGTH_MAX) return { attributes: { omitted: list } };
  const end = list.lastIndexOf(",", ATTRIBUTE_LENGTH_MAX - ",...".length);
  return { attributes: { omitted: `${list.slice(0, end + 1)}...` } };
}

/** Percent-encodes the list's separators, and the characters that an attribute cannot have. */
function escaped(key: string): string {
  return key.replace(/[%*.,\p{C}]/gu, (character) =>
    Array.from(
      new TextEncoder().encode(character),
      (byte) => `%${byte.toString(16).padStart(2, "0")}`,
    ).join(""),
  );
}

/** A frozen copy that shares the cached input and results, so that they are not serialized again. */
function freezeContext(context: JsonObject): JsonObject {
  const { input } = context;
  return shareJson(context, { results: {}, ...(isCachedResult(input) && { input }) });
}

/** Those that are unfit come first, and then the largest. */
function partsOf(context: JsonObject): readonly Part[] {
  const partOf = (path: Part["path"], value: JsonValue | undefined): Part => {
    const bytes =
      utf8Bytes(findCachedText(value) ?? JSON.stringify(value)) + utf8Bytes(path.at(-1) ?? "");
    return { path, bytes, isUnfit: isUnfit(value, path.length) };
  };
  return Object.entries(context)
    .flatMap(([field, value]) =>
      field === "results" && isJsonObject(value)
        ? Object.entries(value).map(([step, result]) => partOf([field, step], result))
        : partOf([field], value),
    )
    .sort((one, other) => Number(other.isUnfit) - Number(one.isUnfit) || other.bytes - one.bytes);
}

/** Whether a value is too deep for an event, or incomplete because a part of it could not be masked. */
function isUnfit(value: JsonValue | undefined, level: number): boolean {
  if (level > MAX_DATA_DEPTH || value === WITHHELD) return true;
  if (typeof value !== "object" || value === null) return false;
  if (Array.isArray(value)) return value.some((part) => isUnfit(part, level + 1));
  for (const key in value) if (isUnfit((value as JsonObject)[key], level + 1)) return true;
  return false;
}
