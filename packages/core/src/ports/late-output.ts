import { isJsonObject, type JsonValue } from "../kernel/json.ts";
import type { EarlierCall } from "./records.ts";

/** The first successful result among calls' recorded late outcomes, which may also include errors. */
export function lateOutputOf(
  recorded: readonly JsonValue[],
): Pick<EarlierCall, "lateOutput" | "hasSucceededLate"> {
  const outcomes = recorded
    .filter(isJsonObject)
    .flatMap((late) => [late, ...(Array.isArray(late.more) ? late.more : [])])
    .filter(isJsonObject);
  const answer = outcomes.find((late) => "output" in late);
  if (answer !== undefined) return { lateOutput: answer.output, hasSucceededLate: true };
  return outcomes.some((late) => late.hasReturned) ? { hasSucceededLate: true } : {};
}
