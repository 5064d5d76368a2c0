import { MAX_JSON_DEPTH } from "./json.ts";
import { isStream } from "./realm.ts";
import { toJsonValue } from "./to-json-value.ts";

type Convert = (value: unknown) => unknown;

/**
 * Describe which part of a value `convert` rejects, and why: `result.request.socket: it is part of a cycle`.
 *
 * @param path - the name of the root value
 */
export function findNonJson(
  value: unknown,
  path: string,
  convert: Convert = toJsonValue,
  above: readonly unknown[] = [],
): string {
  if (above.includes(value)) return `${path}: it is part of a cycle`;
  const [key, part] = above.length < MAX_JSON_DEPTH ? (firstRefusedPart(value, convert) ?? []) : [];
  if (key === undefined) return `${path}: ${problemOf(value, convert)}`;
  const inner = Array.isArray(value) ? `${path}[${key}]` : `${path}.${key}`;
  return findNonJson(part, inner, convert, [...above, value]);
}

function firstRefusedPart(
  value: unknown,
  convert: Convert,
): readonly [string, unknown] | undefined {
  if (typeof value !== "object" || value === null || "toJSON" in value || isStream(value))
    return undefined;
  try {
    return Object.entries(value).find(([, part]) => problemOf(part, convert) !== undefined);
  } catch {
    return undefined; // a getter threw
  }
}

function problemOf(value: unknown, convert: Convert): string | undefined {
  try {
    convert(value);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}
