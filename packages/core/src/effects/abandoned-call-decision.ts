import { canonicalJson } from "../kernel/canonical-json.ts";
import type { JsonValue } from "../kernel/json.ts";
import { keyRevisionOf } from "../planner/machine-calls.ts";
import type { LaterCall, LaterWork } from "../ports/later-work.ts";
import type { EffectRecord } from "../ports/records.ts";
import { namesOf, type VerifySettings } from "../projects/verify-settings.ts";

/** Whether a machine accounts for a call that has, or may have, taken effect without giving it a result. */
export type AbandonedCallDecision =
  /** The machine has a result, has undone or repeated the call, or a dead letter already stands for it. */
  | "covered"
  /** The machine's retry or undo has not ended. */
  | "covering"
  /** The machine has other work, which may lead to a retry or an undo. */
  | "busy"
  | "uncovered";

/**
 * Decide on a call that has ended.
 *
 * @param settings - the machine's declarations of what undoes what, and of what must not take effect twice
 */
export function decideAbandonedCall(
  effect: EffectRecord,
  { status, calls, hasTimer }: LaterWork,
  { undoes = {}, once = [] }: VerifySettings = {},
): AbandonedCallDecision {
  if (status !== "cancelled" && status !== "failed") return "covered";
  const isMeant = (name: string): boolean => namesOf(effect).includes(name);
  const undos = Object.entries(undoes).flatMap(([undo, undone]) =>
    [undone].flat().some(isMeant) ? undo : [],
  );
  // A machine's retry has a new idempotency key, so it may repeat the effect.
  const mayRepeat = undos.length === 0 && !once.some(isMeant);
  const covers = calls.filter(
    (later) =>
      namesOf(later).some((name) => undos.includes(name)) ||
      repeatsKey(effect, later) ||
      (mayRepeat && isRetry(effect, later)),
  );
  if (covers.some((one) => one.status === "done" || one.status === "dead")) return "covered";
  if (covers.some(isOpen)) return "covering";
  return hasTimer || calls.some(isOpen) ? "busy" : "uncovered";
}

/** Whether an operator's resume has made a later call with the same idempotency key. */
export function repeatsKey(effect: EffectRecord, later: LaterCall): boolean {
  return later.ref === effect.ref && later.call?.keyRevision === keyRevisionOf(effect);
}

function isOpen({ status }: LaterCall): boolean {
  return status === "pending" || status === "waiting";
}

/** Without an input, only the cause or the context tells a retry from the same service's call for the next request. */
function isRetry({ call, causeEventId }: EffectRecord, later: LaterCall): boolean {
  if (later.call === null || !isEqual(call.input, later.call.input)) return false;
  return (
    call.input !== null ||
    causeEventId === later.causeEventId ||
    isEqual(call.context, later.call.context)
  );
}

function isEqual(one: JsonValue, other: JsonValue): boolean {
  return canonicalJson(one) === canonicalJson(other);
}
