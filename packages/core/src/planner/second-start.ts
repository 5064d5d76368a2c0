import { isDeepStrictEqual } from "node:util";
import { storable } from "../dead-letters/capture.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { hasSenderId } from "../envelope/generated-id.ts";
import { readEnvelope } from "../envelope/read-envelope.ts";
import { fingerprintOf } from "../inbox/fingerprint.ts";
import type { Receipt } from "../inbox/receipt.ts";
import type { MachineEvent } from "../instances/machine-events.ts";
import { isJsonObject, type JsonValue } from "../kernel/json.ts";
import { isOtherInput, isSameInput } from "../ports/first-start.ts";
import { settleOnly } from "../ports/step-commit.ts";
import { receiptOf } from "./events/event-receipt.ts";
import { type Handling, refusedPlan } from "./failures/failure-plans.ts";
import type { MachineRuntime } from "./machines/machine-runtime.ts";
import type { Plan } from "./plan.ts";
import { parseInput } from "./take-step.ts";
import { laneOfDelivery } from "./work/delivery-work.ts";

const FIELDS_MAX = 10;

type StartHandling = Handling & { readonly runtime: MachineRuntime; readonly envelope: Envelope };

/** Plan a start that an existing instance does not take. It is dropped as a duplicate, unless its input would be lost. */
export function planSecondStart(handling: StartHandling, event: MachineEvent): Plan {
  const { work, settlements } = handling;
  const conflict = planConflict(handling, event);
  if (conflict !== undefined) return conflict;
  const receipt = receiptOfDuplicate(handling, event);
  const commit = settleOnly(laneOfDelivery(work), settlements.done, receipt && { receipt });
  return { outcome: "duplicate", commit, answer: { status: "taken" } };
}

/** The receipt of a dropped start. Without it, a redelivery with changed data, such as a delivery counter, would be a conflict. */
function receiptOfDuplicate(handling: StartHandling, event: MachineEvent): Receipt | undefined {
  const { work, runtime, envelope } = handling;
  const { dedupKey = "id", secondStart } = runtime.definition;
  const mayConflict = dedupKey === "id" && secondStart !== "ignore" && hasSenderId(envelope);
  if (!mayConflict || work.receipt || !work.instance) return undefined;
  const { revision, states } = work.instance;
  return receiptOf(handling, fingerprintOf(event), { revision, states });
}

/** @returns undefined if the start repeats the first one, or if its machine ignores second starts */
function planConflict(handling: StartHandling, event: MachineEvent): Plan | undefined {
  const { work, runtime, envelope } = handling;
  const { firstStart } = work;
  if (firstStart === undefined || runtime.definition.secondStart === "ignore") return undefined;
  if (firstStart === "unread")
    return { outcome: "held", why: "its first start has not been read", needsFullRead: true };
  const isOther = isOtherInput(firstStart, envelope.data);
  if (isOther === false || (isOther === undefined && isKnownRepeat(handling, event)))
    return undefined;
  const how = isOther
    ? "with another input"
    : "with an input that is no longer stored, and may differ";
  const error = new Error(
    `machine '${runtime.machineId}' was already started for this subject ${how}, so this start was not run`,
  );
  const first = isOther && firstStart.envelope ? readEnvelope(firstStart.envelope) : undefined;
  const facts = first && { differingFields: differingFieldsOf(handling, first.data) };
  return refusedPlan(handling, { reason: "start_conflict", error, ...(facts && { facts }) });
}

/** Paths such as `address.city`. A masked value is named as a whole, because its keys may be secret too. */
function differingFieldsOf(
  { env, runtime, envelope }: StartHandling,
  first: JsonValue | undefined,
): string[] {
  const { shown } = env.capture;
  const inputs = [first, envelope.data].map((data) => ({ data: data ?? {} }));
  const walk = (
    values: (JsonValue | undefined)[],
    masked: (JsonValue | undefined)[],
    path: string[],
  ): string[] => {
    if (isDeepStrictEqual(values[0], values[1])) return [];
    if (!values.every(isJsonObject) || !masked.every(isJsonObject))
      return [path.slice(1).join(".")];
    return [...new Set(masked.flatMap(Object.keys))].flatMap((key) =>
      walk(
        values.map((one) => one[key]),
        masked.map((one) => one[key]),
        [...path, key],
      ),
    );
  };
  const paths = walk(
    inputs,
    inputs.map((one) => shown.redact(one, runtime.machineId).value),
    [],
  ).filter(Boolean);
  const named = paths
    .slice(0, FIELDS_MAX)
    .map((path) => storable(shown.scrub(path, runtime.machineId), 100));
  return paths.length > FIELDS_MAX ? [...named, `${paths.length - FIELDS_MAX} more`] : named;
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
