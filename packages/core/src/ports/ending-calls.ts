import type { EffectRecord } from "./records.ts";
import type { ReplayOrigin } from "./step-commit.ts";

/**
 * The `replay` of a revived call: a dead-lettered one that is pending again, only so that a worker can end it. It is due in
 * `WITHDRAWN_QUEUE`, has no command, and is no longer pending at its provider. Its claim counts no further attempt. A call that
 * has this mark is not revived again, and an operator's retry replaces the mark.
 */
export const ENDING: ReplayOrigin = { actor: "engine", isEnding: true };

/** Whether a call's last error is a definite refusal, and no attempt is in doubt unless that error covers it. */
export function endsInRefusal({
  errors,
  deaths,
}: Pick<EffectRecord, "errors" | "deaths">): boolean {
  const last = errors.at(-1);
  if (last?.refusal !== "definite") return false;
  const coversAll = (last.found ?? last.child) !== undefined;
  return coversAll || (deaths === 0 && !errors.some(({ outcomeUnknown }) => outcomeUnknown));
}

/** Whether a call was attempted, and each attempt failed to connect. Unlike a 429, that proves that no request took effect. */
export function neverConnected({
  errors,
  deaths,
}: Pick<EffectRecord, "errors" | "deaths">): boolean {
  return deaths === 0 && errors.length > 0 && errors.every(({ isUnsent }) => isUnsent);
}

/** Whether a call must end by its key's history, without being sent. */
export function isEnding({ replay }: { readonly replay?: ReplayOrigin | undefined }): boolean {
  return replay?.isEnding === true;
}
