import { buildStepCommit } from "../dispatcher/planning/build-step-commit.ts";
import { isItem, itemEnded, itemGroupOf } from "../dispatcher/planning/item-groups.ts";
import { withoutCompensated } from "../dispatcher/planning/saga-events.ts";
import { serviceDone } from "../instances/machine-events.ts";
import { stepInstance } from "../instances/step.ts";
import type { JsonValue } from "../kernel/json.ts";
import type { InstanceWork, OpenCall } from "../ports/records.ts";
import { settleOnly } from "../ports/step-commit.ts";
import {
  type ActionContext,
  activeFinding,
  causeOf,
  commonFindings,
  donePlan,
  endedBy,
  failureOf,
  type InstancePlan,
  refusedPlan,
  reportOf,
  versionFinding,
} from "./action-context.ts";
import { cutCalls } from "./cut-calls.ts";
import { describeStep } from "./describe-step.ts";
import { type Finding, finding } from "./findings.ts";
import type { SkipAction } from "./instance-action.ts";
import type { InstanceReport } from "./instance-report.ts";

/**
 * Supply the result of the service call that an instance is waiting for, so that the chart continues as if the service
 * had responded. The call is cancelled; a late result is stored on its row and does not affect the instance.
 */
export function planSkip(situation: ActionContext<SkipAction>): InstancePlan {
  const { env, command, action, instance, lookup, work } = situation;
  const { call, why } = chooseCall(work, action.call);
  const report = reportOf(situation, [
    ...commonFindings(situation),
    activeFinding(situation),
    versionFinding(lookup),
    callFinding(situation, call, why),
  ]);
  if (report.refusals.length > 0 || lookup.kind === "missing" || call === undefined) {
    return refusedPlan(command, report);
  }
  const { runtime } = lookup;
  const output = action.output ?? null;
  if (isItem(call)) return planItemSkip(situation, report, call, output);
  try {
    const event = serviceDone(call.ref, output);
    const stepped = stepInstance(runtime.compiled, instance.snapshot, event);
    const step = withoutCompensated(runtime, stepped, call.ref);
    const { machineId, subject } = instance;
    const story = describeStep(env, machineId, instance, { outcome: "processed", step });
    const { causeEventId, causeDepth } = call;
    const cause = { ...causeOf(situation, `done.invoke.${call.ref}`), causeEventId, causeDepth };
    const cut = cutCalls([call], work.letters, "skipped");
    const commit = buildStepCommit(env, runtime, subject, instance, step, cause, cut.settlements);
    const others = endedBy(step, work);
    const done = {
      ...report,
      ...story,
      outcome: "processed" as const,
      warnings: step.transitions.length > 0 ? [] : ["the chart has no transition for this result"],
      ended: { ...others, calls: [{ src: call.src, ref: call.ref }, ...others.calls] },
      resolves: cut.letters,
    };
    const shown = env.capture.redact(output, machineId).value;
    return donePlan(command, done, commit, { call: call.ref, output: shown });
  } catch (error) {
    return refusedPlan(command, { ...report, error: failureOf(situation, error) }, "failed");
  }
}

/** Skip one item of a `forEach`. The instance takes no step until the last item has ended. */
function planItemSkip(
  { env, command, instance, work }: ActionContext,
  report: InstanceReport,
  call: OpenCall,
  output: JsonValue,
): InstancePlan {
  const cut = cutCalls([call], work.letters, "skipped");
  const commit = settleOnly(instance, [
    ...cut.settlements,
    { kind: "item-supplied", effectId: call.id, output },
    itemEnded(call, "succeeded"),
  ]);
  const done = {
    ...report,
    outcome: "processed" as const,
    ended: { calls: [{ src: call.src, ref: call.ref }], timers: [] },
    resolves: cut.letters,
  };
  const shown = env.capture.redact(output, instance.machineId).value;
  return donePlan(command, done, commit, { call: call.ref, output: shown });
}

/**
 * The call to skip, or the reason why none can be chosen. Side-effect actions are excluded, because no instance waits
 * for them.
 */
function chooseCall(
  { calls, timers }: InstanceWork,
  ref: string | undefined,
): { readonly call?: OpenCall; readonly why: string } {
  const waited = calls.filter(({ kind }) => kind === "invoke");
  const names = waited.map((call) => `'${call.ref}'`).join(", ");
  if (waited.length === 0) {
    const labels = timers.map(({ label }) => `'${label}'`).join(", ");
    const instead = timers.length === 0 ? "" : `; it waits for ${labels}`;
    return { why: `the instance waits for no service call${instead}` };
  }
  if (ref === undefined) {
    const [only, ...others] = waited;
    if (others.length === 0) return { call: only, why: "" };
    return { why: `the instance waits for ${names}: choose one` };
  }
  const call = waited.find((one) => one.ref === ref);
  return { call, why: `the instance does not wait for '${ref}', but for ${names}` };
}

function callFinding({ lookup }: ActionContext, call: OpenCall | undefined, why: string): Finding {
  if (call === undefined) return finding("Service call", "refusal", why);
  if (
    call.status === "pending" &&
    lookup.kind === "found" &&
    itemGroupOf(lookup.runtime, call.src)
  ) {
    const advice = `'${call.ref}' is a forEach that is still running: skip one of its items, or cancel the saga`;
    return finding("Service call", "refusal", advice);
  }
  const state = call.status === "dead" ? "is dead-lettered" : "is open";
  return finding("Service call", "fine", `'${call.src}' ${state}`);
}
