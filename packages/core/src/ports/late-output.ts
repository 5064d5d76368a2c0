import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import type { EarlierCall, PastCall } from "./records.ts";

/** The first successful result among calls' recorded late outcomes, which may also include errors. */
export function lateOutputOf(
  recorded: readonly JsonValue[],
): Pick<EarlierCall, "lateOutput" | "hasSucceededLate"> {
  const outcomes = recorded.flatMap(successesOf);
  const answer = outcomes.find((late) => "output" in late);
  if (answer !== undefined) return { lateOutput: answer.output, hasSucceededLate: true };
  return outcomes.length > 0 ? { hasSucceededLate: true } : {};
}

/** {@link lateOutputOf}, with the result of each late response. */
export function lateOutputsOf(
  recorded: readonly JsonValue[],
): Pick<EarlierCall, "lateOutput" | "lateOutputs" | "hasSucceededLate"> {
  const lateOutputs = recorded
    .flatMap(successesOf)
    .filter(({ isFound }) => !isFound)
    .sort((one, other) => timeOf(one) - timeOf(other))
    .map(({ output }) => output);
  return { ...lateOutputOf(recorded), ...(lateOutputs.length > 1 && { lateOutputs }) };
}

/** What one call's recorded late outcomes show, without their results. */
export function lateFactsOf(
  recorded: JsonValue,
): Pick<PastCall, "hasSucceededLate" | "hasLateResult" | "isOnlyFound" | "lateResponsesAtMs"> {
  const successes = successesOf(recorded);
  if (successes.length === 0) return { hasSucceededLate: false };
  const lateResponsesAtMs = successes.filter(({ isFound }) => !isFound).map(timeOf);
  return {
    hasSucceededLate: true,
    ...(successes.some((late) => "output" in late) && { hasLateResult: true }),
    ...(lateResponsesAtMs.length === 0 ? { isOnlyFound: true } : { lateResponsesAtMs }),
  };
}

function timeOf({ at }: JsonObject): number {
  return typeof at === "string" ? Date.parse(at) : 0;
}

function successesOf(late: JsonValue): readonly JsonObject[] {
  if (!isJsonObject(late)) return [];
  return [late, ...(Array.isArray(late.more) ? late.more : [])]
    .filter(isJsonObject)
    .filter((one) => "output" in one || one.hasReturned);
}
