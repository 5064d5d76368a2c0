import { UNDO_EVENT } from "../../envelope/event-names.ts";
import { MINUTE_MS } from "../../kernel/time-units.ts";
import { settleOnly } from "../../ports/step-commit.ts";
import { machineOfTopic } from "../../projects/names.ts";
import { type Handling, refusedPlan } from "../failures/failure-plans.ts";
import type { Plan } from "../plan.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import { type DeliveryWork, laneOfDelivery } from "../work/delivery-work.ts";
import { decideUndo, NOT_A_SAGA, UNDO_NEEDS_UPGRADE } from "./decide-undo.ts";

/** How long an undo waits for a worker of a newer deploy, which may have the code that this one lacks. */
const DEPLOY_WAIT_MS = 5 * MINUTE_MS;

/** Whether a delivery is the event of `client.undo`. */
export function isUndoRequest(type: string | undefined, topic: string): boolean {
  return type === UNDO_EVENT && machineOfTopic(topic) !== undefined;
}

/** For an instance whose code this worker lacks: whether the instance has ended, and no other worker is likely to have the code. */
export function lacksCodeForGood(
  { machines }: PlanEnvironment,
  { instance, delivery }: DeliveryWork,
): boolean {
  if (instance === undefined || instance.status === "active") return false;
  const current = machines.current(delivery.sink);
  const isOlder = current.kind === "found" && instance.chartId < current.runtime.chartId;
  return isOlder || (delivery.waitedMs ?? DEPLOY_WAIT_MS) >= DEPLOY_WAIT_MS;
}

/**
 * Plan an undo event that is refused, not needed, or held until the ledger is read. Undefined if the undo proceeds, and for any
 * other event.
 */
export function planUntakenUndo(handling: Handling): Plan | undefined {
  const { env, work, settlements, envelope, runtime } = handling;
  if (!isUndoRequest(envelope?.type, work.delivery.topic)) return undefined;
  const refuse = (reason: "too_late" | "unknown_event", why: string): Plan =>
    refusedPlan(handling, { reason, error: new Error(why) });
  if (runtime && runtime.saga === undefined) return refuse("unknown_event", NOT_A_SAGA);
  if (work.undo === "accepted") return undefined;
  if (env.canKeepEvents?.() !== true) return refuse("unknown_event", UNDO_NEEDS_UPGRADE);
  if (work.instance === undefined) return undefined;
  if (work.undo === undefined)
    return { outcome: "held", why: "its ledger has not been read", needsFullRead: true };
  // Check the undo window as of when the undo was sent, not when this worker received it.
  const finishedMsAgo = work.undo.finishedMsAgo - (work.delivery.waitedMs ?? 0);
  const decision = decideUndo({ ...work.undo, finishedMsAgo });
  switch (decision.kind) {
    case "undo":
      return undefined;
    case "unneeded": {
      const commit = settleOnly(laneOfDelivery(work), settlements.done);
      return { outcome: "ignored", commit, answer: { status: "taken" } };
    }
    case "refused":
      return refuse(decision.cause === "child" ? "unknown_event" : "too_late", decision.why);
  }
}
