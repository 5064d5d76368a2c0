import { type Chart, InvalidChartError, parseChart } from "@sagascope/core";
import { UsageError } from "../../cli/errors.ts";
import { readText } from "../../cli/read-text.ts";
import { lineFinder, syntaxErrorPlace } from "./json-lines.ts";

const CHART_BYTES_MAX = 4 * 1_048_576;

/**
 * Load a chart from a file. No logic is needed, because the chart itself declares the events it publishes and consumes.
 *
 * @throws {UsageError} if the file cannot be read or is not a machine
 */
export async function loadMachine(file: string, cwd: string): Promise<Chart> {
  const text = await read(file, cwd);
  const source = parse(file, text);
  if (typeof source !== "object" || source === null || Array.isArray(source)) {
    throw new UsageError(
      `cannot load machine '${file}': it is not a machine, but ${kindOf(source)}`,
    );
  }
  try {
    return parseChart(source);
  } catch (error) {
    if (!(error instanceof InvalidChartError)) throw error;
    const place = `first problem at line ${lineFinder(text)(error.path)}`;
    throw new UsageError(`cannot load machine '${file}': ${error.message} (${place})`, {
      cause: error,
    });
  }
}

async function read(file: string, cwd: string): Promise<string> {
  try {
    return await readText(file, cwd, CHART_BYTES_MAX);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(`cannot load machine: ${error.message}`, { cause: error });
  }
}

function parse(file: string, text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new UsageError(
      `cannot load machine '${file}': it is not JSON: syntax error at ${syntaxErrorPlace(text)}`,
      { cause },
    );
  }
}

function kindOf(source: unknown): string {
  if (source === null) return "null";
  return Array.isArray(source) ? "a list" : `a ${typeof source}`;
}
