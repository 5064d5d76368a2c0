import { isPlainPrototype } from "../kernel/realm.ts";
import { type ChartProblems, joinPath } from "./chart-problems.ts";

/**
 * The maximum nesting depth of a chart's JSON, far above any real chart. The parser and XState both recurse, so depth
 * must be bounded.
 */
export const CHART_DEPTH_MAX = 200;
/** Maximum number of values in a chart, counting every object, array and scalar. */
export const CHART_VALUES_MAX = 200_000;

interface Pending {
  readonly value: unknown;
  readonly path: string;
  readonly depth: number;
}

/**
 * Check that a chart is plain JSON within the size limits, before any recursive code reads it. Uses an explicit stack
 * to avoid overflowing the call stack; a cyclic value hits the depth limit. Stops at the first problem.
 */
export function checkJson(json: unknown, problems: ChartProblems): boolean {
  const stack: Pending[] = [{ value: json, path: "", depth: 1 }];
  let seen = 0;
  for (let at = stack.pop(); at !== undefined; at = stack.pop()) {
    seen += 1;
    const problem = seen > CHART_VALUES_MAX ? "is too large" : problemOf(at);
    if (problem !== undefined) {
      problems.add(at.path, problem);
      return false;
    }
    pushChildren(stack, at);
  }
  return true;
}

function problemOf({ value, depth }: Pending): string | undefined {
  if (depth > CHART_DEPTH_MAX) return `is nested deeper than ${CHART_DEPTH_MAX} levels`;
  if (value === null || typeof value === "string" || typeof value === "boolean") return undefined;
  if (typeof value === "number") {
    return Number.isFinite(value) ? undefined : `must be JSON, got ${value}`;
  }
  if (typeof value !== "object") return `must be JSON, got ${typeof value}`;
  if (Array.isArray(value)) return undefined;
  if (!isPlainPrototype(Object.getPrototypeOf(value))) return "must be a plain JSON object";
  if (Object.hasOwn(value, "__proto__")) return "'__proto__' is not allowed as a key";
  return undefined;
}

function pushChildren(stack: Pending[], { value, path, depth }: Pending): void {
  if (value === null || typeof value !== "object") return;
  const entries = Object.entries(value);
  for (let index = entries.length - 1; index >= 0; index -= 1) {
    const [key, child] = entries[index] as [string, unknown];
    if (child === undefined && !Array.isArray(value)) continue;
    const childPath = Array.isArray(value) ? `${path}[${key}]` : joinPath(path, key);
    stack.push({ value: child, path: childPath, depth: depth + 1 });
  }
}
