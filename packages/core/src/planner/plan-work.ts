import type { Envelope } from "../envelope/envelope.ts";
import { atEngineTime } from "../kernel/engine-time.ts";
import { loggingLosses } from "../kernel/lost-values.ts";
import { errorMessage } from "../kernel/thrown.ts";
import { ifUnchanged } from "../ports/family-members.ts";
import type { DeliveryRecord, TimerRecord } from "../ports/records.ts";
import { isReferring, RESULT_IS_MISSING } from "../ports/referring-form.ts";
import { withStoredAnswer } from "./answer-sender.ts";
import { withReopening } from "./conclude-call.ts";
import { failedPlan } from "./failures/failure-plans.ts";
import { versionOf } from "./machines/machine-runtime.ts";
import type { Plan } from "./plan.ts";
import { planDelivery } from "./plan-delivery.ts";
import { planEffectResult } from "./plan-effect-result.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import { planRelayResult } from "./plan-relay-result.ts";
import { planTimer, planTimerFailure } from "./plan-timer.ts";
import type { PlanningData } from "./planning-data.ts";
import { withContradiction } from "./saga/contradicted-step.ts";
import { followExpired } from "./saga/follow-up-call.ts";
import { isItem } from "./saga/item-groups.ts";
import { planItemResult } from "./saga/plan-item-result.ts";
import { planLookupResult } from "./saga/plan-lookup-result.ts";
import { dedupFor } from "./work/dedup.ts";
import type { DeliverySettlements, DeliveryWork } from "./work/delivery-work.ts";
import { laneOf, type PreparedWork } from "./work/work.ts";

export type { PreparedWork };

const NEWER_ROUTE = "its route belongs to a newer version of the project than this worker runs";

/** The plan of an unstored start that its client must publish after all. */
const UNHANDLED: Plan = { outcome: "ignored" };

/** Plan one work item. Pure: its inputs were loaded beforehand, and nothing is written. */
export function planWork(env: PlanEnvironment, prepared: PreparedWork, loaded: PlanningData): Plan {
  return loggingLosses(env.lossLog, laneOf(prepared.work), () =>
    atEngineTime(env.clock, () => planKindOfWork(env, prepared, loaded)),
  );
}

function planKindOfWork(
  shared: PlanEnvironment,
  prepared: PreparedWork,
  loaded: PlanningData,
): Plan {
  const { work } = prepared;
  const lane = laneOf(work);
  if (work.kind !== "relay-result" && isReferring(loaded.instance(lane)?.snapshot))
    return { outcome: "held", why: RESULT_IS_MISSING };
  const ledger = loaded.ledger(lane);
  const env = ledger
    ? withContradiction(shared, loaded.instance(lane), ledger, loaded.pastLetters(lane))
    : shared;
  switch (work.kind) {
    case "delivery": {
      if (prepared.hasNewerRoute) return { outcome: "held", why: NEWER_ROUTE, isElsewhere: true };
      const handled = deliveryWork(env, prepared, work.delivery, loaded);
      const decided = planDelivery(env, handled, settlementsOf(work.delivery));
      const plan = withStoredAnswer(env, handled, decided);
      const line = plan.commit && loaded.line(plan.commit);
      if (plan.commit && line) return { ...plan, commit: ifUnchanged(plan.commit, line) };
      const { unstored } = work.delivery;
      return unstored === undefined ? plan : planUnstoredStart(plan, work.delivery, unstored);
    }
    case "effect-result": {
      const { effect, outcome } = work;
      if (effect.call.asks !== undefined) return planLookupResult(env, work);
      const { causeEnvelope, undoneStep } = prepared;
      const plan = isItem(effect)
        ? planItemResult(env, { ...work, instance: undefined })
        : planEffectResult(env, {
            effect,
            outcome,
            instance: loaded.instance(effect),
            causeEnvelope,
            undoneStep,
          });
      return withReopening(effect, followExpired(env, work, plan));
    }
    case "relay-result":
      return planRelayResult(env, work.delivery, work.outcome);
    case "timer":
      return planTimer(
        env,
        tracedTimer(prepared, work.timer),
        loaded.instance(lane),
        loaded.preStartEvents(lane),
      );
  }
}

/**
 * Plan the outcome of work whose plan could not be written. This counts against the message unless the store is down.
 */
export function planWriteFailure(
  env: PlanEnvironment,
  prepared: PreparedWork,
  loaded: PlanningData,
  error: unknown,
): Plan {
  const { work } = prepared;
  if (work.kind === "delivery") {
    if (work.delivery.unstored !== undefined) return UNHANDLED;
    const handled = deliveryWork(env, prepared, work.delivery, loaded);
    const lookup = versionOf(env.machines, {
      machineId: work.delivery.sink,
      chartId: handled.instance?.chartId,
    });
    const handling = {
      env,
      work: handled,
      settlements: settlementsOf(work.delivery),
      runtime: lookup.kind === "found" ? lookup.runtime : undefined,
      envelope: handled.decoded.kind === "decoded" ? handled.decoded.envelope : undefined,
    };
    return failedPlan(handling, error);
  }
  if (work.kind === "effect-result") {
    const failed = { ...work, outcome: { kind: "failed" as const, error } };
    if (work.effect.call.asks !== undefined) return planLookupResult(env, failed);
    const instance = loaded.instance(work.effect);
    const plan = isItem(work.effect) ? planItemResult : planEffectResult;
    return withReopening(work.effect, plan(env, { ...failed, instance, mustGiveUp: true }));
  }
  if (work.kind === "timer") {
    if (loaded.instance(work.timer) === undefined)
      return { outcome: "held", why: errorMessage(error) };
    return planTimerFailure(env, work.timer, loaded.instance(work.timer), error);
  }
  return { outcome: "held", why: errorMessage(error) };
}

/** Keep the plan only if it creates the instance. Retries, duplicates and dead letters all need a stored delivery. */
function planUnstoredStart(plan: Plan, delivery: DeliveryRecord, envelope: Envelope): Plan {
  const { outcome, commit } = plan;
  if (outcome !== "processed" || commit?.instance?.expectedRevision !== 0) return UNHANDLED;
  const { topic, envelope: text, fence } = delivery;
  const settlements = commit.settlements.filter(({ kind }) => kind !== "delivery-done");
  return { ...plan, commit: { start: { topic, envelope, text, fence }, ...commit, settlements } };
}

function deliveryWork(
  { machines }: PlanEnvironment,
  prepared: PreparedWork,
  delivery: DeliveryRecord,
  loaded: PlanningData,
): DeliveryWork {
  const decoded = prepared.decoded ?? { kind: "corrupt", error: new Error("not decoded") };
  const lane = { machineId: delivery.sink, subject: delivery.subject };
  const instance = loaded.instance(lane);
  const dedup = dedupFor(machines, prepared.dedup ?? { kind: "never" }, instance);
  return {
    decoded,
    dedup,
    delivery,
    instance,
    receipt: dedup.kind === "key" ? loaded.receipt(dedup.key) : undefined,
    firstStart: instance && loaded.firstStart(instance),
    keyTag: instance ? undefined : loaded.keyTag(lane),
    preStartEvents: instance ? undefined : loaded.preStartEvents(lane),
    recentReceipts: loaded.recentReceipts(lane),
    ledger: instance && loaded.ledger(instance),
    undo: instance && loaded.undo(instance),
    isUndoneAbove: instance && loaded.isUndoneAbove(instance),
    pastLetters: instance && loaded.pastLetters(instance),
    undoneStep: prepared.undoneStep,
    traceparent: prepared.span?.traceparent,
  };
}

/** Makes the work that a timer causes a child of the span that fires it. */
function tracedTimer({ span }: PreparedWork, timer: TimerRecord): TimerRecord {
  return span?.traceparent === undefined ? timer : { ...timer, traceparent: span.traceparent };
}

function settlementsOf(delivery: DeliveryRecord): DeliverySettlements {
  const { id: deliveryId, fence } = delivery;
  return {
    done: [{ kind: "delivery-done", deliveryId, fence }],
    retry: (attempts, delayMs, errors) => [
      { kind: "delivery-retry", deliveryId, fence, attempts, delayMs, errors },
    ],
  };
}
