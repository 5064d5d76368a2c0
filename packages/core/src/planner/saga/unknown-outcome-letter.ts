import { provesSuccess } from "../../dead-letters/error-fields.ts";
import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { SagascopeError } from "../../kernel/errors.ts";
import { isEnding } from "../../ports/ending-calls.ts";
import type { EffectRecord } from "../../ports/records.ts";
import type { CallFacts } from "./saga-calls.ts";

/** Why one of a failed call's attempts may have taken effect, or undefined if every attempt definitely failed. */
export function unconfirmedBecause({
  errors,
  deaths,
}: Pick<EffectRecord, "errors" | "deaths">): string | undefined {
  const last = errors.at(-1);
  if (last?.found === "refused") return undefined;
  // The latest reading of a child saga covers all that the child has done.
  if (last?.child !== undefined) return last.outcomeUnknown ? last.message : undefined;
  const lost = errors.findLast(({ outcomeUnknown }) => outcomeUnknown);
  if (lost !== undefined || deaths === 0) return lost?.message;
  return "a worker crashed or blocked its event loop past the lease during the call";
}

/**
 * Describes a failed call that may have taken effect. Undefined if every attempt definitely failed, or if the call's
 * child saga has reported what remains.
 */
export function unconfirmedOf(
  effect: EffectRecord,
  errors: readonly ErrorRecord[],
): CallFacts["unconfirmed"] {
  if (errors.at(-1)?.child?.isReported) return undefined;
  const { ref, attempts, deaths, call } = effect;
  const message = unconfirmedBecause({ errors, deaths });
  if (message === undefined) return undefined;
  const success = isEnding(effect) && !call.child && errors.findLast(provesSuccess);
  return success
    ? { ref, attempts, message: success.message, kind: "result-lost" }
    : { ref, attempts, message };
}

/** Whether a service has refused the last attempt of a call without a lookup. The engine's own refusals do not count. */
export function isRefusedWithoutLookup(errors: readonly ErrorRecord[], thrown: unknown): boolean {
  const last = errors.at(-1);
  return last?.refusal === "definite" && !last.hasLookup && !(thrown instanceof SagascopeError);
}

/** Whether a failed call needs no operator: it had no effect, can have none, or is compensated anyway. */
export function leavesNoDoubt(
  step:
    | { readonly isReadOnly?: boolean; readonly compensation?: { readonly isOnFailure: boolean } }
    | undefined,
  unconfirmed: CallFacts["unconfirmed"],
): boolean {
  return (
    unconfirmed === undefined ||
    step?.isReadOnly === true ||
    step?.compensation?.isOnFailure === true
  );
}
