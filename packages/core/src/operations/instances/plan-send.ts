import { isReservedEventName } from "../../envelope/event-names.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import { progressOf } from "../../ledger/entries/saga-progress.ts";
import { buildStepCommit } from "../../planner/build-step-commit.ts";
import { decideEvent } from "../../planner/events/decide-event.ts";
import { chartFactsOf, responseOf } from "../../planner/events/event-facts.ts";
import { type MachineRuntime, takesEvent } from "../../planner/machines/machine-runtime.ts";
import { withoutCompensated } from "../../planner/saga/saga-events.ts";
import { answeredRequest } from "../../planner/saga/saga-requests.ts";
import { takeStep } from "../../planner/take-step.ts";
import { settleOnly } from "../../ports/step-commit.ts";
import { type Finding, finding } from "../findings.ts";
import { contradictionFindings, suppliedResultFindings } from "../ledger/contradiction-findings.ts";
import {
  type ActionContext,
  causeOf,
  donePlan,
  endedBy,
  failedPlan,
  type InstancePlan,
  refusedPlan,
  reportOf,
  runningFindings,
  statesText,
  withStep,
} from "./action-context.ts";
import type { SendAction } from "./instance-action.ts";

const FROM_OPERATOR = { hasId: false, isRepeat: false, isOptedOut: false, mayKeep: false };

/**
 * Send an event to an instance. Reserved engine events are refused, because they could complete a service call, and so
 * are events that no state of the chart handles. An event that the current state neither takes nor defers is ignored.
 */
export function planSend(situation: ActionContext<SendAction>): InstancePlan {
  const { action, instance, lookup, read } = situation;
  const { event: type, payload } = action;
  const answered = read?.saga.steps.find(
    (step) =>
      step.kind === "request" &&
      step.request.success === type &&
      progressOf(step, instance).isAtStep,
  );
  const findings = [
    ...eventFindings(type, lookup.kind === "found" ? lookup.runtime : undefined),
    ...contradictionFindings(read, "warning"),
    ...(answered ? suppliedResultFindings(read, answered.name) : []),
  ];
  return planEvent(situation, payload === undefined ? { type } : { type, payload }, findings);
}

/** Step an instance with an operator's event, unless one of the findings refuses it. */
export function planEvent(
  situation: ActionContext,
  event: MachineEvent,
  findings: readonly Finding[],
): InstancePlan {
  return planCheckedEvent(situation, event, [...runningFindings(situation), ...findings]);
}

/**
 * Like {@link planEvent}, for an event that does not need an active instance. The caller passes the results of all checks as
 * findings.
 */
export function planCheckedEvent(
  situation: ActionContext,
  event: MachineEvent,
  findings: readonly Finding[],
): InstancePlan {
  const { env, command, instance, lookup } = situation;
  const report = reportOf(situation, findings);
  if (report.refusals.length > 0 || lookup.kind === "missing") return refusedPlan(command, report);
  const { runtime } = lookup;
  const { type, payload } = event;
  try {
    const stepped = takeStep(runtime.compiled, instance, event);
    // An operator who sends the reply to a compensating command skips that compensation.
    const skipped = runtime.saga?.compensations.find(
      ({ request }) => request && answeredRequest([request], stepped),
    );
    const step = skipped ? withoutCompensated(runtime, stepped, skipped.ref) : stepped;
    const { machineId, subject } = instance;
    const told = withStep(situation, report, step);
    const detail = {
      event: type,
      ...(payload === undefined
        ? {}
        : { payload: env.capture.shown.redact(payload, machineId).value }),
    };
    // An operator's event has no id, so it is never kept. It needs no dead letter either, because the operator sees the
    // outcome.
    const response = responseOf(runtime.compiled, instance, event, step);
    const facts = chartFactsOf(runtime.compiled, instance, event, response);
    const decision = decideEvent({ ...facts, ...FROM_OPERATOR });
    const isUsed = decision === "defer" || (decision === "take" && step.transitions.length > 0);
    if (!isUsed) {
      const warning = `no transition handles '${type}' in ${statesText(situation, instance.states)}: nothing changes`;
      const ignored = { ...told, outcome: "ignored" as const, warnings: [warning] };
      return donePlan(command, ignored, settleOnly(instance, []), detail);
    }
    const cause = causeOf(situation, type);
    const commit = buildStepCommit(env, runtime, subject, instance, step, cause, []);
    return donePlan(command, { ...told, ended: endedBy(step, situation.work) }, commit, detail);
  } catch (error) {
    return failedPlan(situation, report, error);
  }
}

function eventFindings(event: string, runtime: MachineRuntime | undefined): readonly Finding[] {
  if (isReservedEventName(event)) {
    const why = `'${event}' is a reserved event and cannot be sent`;
    return [finding("Event", "refusal", why)];
  }
  if (runtime === undefined) return [];
  if (takesEvent(runtime, event)) {
    return [finding("Event", "fine", `the chart accepts '${event}'`)];
  }
  const known = runtime.eventKeys.length === 0 ? "none" : runtime.eventKeys.join(", ");
  const why = `the chart has no transition on '${event}'; its events are ${known}`;
  return [finding("Event", "refusal", why)];
}
