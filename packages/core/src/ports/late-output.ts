import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import type { EarlierCall } from "./records.ts";

/** The first result among the late outcomes that calls have recorded, which may also be errors. */
export function lateOutputOf(recorded: readonly JsonValue[]): Pick<EarlierCall, "lateOutput"> {
  const answer = recorded
    .filter(isJsonObject)
    .flatMap((late) => [late, ...(Array.isArray(late.more) ? late.more : [])])
    .find((late): late is JsonObject => isJsonObject(late) && "output" in late);
  return answer === undefined ? {} : { lateOutput: answer.output };
}
