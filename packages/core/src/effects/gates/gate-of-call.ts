import { isCallback } from "../../instances/actors/actor-call.ts";
import { ownerOfCall } from "../../ledger/entries/ledger-of.ts";
import {
  handlesError,
  type MachineCatalog,
  type MachineRuntime,
  versionOf,
} from "../../planner/machines/machine-runtime.ts";
import { itemGroupOf } from "../../planner/saga/item-groups.ts";
import { isLimitQueue } from "../../ports/call-limits.ts";
import { declaresRetries, type EffectPolicy } from "../../ports/effect-policy.ts";
import { type GateKey, targetsOfService } from "../../ports/gates.ts";
import type { EffectRecord } from "../../ports/records.ts";
import { pausesOnAnyError, pausesOnOutage } from "../../sagas/error-policies.ts";
import { DEFAULT_RETRY } from "../../sagas/retry-policy.ts";

/** The gate of a call's service. */
export interface CallGate extends GateKey {
  /** The targets whose pause holds the call. */
  readonly targets: readonly string[];
  /** Whether the call waits out an outage. If not, only a pause holds it. */
  readonly waitsOutOutage: boolean;
}

/** Undefined for work that sends no request to a service: an action, a callback, or the group of a `forEach`. */
export function gateOfCall(
  machines: MachineCatalog,
  effect: EffectRecord,
  policy: EffectPolicy,
): CallGate | undefined {
  const { kind, call, machineId, src, queue } = effect;
  // The replay of a compensation is stored as an action.
  const callsService = kind === "invoke" || call.replays !== undefined;
  if (!callsService || isCallback(call) || call.actor?.kind === "message") return undefined;
  const lookup = versionOf(machines, effect);
  if (lookup.kind === "missing" || itemGroupOf(lookup.runtime, src)) return undefined;
  const { saga, definition } = lookup.runtime;
  const { step, isCompensation } = saga
    ? ownerOfCall(saga, effect)
    : { step: src, isCompensation: false };
  const declared = definition.services?.[src];
  const targets = targetsOfService(machineId, step, declared);
  const [own, target = own] = targets;
  const parts = [
    target !== own && own,
    isCompensation && "compensation",
    declared?.perKey && isLimitQueue(queue) && queue,
  ];
  return {
    target,
    part: parts.filter(Boolean).join(" "),
    targets,
    waitsOutOutage: saga
      ? policy.retry === DEFAULT_RETRY && (isCompensation || pausesOnFailure(lookup.runtime, step))
      : !policy.retry && !declaresRetries(declared) && !handlesError(lookup.runtime, effect),
  };
}

/** Whether an outage would pause the saga and dead-letter this step, because the step declares no other way to continue. */
function pausesOnFailure({ saga, definition }: MachineRuntime, name: string): boolean {
  const step = saga?.calls.get(name);
  if (step === undefined || step.tolerate !== undefined || step.continueOn === "any-error")
    return false;
  const pauseOn = definition.logic.steps?.[name]?.pauseOn;
  return step.isAfterPivot || pausesOnOutage(pauseOn) || pausesOnAnyError(pauseOn);
}
