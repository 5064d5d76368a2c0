import { serviceDone } from "../../instances/machine-events.ts";
import { stepInstance } from "../../instances/step.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { answersFor } from "../../ledger/skip-answers.ts";
import { buildStepCommit } from "../../planner/build-step-commit.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { failedCompensationOf } from "../../planner/saga/failed-compensation.ts";
import { isItem, itemEnded, itemGroupOf } from "../../planner/saga/item-groups.ts";
import { keyPolicyOf } from "../../planner/saga/key-policy.ts";
import { findPausedRequest } from "../../planner/saga/paused-request.ts";
import { withoutCompensated, withoutStepEvent } from "../../planner/saga/saga-events.ts";
import { correlationIdOf } from "../../planner/work-correlation.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import type { EffectRecord, InstanceWork, OpenCall } from "../../ports/records.ts";
import type { SkipAnswers } from "../../ports/saga-snapshot.ts";
import { pausedRequestIdOf } from "../../ports/saga-work-keys.ts";
import { settleOnly } from "../../ports/step-commit.ts";
import { callLabel } from "../../sagas/call-labels.ts";
import { type Finding, finding } from "../findings.ts";
import { contradictionFindings, suppliedResultFindings } from "../ledger/contradiction-findings.ts";
import { acceptedFindings } from "./accepted-calls.ts";
import {
  type ActionContext,
  causeOf,
  commonFindings,
  donePlan,
  endedBy,
  failedPlan,
  type InstancePlan,
  refusedPlan,
  reportOf,
  runningFindings,
  versionFinding,
  withStep,
} from "./action-context.ts";
import { cutCalls, resolveLetters } from "./cut-calls.ts";
import { failedChildFindings, orphanFindings } from "./family.ts";
import type { SkipAction } from "./instance-action.ts";
import type { InstanceReport } from "./instance-report.ts";
import { type EarlierStep, isUndone } from "./plan-rewind.ts";
import { checkSkipAnswer, type SkipAnswer } from "./skip-answer.ts";

const STAYS_FOLLOWED =
  "so its lookup goes on, and an outcome that contradicts this skip opens a dead letter";

/**
 * Supply the result of the service call that an instance is waiting for, so that the chart continues as if the service
 * had responded. The call is cancelled; a late result is stored on its row and does not affect the instance.
 *
 * @param beforeFailure - for a saga whose compensation has failed, the revision that waited for that compensation
 */
export function planSkip(
  situation: ActionContext<SkipAction>,
  beforeFailure?: EarlierStep,
): InstancePlan {
  if (beforeFailure !== undefined) return planFailedSkip(situation, beforeFailure);
  const { command, action, instance, lookup, work } = situation;
  const paused = pausedRequestOf(situation);
  const { call, why } = chooseCall(work, action.call);
  const answer = planAnswer(situation, paused?.ref ?? call?.ref);
  const report = reportOf(situation, [
    ...runningFindings(situation),
    ...(paused ? [] : [callFinding(situation, call, why, answer)]),
    ...(call ? consequenceFindings(situation, call, answer) : []),
    ...answer.findings,
  ]);
  const skipped = paused ?? call;
  if (report.refusals.length > 0 || lookup.kind === "missing" || skipped === undefined) {
    return refusedPlan(command, report);
  }
  if (call && isItem(call)) return planItemSkip(situation, report, call);
  const cut = call
    ? cutCalls([call], work.letters, "skipped")
    : resolveLetters(work.letters.filter(pausedRequestIdOf), "skipped");
  const { runtime } = lookup;
  return planResult(situation, report, {
    runtime,
    snapshot: instance.snapshot,
    call: skipped,
    cut,
    answer,
  });
}

/** A skip's answer, with what the snapshot records of it. */
interface PlannedAnswer extends Omit<SkipAnswer, "entries"> {
  readonly answers?: SkipAnswers;
}

function planAnswer(
  { action: { answer }, instance, read }: ActionContext<SkipAction>,
  ref: string | undefined,
): PlannedAnswer {
  if (answer === undefined || ref === undefined) return { findings: [] };
  const { entries, ...checked } = checkSkipAnswer(read, ref, answer);
  const revision = instance.revision + 1;
  const answers =
    read && answersFor(entries, read.records, answer, revision, checked.isStepSkipped);
  return { ...checked, answers };
}

/** With an answer, a paused request is skipped like a call, as if its service had replied. */
function pausedRequestOf({
  action,
  instance,
  lookup,
}: ActionContext<SkipAction>): Skipped["call"] | undefined {
  if (action.answer === undefined || lookup.kind === "missing") return undefined;
  const request = findPausedRequest(lookup.runtime, instance)?.request;
  return request && (action.call ?? request.step) === request.step
    ? { ref: request.step, src: request.command, reply: request.success }
    : undefined;
}

/** Pass over a compensation that has failed, so that the saga runs the remaining ones. */
function planFailedSkip(
  situation: ActionContext<SkipAction>,
  { revision, lookup, calls: [failed] }: EarlierStep,
): InstancePlan {
  const { command, action, work } = situation;
  const call = failed ?? failedRequestOf(situation);
  const answer = planAnswer(situation, call?.ref);
  const followUps = work.calls.filter((one) => groupRefOf(one.call.asks?.ref ?? "") === call?.ref);
  const report = reportOf(situation, [
    ...commonFindings(situation),
    versionFinding(lookup),
    failedCallFinding(call, action),
    ...acceptedFindings(situation, followUps, STAYS_FOLLOWED),
    ...answer.findings,
  ]);
  if (report.refusals.length > 0 || lookup.kind === "missing" || !revision || !call)
    return refusedPlan(command, report);
  const undone = work.letters.filter((one) => isUndone(one, revision.revision));
  const cut = resolveLetters(undone, "skipped");
  return planResult(situation, report, {
    runtime: lookup.runtime,
    snapshot: revision.snapshot,
    call,
    cut,
    answer,
  });
}

/** With an answer, a failed compensating command is skipped like a call, as if its service had confirmed it. */
function failedRequestOf({
  action,
  instance,
  lookup,
}: ActionContext<SkipAction>): Skipped["call"] | undefined {
  if (action.answer === undefined || lookup.kind === "missing") return undefined;
  const request = failedCompensationOf(lookup.runtime, instance);
  const compensation = lookup.runtime.saga?.compensations.find(
    ({ step }) => step === request?.step,
  );
  return compensation && { ref: compensation.ref, src: compensation.src, reply: request?.success };
}

function failedCallFinding(
  call: Skipped["call"] | undefined,
  { answer, call: ref = call?.ref }: SkipAction,
): Finding {
  const refusal = (why: string): Finding => finding("Service call", "refusal", why);
  if (call === undefined)
    return refusal(
      "no service call has failed: to skip a compensating command, give an answer, or resume the saga and send it the success reply",
    );
  if (ref !== call.ref)
    return refusal(`the compensation that failed is '${call.ref}', not '${ref}': skip that one`);
  if (answer !== undefined && answer !== "kept")
    return finding("Service call", "fine", `'${callLabel(ref)}' has failed`);
  return finding(
    "Service call",
    "warning",
    `whatever '${callLabel(ref)}' has failed to undo stays in effect`,
  );
}

/** A call to skip, the snapshot that waits for it, and the writes that end it. */
interface Skipped {
  readonly runtime: MachineRuntime;
  readonly snapshot: JsonValue;
  readonly call: Pick<EffectRecord, "ref" | "src"> &
    Partial<Pick<EffectRecord, "causeEventId" | "causeDepth" | "call">> & {
      /** For a request: its success reply. */
      readonly reply?: string | undefined;
    };
  readonly cut: ReturnType<typeof cutCalls>;
  readonly answer: PlannedAnswer;
}

function planResult(
  situation: ActionContext<SkipAction>,
  report: InstanceReport,
  { runtime, snapshot, call, cut, answer: { answers, isStepSkipped } }: Skipped,
): InstancePlan {
  const { env, command, action, instance, work } = situation;
  const output = action.output ?? null;
  try {
    const payload = (isStepSkipped && action.output) || {};
    const event = call.reply ? { type: call.reply, payload } : serviceDone(call.ref, output);
    const stepped = stepInstance(runtime.compiled, snapshot, event);
    const step = isStepSkipped
      ? withoutStepEvent(runtime, stepped, call.ref, "completed")
      : withoutCompensated(runtime, stepped, call.ref);
    const { subject } = instance;
    const own = causeOf(situation, call.reply ?? `done.invoke.${call.ref}`);
    const { causeEventId = own.causeEventId, causeDepth = own.causeDepth } = call;
    const correlationId = correlationIdOf(call.call, instance);
    const cause = { ...own, causeEventId, causeDepth, correlationId };
    const commit = buildStepCommit(env, runtime, subject, instance, step, cause, cut.settlements, {
      answers,
      reliesOnOperator: keyPolicyOf(runtime, call.ref)?.pending !== undefined,
    });
    const others = endedBy(step, work);
    const done = {
      ...withStep(situation, report, step),
      warnings:
        step.transitions.length > 0
          ? report.warnings
          : ["the chart has no transition for this result"],
      ended: { ...others, calls: [{ src: call.src, ref: call.ref }, ...others.calls] },
      resolves: cut.letters,
    };
    return donePlan(command, done, commit, detailOf(situation, call.ref));
  } catch (error) {
    return failedPlan(situation, report, error);
  }
}

/** Skip one item of a `forEach`. The instance takes no step until the last item has ended. */
function planItemSkip(
  situation: ActionContext<SkipAction>,
  report: InstanceReport,
  call: OpenCall,
): InstancePlan {
  const { command, action, instance, work } = situation;
  const { output = null, answer } = action;
  const cut = cutCalls([call], work.letters, "skipped");
  const commit = settleOnly(instance, [
    ...cut.settlements,
    { kind: "item-supplied", effectId: call.id, output, answer },
    itemEnded(call, "succeeded"),
  ]);
  const done = {
    ...report,
    outcome: "processed" as const,
    ended: { calls: [{ src: call.src, ref: call.ref }], timers: [] },
    resolves: cut.letters,
  };
  return donePlan(command, done, commit, detailOf(situation, call.ref));
}

function detailOf({ env, instance, action }: ActionContext<SkipAction>, call: string): JsonObject {
  const { output = null, answer } = action;
  const shown = env.capture.shown.redact(output, instance.machineId).value;
  return { call, output: shown, ...(answer && { answer }) };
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

function callFinding(
  { lookup, instance }: ActionContext<SkipAction>,
  call: OpenCall | undefined,
  why: string,
  { isStepSkipped }: PlannedAnswer,
): Finding {
  const paused = lookup.kind === "found" && findPausedRequest(lookup.runtime, instance)?.request;
  if (paused)
    return finding(
      "Request",
      "refusal",
      `step '${paused.step}' is a request: to skip it, send the saga its reply '${paused.success}'`,
    );
  if (call === undefined) return finding("Service call", "refusal", why);
  if (
    call.status === "pending" &&
    lookup.kind === "found" &&
    itemGroupOf(lookup.runtime, call.src)
  ) {
    const advice = `'${callLabel(call.ref)}' is a forEach that is still running: skip one of its items, or cancel the saga`;
    return finding("Service call", "refusal", advice);
  }
  if (isStepSkipped && call.status !== "dead")
    return finding(
      "Service call",
      "refusal",
      `'${callLabel(call.ref)}' has not ended: wait for it`,
    );
  const state = call.status === "dead" ? "is dead-lettered" : "is open";
  return finding("Service call", "fine", `'${callLabel(call.src)}' ${state}`);
}

function consequenceFindings(
  situation: ActionContext,
  call: OpenCall,
  { isStepSkipped }: PlannedAnswer,
): readonly Finding[] {
  const { lookup, family, read } = situation;
  const isPivot = lookup.kind === "found" && lookup.runtime.saga?.pivot?.name === call.ref;
  const detail = `this declares that the pivot '${call.ref}' took effect: the saga then only goes forward, even if it was cancelled`;
  return [
    ...(isPivot ? [finding("Pivot", "warning", detail)] : []),
    ...contradictionFindings(read, "warning"),
    ...acceptedFindings(situation, [call], STAYS_FOLLOWED),
    ...orphanFindings(family, [call], "warning"),
    ...(isStepSkipped
      ? []
      : [...failedChildFindings(family, call), ...suppliedResultFindings(read, call.ref)]),
  ];
}
