import type { Envelope } from "../envelope/envelope.ts";
import { fingerprintOf } from "../inbox/fingerprint.ts";
import type { MachineEvent } from "../instances/machine-events.ts";
import type { JsonValue } from "../kernel/json.ts";
import { isOtherInput, isSameInput } from "../ports/first-start.ts";
import { type Handling, refusedPlan } from "./failures/failure-plans.ts";
import type { MachineRuntime } from "./machines/machine-runtime.ts";
import type { Plan } from "./plan.ts";
import { parseInput } from "./take-step.ts";

type StartHandling = Handling & { readonly runtime: MachineRuntime; readonly envelope: Envelope };

/**
 * Dead-letter a start that an existing instance does not take, if its input would be lost.
 *
 * @returns undefined if it repeats the first start, or if its machine ignores second starts
 */
export function planSecondStart(handling: StartHandling, event: MachineEvent): Plan | undefined {
  const { work, runtime, envelope } = handling;
  const { firstStart } = work;
  if (firstStart === undefined || runtime.definition.secondStart === "ignore") return undefined;
  if (firstStart === "unread")
    return { outcome: "held", why: "its first start has not been read", needsFirstStart: true };
  const isOther = isOtherInput(firstStart, envelope.data);
  if (isOther === false || (isOther === undefined && isKnownRepeat(handling, event)))
    return undefined;
  const how = isOther
    ? "with another input"
    : "with an input that is no longer stored, and may differ";
  const error = new Error(
    `machine '${runtime.machineId}' was already started for this subject ${how}, so this start was not run`,
  );
  return refusedPlan(handling, { reason: "start_conflict", error });
}

/** Whether a receipt or the instance's context shows a repeat, although retention has deleted the first start. */
function isKnownRepeat({ work, runtime, envelope }: StartHandling, event: MachineEvent): boolean {
  if (work.receipt?.fingerprint === fingerprintOf(event)) return true;
  const snapshot = work.instance?.snapshot as { readonly context?: { readonly input?: JsonValue } };
  try {
    return isSameInput(snapshot.context?.input, parseInput(runtime.compiled, envelope.data));
  } catch {
    return false; // the schema refuses it, and has accepted the first
  }
}
