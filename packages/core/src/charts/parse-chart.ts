import type { Chart } from "./chart.ts";
import { type ChartProblems, collectProblems, describeChartValue } from "./chart-problems.ts";
import { checkJson } from "./check-json.ts";
import { checkStates } from "./check-states.ts";
import { parseStateBody, STATE_KEYS } from "./parse-state.ts";
import {
  compact,
  isRecord,
  type Place,
  parseName,
  parseObject,
  parseText,
  refuseUnknownKeys,
} from "./parse-values.ts";
import { derivedFactsOf } from "./xstate/derived-facts.ts";

/** XState v4 and editor options that have no effect here. They are accepted and dropped. */
const IGNORED_KEYS =
  "$schema predictableActionArguments preserveActionOrder strict types tsTypes schema schemas".split(
    " ",
  );
/** Matches the `{{…}}` string that the Stately editor exports when a value is code. */
const EDITOR_CODE = /^\s*\{\{.*\}\}\s*$/s;
const ROOT_KEYS = new Set([...STATE_KEYS, "version", "context", ...IGNORED_KEYS]);

/**
 * Strictly parse a chart from untrusted JSON. Anything that XState would silently ignore (unknown keys, `cond`, unknown
 * targets, a malformed `meta.publish`) is either reported with its path or, if it is older syntax, normalised.
 * Idempotent: `parseChart(parseChart(x))` equals `parseChart(x)`.
 *
 * @throws {InvalidChartError} listing every problem found
 */
export function parseChart(json: unknown): Chart {
  const problems = collectProblems();
  const isSafe = checkJson(json, problems);
  if (isSafe && !isRecord(json))
    problems.add("", `must be a JSON object, got ${describeChartValue(json)}`);
  problems.throwIfAny(undefined);
  const chart = parseRoot(json as Record<string, unknown>, problems);
  problems.throwIfAny(chart.id);
  checkStates(chart, problems);
  problems.throwIfAny(chart.id);
  return chart;
}

function parseRoot(json: Record<string, unknown>, problems: ChartProblems): Chart {
  const isDerived = derivedFactsOf(json as Partial<Chart>) !== undefined;
  const place: Place = { path: "", problems, isDerived };
  refuseUnknownKeys(json, ROOT_KEYS, place);
  const id = parseName(json.id, { path: "id", problems }) ?? "";
  const version = parseText(json.version, { path: "version", problems });
  const contextCode = contextCodeOf(json);
  const context = contextCode
    ? {}
    : (parseObject(json.context, { path: "context", problems }) ?? {});
  const body = parseStateBody({ ...json, id: undefined }, id, place);
  const meta = contextCode ? { meta: { ...body.meta, contextCode } } : {};
  return compact({ id, version, context, ...body, ...meta });
}

/**
 * The context's source text, if the Stately editor exported it as code. A chart cannot run code, so the text is kept in
 * `meta.contextCode`, and the machine's logic must supply the context.
 */
function contextCodeOf({ context }: Record<string, unknown>): string | undefined {
  return typeof context === "string" && EDITOR_CODE.test(context) ? context : undefined;
}
