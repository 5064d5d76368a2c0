import { isCompensationWithheld } from "../planner/saga/withheld-compensation.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { CallRunDependencies } from "./runner-dependencies.ts";

/** Whether a restarted saga's compensation ends without being sent. One that may have been sent needs its own outcome. */
export async function isUndoneAlready(
  { lanes }: CallRunDependencies,
  effect: EffectRecord,
): Promise<boolean> {
  const { call, errors, deaths, pending } = effect;
  if (errors.length + deaths > 0 || pending || call.repeatsKey || call.replays || call.asks)
    return false;
  const entry = (await lanes.findLedger?.(effect))?.find(
    ({ key }) => key === call.stepIdempotencyKey,
  );
  if (entry?.key === undefined || entry.deadLetterId === undefined) return false;
  return isCompensationWithheld(entry, {
    calls: (await lanes.findKeyCalls?.(effect, [entry.key])) ?? [],
    letters: (await lanes.findPastLetters?.(effect)) ?? [],
  });
}
