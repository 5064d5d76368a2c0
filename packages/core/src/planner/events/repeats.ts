import { eventOutlookOf } from "../../charts/event-outlook.ts";
import { START_EVENT } from "../../envelope/event-names.ts";
import { hasSenderId } from "../../envelope/generated-id.ts";
import { isReceiptOf } from "../../inbox/fingerprint.ts";
import type { RecentReceipt } from "../../inbox/receipt.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import { versionOf } from "../machines/machine-runtime.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import { toMachineEvent } from "../to-machine-event.ts";
import { dedupFor } from "../work/dedup.ts";
import type { DeliveryWork } from "../work/delivery-work.ts";

/** How long after an event an equal one without an id counts as its repeat, such as a double click. */
const REPEAT_WINDOW_MS = 15 * 60_000;

/**
 * The query for the receipts of events that this one may repeat under a new id; undefined if it cannot be a repeat. An
 * event whose sender chose its id can be a repeat only if every path to the running instance's current state takes an
 * event of that type.
 */
export function findRepeatQuery(
  { machines }: PlanEnvironment,
  work: Pick<DeliveryWork, "decoded" | "delivery" | "instance" | "dedup">,
): { readonly scope: string; readonly event: string } | undefined {
  const { decoded, delivery, instance } = work;
  if (instance === undefined || decoded.kind !== "decoded") return undefined;
  const lookup = versionOf(machines, instance);
  const dedup = dedupFor(machines, work.dedup, instance);
  if (lookup.kind === "missing" || dedup.kind !== "key") return undefined;
  const mapped = toMachineEvent(decoded.envelope, delivery.event, lookup.runtime, delivery.topic);
  if (mapped.kind !== "event" || mapped.event.type === START_EVENT) return undefined;
  const { type } = mapped.event;
  const outlook =
    instance.status === "active"
      ? eventOutlookOf(lookup.runtime.compiled.chart, instance.states, type)
      : undefined;
  if (outlook?.hasTransition) return undefined;
  const mayRepeat = !hasSenderId(decoded.envelope) || outlook?.isPrerequisite;
  return mayRepeat ? { scope: dedup.key.scope, event: type } : undefined;
}

/**
 * The receipt of the event that this one repeats. An event with an id can repeat only the latest of its type, because an
 * older one belongs to an earlier pass through a cycle. An event that was reported as unused never counts as the original.
 *
 * @param recent - the result of {@link findRepeatQuery}, newest first
 */
export function findOriginal(
  recent: readonly RecentReceipt[],
  event: MachineEvent,
  hasId: boolean,
): RecentReceipt | undefined {
  const candidates = hasId
    ? recent.slice(0, 1)
    : recent.filter(({ ageMs }) => ageMs <= REPEAT_WINDOW_MS);
  return candidates.find((one) => !one.result.reportedAs && isReceiptOf(one, event));
}
