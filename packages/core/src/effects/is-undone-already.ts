import { isCompensationWithheld } from "../planner/saga/withheld-compensation.ts";
import type { KeyHistory } from "../ports/key-history.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { CallRunDependencies } from "./runner-dependencies.ts";

/** Whether a restarted saga's compensation ends without another attempt. One that its provider has accepted is followed to its end. */
export async function isUndoneAlready(
  { lanes }: CallRunDependencies,
  effect: EffectRecord,
  history: KeyHistory | undefined,
): Promise<boolean> {
  const { call, pending } = effect;
  if (pending || history?.isAccepted || call.asks) return false;
  const entry = (await lanes.findLedger?.(effect))?.find(
    ({ key }) => key === call.stepIdempotencyKey,
  );
  if (entry?.key === undefined || entry.deadLetterId === undefined) return false;
  return isCompensationWithheld(entry, {
    calls: (await lanes.findKeyCalls?.(effect, [entry.key])) ?? [],
    letters: (await lanes.findPastLetters?.(effect)) ?? [],
  });
}
