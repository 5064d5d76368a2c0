// The rules for the calls of charts and XState machines, which have no ledger.

import type { ErrorRecord } from "../dead-letters/letter.ts";
import { unknownOutcomeWorkKey } from "../dead-letters/unknown-outcome-work-key.ts";
import { isCallback } from "../instances/actors/actor-call.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { Settlement } from "../ports/step-commit.ts";
import type { MachineRuntime } from "./machines/machine-runtime.ts";
import { unconfirmedBecause } from "./saga/unknown-outcome-letter.ts";

/** A callback is meant to end with its state, and the engine undoes a child saga whose state is left. */
export function mayLeaveEffect(
  { saga, definition }: MachineRuntime,
  { kind, src, call }: EffectRecord,
): boolean {
  const isPlainCall = kind === "invoke" && !isCallback(call) && call.child === undefined;
  return saga === undefined && isPlainCall && !definition.services?.[src]?.readOnly;
}

/** The revision of the first call with this idempotency key. It identifies the key's `unknown_outcome` dead letter. */
export function keyRevisionOf({ call, revision }: Pick<EffectRecord, "call" | "revision">): number {
  return call.keyRevision ?? revision;
}

/** Store a call as abandoned if its machine handles its error, although an attempt may have taken effect. */
export function abandonIfInDoubt(
  runtime: MachineRuntime,
  effect: EffectRecord,
  errors: readonly ErrorRecord[],
): readonly Settlement[] {
  const isInDoubt = unconfirmedBecause({ errors, deaths: effect.deaths }) !== undefined;
  return isInDoubt && mayLeaveEffect(runtime, effect)
    ? [{ kind: "effect-abandoned", effectId: effect.id }]
    : [];
}

/** The work key of the dead letter that reports a call's unknown outcome. */
export function outcomeWorkKeyOf(effect: EffectRecord): string {
  return unknownOutcomeWorkKey(effect.machineId, effect.subject, effect.ref, keyRevisionOf(effect));
}

/** Resolve the dead letter of a call's unknown outcome, if it is open. */
export function resolveOutcomeLetter(effect: EffectRecord, resolution: string): Settlement {
  const workKey = outcomeWorkKeyOf(effect);
  return { kind: "letters-of-effect-resolved", effectId: effect.id, workKey, resolution };
}
