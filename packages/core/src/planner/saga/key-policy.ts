import type { KeyPolicy } from "../../charts/logic.ts";
import type { StepResult } from "../../instances/step-result.ts";
import { keyFactsOfCall, sendsKey } from "../../ledger/key-facts.ts";
import { callIdOf } from "../../ports/item-groups.ts";
import type { EffectRecord } from "../../ports/records.ts";
import type { EffectCall } from "../../ports/step-commit.ts";
import { type KeyFacts, keyFactsByCallOf } from "../../projects/declared-keys.ts";
import {
  type MachineCatalog,
  type MachineRuntime,
  versionOf,
} from "../machines/machine-runtime.ts";

/** The lifetime and lookup that the code declares for a call, if any. A call may be pending only if its chart says so too. */
export function keyPolicyOf(
  { definition, saga }: MachineRuntime,
  ref: string,
): KeyPolicy | undefined {
  const { keys } = definition.logic;
  if (keys === undefined) return undefined;
  const id = callIdOf(ref);
  const policy = Object.hasOwn(keys, id) ? keys[id] : undefined;
  if (policy?.pending === undefined) return policy;
  const declared = saga?.calls.get(id) ?? saga?.compensations.find((one) => one.ref === id);
  return declared?.canPend ? policy : { ...policy, pending: undefined };
}

/** {@link keyPolicyOf} for a stored call, or for the call that an operator's lookup asks about. */
export function keyPolicyOfCall(
  machines: MachineCatalog,
  effect: EffectRecord,
): KeyPolicy | undefined {
  const lookup = versionOf(machines, effect);
  const { kind, ref, call } = effect;
  const isService = kind === "invoke" || (call.replays ?? call.asks) !== undefined;
  return lookup.kind === "found" && isService
    ? keyPolicyOf(lookup.runtime, call.asks?.ref ?? ref)
    : undefined;
}

/** What decides whether a stored call's key is sent again. */
export function keyFactsOfEffect(machines: MachineCatalog, effect: EffectRecord): KeyFacts {
  const { kind, ref, src, call } = effect;
  if (!sendsKey(call)) return { lifetimeMs: Infinity };
  const lookup = versionOf(machines, effect);
  if (lookup.kind === "missing") return {};
  const { definition, saga } = lookup.runtime;
  const isAction = kind === "action" && (call.replays ?? call.asks) === undefined;
  const asked = isAction ? { src } : { ref: call.asks?.ref ?? ref, src };
  return keyFactsOfCall(keyFactsByCallOf(definition), saga, asked);
}

/** The field of a new call that records that its code has a lookup. */
export function lookupMarkOf(
  runtime: MachineRuntime,
  ref: string,
): Pick<EffectCall, "hasLookup"> | undefined {
  return keyPolicyOf(runtime, ref)?.lookup && { hasLookup: true };
}

/**
 * A step's timers, without the timeouts of steps that have a lookup. Such a timer would abandon the call unasked, so the
 * worker applies that timeout to the call instead.
 */
export function timersToSet(runtime: MachineRuntime, { timers }: StepResult): StepResult["timers"] {
  if (runtime.definition.logic.keys === undefined) return timers;
  const steps = [...(runtime.saga?.calls.values() ?? [])];
  return timers.filter(
    ({ ref }) =>
      !steps.some(({ name, timer }) => timer?.ref === ref && lookupMarkOf(runtime, name)),
  );
}
