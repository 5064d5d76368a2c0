import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import { type ActiveWork, activeWorkOf } from "../../instances/active-work.ts";
import { NO_OWNING_STATE, type PlannedTimer } from "../../instances/step-result.ts";
import { buildStepCommit } from "../../planner/build-step-commit.ts";
import { cancelAfterTimer } from "../../planner/saga/cancel-after.ts";
import { failedCompensationOf } from "../../planner/saga/failed-compensation.ts";
import { pauseRuleOf } from "../../planner/saga/pause-saga.ts";
import { RESEND_EVENT, resendStep } from "../../planner/saga/paused-request.ts";
import { isCancelAfterTimer } from "../../ports/cancel-after.ts";
import { parentOf } from "../../ports/child-calls.ts";
import { pausedRequestIdOf } from "../../ports/saga-work-keys.ts";
import { settleOnly } from "../../ports/step-commit.ts";
import { callLabel } from "../../sagas/call-labels.ts";
import type { ChartRequest } from "../../sagas/chart-requests.ts";
import { instanceTarget } from "../commands/command-request.ts";
import type { ChildRestart } from "../failures/child-restart.ts";
import { type Finding, finding, pauseFindings, summarizeFindings } from "../findings.ts";
import { checkedFieldOf, isChecked } from "../keys/check-keys.ts";
import { contradictionFindings } from "../ledger/contradiction-findings.ts";
import { branchesOf, callAgain, predictRepeat } from "../letters/plan-effect-replay.ts";
import { resendFinding } from "../letters/plan-paused-request-replay.ts";
import { reportedCall } from "../letters/replay-report.ts";
import {
  type ActionContext,
  activeFinding,
  auditsOf,
  causeOf,
  commonFindings,
  donePlan,
  failedPlan,
  type InstancePlan,
  refusedPlan,
  reportOf,
  runningFindings,
  versionFinding,
  withStep,
} from "./action-context.ts";
import { checkReturn } from "./check-return.ts";
import { resolveLetters } from "./cut-calls.ts";
import { unawaitedFindings } from "./family.ts";
import type { ResumeAction } from "./instance-action.ts";
import type { InstanceReport } from "./instance-report.ts";
import { planRestoration, type WorkChanges } from "./plan-restoration.ts";
import { type EarlierStep, isUndone, revisionFinding, unknownCall } from "./plan-rewind.ts";
import type { ResumeTarget } from "./resume-target.ts";
import { unknownCalls, workChangesOfResume } from "./work-changes.ts";

type Resume = ActionContext<ResumeAction>;
type TargetOf<Kind> = Extract<ResumeTarget, { readonly kind: Kind }>;

/** What a resume depends on besides the instance and its open work. */
interface ResumeFacts {
  /** The step to return to, if the target is a revision. */
  readonly earlier: EarlierStep | undefined;
  /** The failed children of the calls to repeat, by ref. */
  readonly children: ReadonlyMap<string, ChildRestart>;
  /** The result of `laterActionFindings`, if the target is a call. */
  readonly ofOrder: readonly Finding[];
}

/**
 * Retry an instance's failed work with the same idempotency key:
 *
 * - A dead-lettered call is retried, if the instance is still waiting for it.
 * - An instance in a state tagged `dead-letter`, such as a saga whose compensation failed, returns to the revision
 *   before it entered that state. Its calls are made again and the dead letter is resolved. A compensating command
 *   whose success reply arrived late is not sent again.
 * - A paused request's command is sent again.
 * - A timer whose step threw becomes due again immediately.
 */
export function planResume(
  situation: Resume,
  target: ResumeTarget,
  facts: ResumeFacts,
): InstancePlan {
  switch (target.kind) {
    case "none": {
      const found = [...commonFindings(situation), finding("Failure", "refusal", target.why)];
      return refusedPlan(situation.command, reportOf(situation, found));
    }
    case "call":
      return planCallAgain(situation, target, facts);
    case "request":
      return planRequestAgain(situation, target);
    case "timer":
      return planTimerAgain(situation, target);
    case "revision":
      return planReturn(situation, target, facts);
  }
}

function planCallAgain(
  situation: Resume,
  { call }: TargetOf<"call">,
  { children, ofOrder }: ResumeFacts,
): InstancePlan {
  const { command, instance, lookup, read } = situation;
  const child = children.get(call.ref);
  const letter = situation.work.letters.find(({ effectId }) => effectId === call.id);
  const repeat = { instance, call, letter, child, read, parent: situation.family?.parent };
  const repeated = lookup.kind === "found" ? predictRepeat(lookup.runtime, repeat) : undefined;
  const detail = `'${callLabel(call.src)}' had stopped retrying and is resumed`;
  const base = reportOf(situation, [
    ...commonFindings(situation),
    ...(call.kind === "action" ? [] : [activeFinding(situation)]),
    versionFinding(lookup),
    finding("Service call", "fine", detail),
    ...(repeated?.findings ?? []),
    ...(call.kind === "action" ? ofOrder : contradictionFindings(read, "refusal")),
  ]);
  if (base.refusals.length > 0 || repeated === undefined) return refusedPlan(command, base);
  const effects = repeated.isMade ? [reportedCall(call)] : [];
  const report: InstanceReport = {
    ...base,
    outcome: "retrying",
    effects,
    branches: repeated.branches,
  };
  if (command.dryRun) return { report, commit: undefined };
  const origin = { action: "resume", target: instanceTarget(instance) };
  const again = callAgain(situation.env, command, repeat, report, origin);
  const { ref, idempotencyKey } = call;
  const audit = auditsOf(command, report, { call: ref, idempotencyKey, ...answerOf(situation) });
  return { report, commit: settleOnly(instance, [again], { audit }) };
}

function answerOf({ command }: Resume): { readonly answer?: string } {
  return isChecked(command) ? { answer: "no-effect" } : {};
}

function planRequestAgain(
  situation: Resume,
  { runtime, request }: TargetOf<"request">,
): InstancePlan {
  const { env, command, instance, work } = situation;
  const base = reportOf(situation, [
    ...commonFindings(situation),
    activeFinding(situation),
    resendFinding(request),
    ...unawaitedFindings(situation.family?.parent),
  ]);
  if (base.refusals.length > 0) return refusedPlan(command, base);
  const cut = resolveLetters(work.letters.filter(pausedRequestIdOf), "resumed");
  try {
    const step = resendStep(runtime, instance, request);
    const cause = causeOf(situation, RESEND_EVENT);
    const { subject } = instance;
    const commit = buildStepCommit(env, runtime, subject, instance, step, cause, cut.settlements);
    const report = { ...withStep(situation, base, step), resolves: cut.letters };
    return donePlan(command, report, commit, { call: request.step });
  } catch (error) {
    return failedPlan(situation, base, error);
  }
}

function planReturn(
  situation: Resume,
  { revision: wanted, letter }: TargetOf<"revision">,
  { earlier, children }: ResumeFacts,
): InstancePlan {
  const { command, work } = situation;
  const record = earlier?.revision;
  const confirmed = confirmedRequest(situation, wanted);
  const base = {
    ...reportOf(situation, [
      ...commonFindings(situation),
      revisionFinding(situation, wanted, record),
      ...(record === undefined || earlier === undefined ? [] : [versionFinding(earlier.lookup)]),
      ...(confirmed === undefined ? [] : [confirmedFinding(confirmed)]),
      ...[...children.values()].flatMap(({ findings }) => findings),
    ]),
    fromRevision: wanted,
  };
  const lookup = earlier?.lookup;
  if (base.refusals.length > 0 || record === undefined || lookup?.kind !== "found") {
    return refusedPlan(command, base);
  }
  const { runtime } = lookup;
  try {
    const standing = activeWorkOf(runtime.compiled, record.snapshot);
    if (standing.status === "done") {
      const why = `revision ${wanted} is final, so the instance cannot resume from it: choose an earlier one`;
      return refusedPlan(command, { ...base, refusals: [why] });
    }
    const target = { revision: wanted, standing, earlier: earlier?.calls ?? [] };
    const [unknown] = unknownCalls(target);
    if (unknown !== undefined)
      return refusedPlan(command, { ...base, ...unknownCall(unknown.ref) });
    const changes = withReply(workChangesOfResume(work, target), confirmed);
    const checked =
      situation.action.revision === undefined ? undefined : checkReturn(situation, record);
    const starts = changes.starts.map((call) => {
      if (checked?.renewed.has(call.ref)) return { ...call, keepsKey: false };
      const restartsChildAt = children.get(call.ref)?.revision;
      const answer = checkedFieldOf(command, situation.env.clock.now());
      return (restartsChildAt ?? answer) === undefined
        ? call
        : { ...call, replay: { actor: command.actor, restartsChildAt, ...answer } };
    });
    const turnover = { ...changes, starts };
    const only = turnover.starts.length === 1 ? turnover.starts[0] : undefined;
    const pauses = only
      ? pauseRuleOf(
          runtime,
          { ref: only.ref, errors: [], deaths: 0 },
          parentOf(record.snapshot)?.pausesOnBugs,
        )
      : "never";
    const branches = only ? branchesOf(runtime, only.ref, pauses) : [];
    const checks = [...base.checks, ...summarizeFindings(pauseFindings(pauses), false).checks];
    const restoration = {
      runtime,
      snapshot: record.snapshot,
      standing,
      event: "operator.resume",
      phase: record.phase,
      findings: checked?.findings,
      turnover,
      letters: work.letters.filter((one) => one.id === letter?.id || isUndone(one, wanted)),
      resolution: "resumed",
    };
    const detail = { fromRevision: wanted, ...answerOf(situation) };
    return planRestoration(situation, { ...base, checks, branches }, restoration, detail);
  } catch (error) {
    return failedPlan(situation, base, error, record.snapshot);
  }
}

/** The compensating request that the resume would wait for again, if its success reply has arrived meanwhile. */
function confirmedRequest(
  { instance, lookup, work }: Resume,
  wanted: number,
): ChartRequest | undefined {
  const isConfirmed = work.letters.some(
    ({ source, revision, errorName }) =>
      source === "state" && revision === instance.revision && errorName === LATE_COMPENSATION,
  );
  return isConfirmed && wanted === instance.revision - 1 && lookup.kind === "found"
    ? failedCompensationOf(lookup.runtime, instance)
    : undefined;
}

function confirmedFinding({ service, command, success }: ChartRequest): Finding {
  const detail = `${service} has replied '${success}', so the saga continues without sending '${command}' again`;
  return finding("Compensation", "fine", detail);
}

/**
 * Replace the request's timeout with a timer that raises its reply immediately. The timer keeps its `ref`, so leaving
 * the state still cancels it.
 */
function withReply(turnover: WorkChanges, request: ChartRequest | undefined): WorkChanges {
  if (request?.success === undefined) return turnover;
  const reply = { event: request.success, label: RAISE + request.success, delayMs: 0 };
  const sets = turnover.sets.map((timer) =>
    timer.state === request.waiting ? { ...timer, ...reply } : timer,
  );
  return { ...turnover, sets };
}

/**
 * Make a timer whose step threw due again immediately. The state that set the timer must still be active. Nothing else
 * about the instance changes.
 */
function planTimerAgain(situation: Resume, { letter, ref }: TargetOf<"timer">): InstancePlan {
  const { command, instance, lookup, work } = situation;
  const base = reportOf(situation, runningFindings(situation));
  if (base.refusals.length > 0 || lookup.kind === "missing") return refusedPlan(command, base);
  const { runtime } = lookup;
  try {
    const standing = activeWorkOf(runtime.compiled, instance.snapshot);
    const timer = timerAgain(standing, ref, letter.eventType);
    if (timer === undefined || work.timers.some((open) => open.ref === ref)) {
      const why =
        timer === undefined
          ? `the state that set timer '${letter.eventType}' has since been exited: resolve the dead letter instead`
          : `timer '${letter.eventType}' has since been set again: resolve the dead letter instead`;
      return refusedPlan(command, { ...base, refusals: [why] });
    }
    const restoration = {
      runtime,
      snapshot: instance.snapshot,
      standing,
      event: "operator.resume",
      phase: instance.phase,
      turnover: {
        starts: [],
        ends: [],
        keeps: work.calls,
        sets: [timer],
        endsTimers: [],
        keepsTimers: work.timers,
      },
      letters: [letter],
      resolution: "resumed",
    };
    return planRestoration(situation, base, restoration, { timer: timer.label });
  } catch (error) {
    return failedPlan(situation, base, error);
  }
}

const RAISE = "raise.";

function timerAgain(standing: ActiveWork, ref: string, label: string): PlannedTimer | undefined {
  if (isCancelAfterTimer({ ref })) return cancelAfterTimer(0);
  if (label.startsWith(RAISE)) {
    return { ref, event: label.slice(RAISE.length), label, state: NO_OWNING_STATE, delayMs: 0 };
  }
  const declared = standing.timers.find((timer) => timer.ref === ref);
  return declared === undefined ? undefined : { ...declared, delayMs: 0 };
}
