import { isCancelOrUndo } from "../../envelope/event-names.ts";
import { DEFAULT_RECEIPT_TTL_MS, type Receipt } from "../../inbox/receipt.ts";
import { deferredEventsOf, withDeferred } from "../../instances/deferred-events.ts";
import type { StepResult } from "../../instances/step-result.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { KEPT_TIMER_EVENT, type PreStartEvent } from "../../ports/kept-events.ts";
import type { InstanceRecord, TimerRecord } from "../../ports/records.ts";
import { type Settlement, settleOnly } from "../../ports/step-commit.ts";
import { refusedPlan } from "../failures/failure-plans.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { Plan } from "../plan.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import { noInstanceRefusal } from "../refuse-event.ts";
import { decodeForPlan } from "../work/delivery-work.ts";
import { withReportReceipt } from "./report-receipt.ts";

/** The resolution of an event whose instance never appeared, if its machine has `afterEnd: "ignore"`. */
export const NEVER_STARTED = "never started";

/** The step of a kept event's timer, which removes the event from its instance and changes nothing else. */
export function expiryStep(
  { graph }: MachineRuntime,
  { snapshot, states }: InstanceRecord,
  timerRef: string,
): StepResult {
  const events = deferredEventsOf(snapshot);
  const expired = events.filter(({ kept }) => kept?.timerRef === timerRef);
  const active = graph.states.filter(({ path }) =>
    states.some((state) => path === "" || `${state}.`.startsWith(`${path}.`)),
  );
  const step: StepResult = {
    snapshot,
    status: "active",
    states,
    tags: active.flatMap(({ tags }) => tags),
    context: (snapshot as JsonObject).context as JsonObject,
    transitions: [],
    entered: [],
    exited: [],
    effects: [],
    stoppedEffects: [],
    timers: [],
    stoppedTimers: [],
    publications: [],
    unusedEvents: expired.map((event) => ({ event, hasExpired: true })),
  };
  return withDeferred(
    step,
    events.filter((event) => !expired.includes(event)),
  );
}

/**
 * A receipt that follows the expired event's own, and matches no event. The expired event is then no longer the latest of
 * its type, so an equal one with a new id does not count as its repeat.
 */
export function expiryReceiptOf(
  { revision }: InstanceRecord,
  step: StepResult,
): Receipt | undefined {
  const { type, kept } = step.unusedEvents?.find(({ hasExpired }) => hasExpired)?.event ?? {};
  if (kept?.scope === undefined) return undefined;
  return {
    scope: kept.scope,
    key: `${KEPT_TIMER_EVENT}/${kept.timerRef}`,
    fingerprint: "expired",
    result: { revision: revision + 1, states: step.states, event: type },
    ttlMs: DEFAULT_RECEIPT_TTL_MS,
    lastsWithInstance: true,
  };
}

/** Dead-letter the original envelope of an event whose instance has not started in time. */
export function planPreStartExpiry(
  env: PlanEnvironment,
  timer: TimerRecord,
  waiting: readonly PreStartEvent[],
  done: readonly Settlement[],
): Plan {
  const found = waiting.find(({ event }) => event.kept.timerRef === timer.ref);
  const decoded = found && decodeForPlan(found.envelope);
  if (found === undefined || decoded?.kind !== "decoded")
    return { outcome: "ignored", commit: settleOnly(timer, done) };
  const { machineId: sink, subject } = timer;
  const lookup = env.machines.current(sink);
  const { topic, envelope: text } = found;
  const event = found.event.type;
  const delivery = { sink, subject, topic, event, envelope: text, attempts: 0, errors: [] };
  const { envelope } = decoded;
  const plan = refusedPlan(
    {
      env,
      work: {
        decoded,
        delivery,
        instance: undefined,
        receipt: undefined,
        dedup: { kind: "never" },
      },
      settlements: { done, retry: () => [] },
      runtime: lookup.kind === "found" ? lookup.runtime : undefined,
      envelope,
    },
    noInstanceRefusal(sink, envelope.type),
  );
  const ignoresLate =
    lookup.kind === "found" &&
    lookup.runtime.definition.afterEnd === "ignore" &&
    !isCancelOrUndo(event);
  if (!plan.commit || lookup.kind === "missing") return plan;
  if (!ignoresLate) return withReportReceipt(env, lookup.runtime, plan, found.receipt);
  const deadLetters = plan.commit.deadLetters.map((one) => ({ ...one, resolution: NEVER_STARTED }));
  return { outcome: "ignored", commit: { ...plan.commit, deadLetters } };
}
