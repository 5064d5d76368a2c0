import { MAX_JSON_DEPTH } from "./json.ts";
import { toJsonValue } from "./to-json-value.ts";

/**
 * Describe which part of a value {@link toJsonValue} rejects, and why: `result.request.socket: it is part of a cycle`.
 *
 * @param path - the name of the root value
 */
export function findNonJson(value: unknown, path: string, above: readonly unknown[] = []): string {
  if (above.includes(value)) return `${path}: it is part of a cycle`;
  const [key, part] = above.length < MAX_JSON_DEPTH ? (firstRefusedPart(value) ?? []) : [];
  if (key === undefined) return `${path}: ${problemOf(value)}`;
  const inner = Array.isArray(value) ? `${path}[${key}]` : `${path}.${key}`;
  return findNonJson(part, inner, [...above, value]);
}

function firstRefusedPart(value: unknown): readonly [string, unknown] | undefined {
  if (typeof value !== "object" || value === null || "toJSON" in value) return undefined;
  try {
    return Object.entries(value).find(([, part]) => problemOf(part) !== undefined);
  } catch {
    return undefined; // a getter threw
  }
}

function problemOf(value: unknown): string | undefined {
  try {
    toJsonValue(value);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}
