import { defaultEventName, START_EVENT } from "../../envelope/event-names.ts";
import { versionOf } from "../../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../../planner/plan-environment.ts";
import type { DecodedEnvelope } from "../../planner/work/delivery-work.ts";
import type { LaneStore } from "../../ports/engine-store.ts";
import type { FirstStart } from "../../ports/first-start.ts";
import type { InstanceRecord } from "../../ports/records.ts";

/** An envelope for an instance, with the chart event that its route names. */
interface Received {
  readonly instance: InstanceRecord | undefined;
  readonly decoded: DecodedEnvelope | undefined;
  readonly event: string | undefined;
}

/**
 * An instance's first start, if the envelope may be a second one.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function readFirstStart(
  { machines }: PlanEnvironment,
  store: Pick<LaneStore, "findFirstStart">,
  { instance, decoded, event }: Received,
): Promise<FirstStart | undefined> {
  if (instance === undefined || decoded?.kind !== "decoded") return undefined;
  const lookup = versionOf(machines, instance);
  if (lookup.kind === "missing") return undefined;
  const { logic, secondStart } = lookup.runtime.definition;
  const { type } = decoded.envelope;
  const names = event === undefined ? [type, defaultEventName(type)] : [event];
  const isStart = names.some((name) => name === START_EVENT || name === logic.startEvent);
  return isStart && secondStart !== "ignore"
    ? store.findFirstStart(instance, logic.startEvent)
    : undefined;
}
