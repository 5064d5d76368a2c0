import { type ChartProblem, InvalidChartError } from "./errors.ts";

const PROBLEMS_MAX = 100;

/** Collects a chart's validation problems, so that its author sees them all at once. */
export interface ChartProblems {
  add(path: string, problem: string): void;
  /** @throws {InvalidChartError} if anything was added */
  throwIfAny(chartId: string | undefined): void;
}

/** Create a collector that keeps only the first 100 problems, so that a malicious chart cannot exhaust memory. */
export function collectProblems(): ChartProblems {
  const problems: ChartProblem[] = [];
  return {
    add(path, problem) {
      if (problems.length < PROBLEMS_MAX) problems.push({ path, problem });
    },
    throwIfAny(chartId) {
      if (problems.length > 0) throw new InvalidChartError(chartId, problems);
    },
  };
}

/** Append a key to a path: `a.b` for a simple key, otherwise `a["odd key"]`. */
export function joinPath(path: string, key: string): string {
  if (!/^[\w$-]+$/.test(key)) return `${path}[${JSON.stringify(key)}]`;
  return path === "" ? key : `${path}.${key}`;
}

/** Format a value briefly for an error message. */
export function describeChartValue(value: unknown): string {
  if (typeof value === "string") return `'${value.length > 60 ? `${value.slice(0, 60)}…` : value}'`;
  if (Array.isArray(value)) return "an array";
  if (value !== null && typeof value === "object") return "an object";
  return String(value);
}
