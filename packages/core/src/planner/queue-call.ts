import type { EffectWrite, TimerWrite } from "../ports/step-commit.ts";
import { queueOf, type ServiceLimit, serviceLimitOf } from "../projects/service-limits.ts";
import type { MachineRuntime } from "./machines/machine-runtime.ts";

/** The limits that apply to a call. An event for a running callback is not limited, because it calls no service. */
export function limitOfCall(
  { definition }: MachineRuntime,
  { src, call }: Pick<EffectWrite, "src" | "call">,
): ServiceLimit | undefined {
  return call.actor?.kind === "message" ? undefined : serviceLimitOf(definition, src);
}

/** Assigns the call to a queue if its service has a limit. */
export function withQueue(
  runtime: MachineRuntime,
  subject: string,
  effect: EffectWrite,
): EffectWrite {
  const limit = limitOfCall(runtime, effect);
  if (limit === undefined) return effect;
  return { ...effect, isQueued: true, queue: queueOf(limit, subject, effect.call) };
}

/** Link the timeout of a saga's step to its call, so that the time that the call spends waiting does not count. */
export function callRefOf(
  { saga }: MachineRuntime,
  { state }: Pick<TimerWrite, "state">,
): Pick<TimerWrite, "callRef"> {
  for (const step of saga?.calls.values() ?? [])
    if (step.state === state) return { callRef: step.name };
  return {};
}

/** The ref of this call's timeout timer; undefined unless the call belongs to a saga step with a timeout. */
export function timerRefOf({ saga }: MachineRuntime, callRef: string): string | undefined {
  return saga?.calls.get(callRef)?.timer?.ref;
}
