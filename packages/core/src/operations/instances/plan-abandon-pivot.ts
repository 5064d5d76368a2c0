import type { CompiledMachine } from "../../charts/compile-chart.ts";
import { provesSuccess } from "../../dead-letters/error-fields.ts";
import { CANCEL_EVENT } from "../../envelope/event-names.ts";
import { serviceFailed } from "../../instances/machine-events.ts";
import { stepInstance } from "../../instances/step.ts";
import { joinSteps, type StepResult } from "../../instances/step-result.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import { answersFor } from "../../ledger/skip-answers.ts";
import { buildStepCommit } from "../../planner/build-step-commit.ts";
import { findPausedRequest } from "../../planner/saga/paused-request.ts";
import type { Answer, LedgerEntry } from "../../ports/ledger-entry.ts";
import { stepRefOfLetter } from "../diagnosis/letter-step.ts";
import { type Finding, finding } from "../findings.ts";
import { answerFindings, deliveryFindings } from "../ledger/answer-findings.ts";
import {
  type ActionContext,
  causeOf,
  donePlan,
  type InstancePlan,
  refusedPlan,
  reportOf,
  runningFindings,
  withStep,
} from "./action-context.ts";
import { cutCalls } from "./cut-calls.ts";
import { orphanFindings } from "./family.ts";
import type { CompensateAction } from "./instance-action.ts";

/** The cause of an {@link abandonStep} in the history. */
export const ABANDON_EVENT = "operator.abandon";

const ABANDONED = "an operator declared that it had no effect";

/**
 * Cancel a saga that is paused at its pivot, because an operator has found that the pivot had no effect. No service
 * confirmed that, so the outcome still gets its dead letter unless the action has an answer.
 */
export function planAbandonPivot(
  situation: ActionContext<CompensateAction>,
  payload: JsonObject,
): InstancePlan {
  const { env, command, action, instance, lookup, work } = situation;
  const { answer } = action;
  const runtime = lookup.kind === "found" ? lookup.runtime : undefined;
  const pivot = runtime?.saga?.pivot?.name;
  const call = work.calls.find(({ ref, status }) => ref === pivot && status === "dead");
  const request = runtime && findPausedRequest(runtime, instance)?.request;
  const isPaused = call !== undefined || (request !== undefined && request.step === pivot);
  const read = isPaused && runtime ? situation.read : undefined;
  const entries = read ? entriesOfPivot(read) : [];
  const report = reportOf(situation, [
    ...runningFindings(situation),
    ...(read
      ? abandonFindings(read, answer)
      : [
          finding(
            "Pivot",
            "refusal",
            "the saga is not paused at a pivot: to undo its steps, cancel it without abandoning the pivot",
          ),
        ]),
    ...orphanFindings(situation.family, work.calls, "refusal"),
  ]);
  if (report.refusals.length > 0 || !runtime || !read) return refusedPlan(command, report);
  const { subject, snapshot } = instance;
  const step = abandonStep(runtime.compiled, snapshot, payload, call?.ref);
  const cut = cutCalls(call ? [call] : [], work.letters, "cancelled");
  const cause = causeOf(situation, ABANDON_EVENT);
  const commit = buildStepCommit(env, runtime, subject, instance, step, cause, cut.settlements, {
    unconfirmed: call && { ref: call.ref, attempts: call.attempts, message: ABANDONED },
    answers: answer && answersFor(entries, read.records, answer, instance.revision + 1),
  });
  const deadLetters = commit.deadLetters.filter(
    ({ workKey }) => answer === undefined || stepRefOfLetter(workKey) !== pivot,
  );
  const done = { ...withStep(situation, report, step), resolves: cut.letters };
  const detail = { abandonPivot: true, ...(answer && { answer }) };
  return donePlan(command, done, { ...commit, deadLetters }, detail);
}

/** Check that the pivot at which a saga is paused can be abandoned. */
export function abandonFindings(read: SagaLedger, answer: Answer | undefined): readonly Finding[] {
  const { saga, ledger, records } = read;
  const { pivot } = saga;
  const entries = entriesOfPivot(read);
  const hasSucceeded =
    entries.some(({ child }) => child?.phase === "completed") ||
    ledger.some((one) => one.step === pivot?.name && one.state === "applied" && !one.child) ||
    records.calls.some(
      ({ ref, status, errors }) =>
        ref === pivot?.name && status === "dead" && errors.some(provesSuccess),
    );
  const isOpen = answer !== undefined && entries[0]?.error?.name !== "Rejected";
  return [
    pivotFinding(pivot?.name, hasSucceeded),
    ...(answer && !hasSucceeded ? abandonAnswerFindings(answer, entries) : []),
    ...(isOpen ? deliveryFindings(pivot, entries[0], false) : []),
  ];
}

function entriesOfPivot({ saga, ledger }: SagaLedger): readonly LedgerEntry[] {
  return ledger.filter((one) => one.step === saga.pivot?.name && !one.isSuperseded);
}

function abandonAnswerFindings(
  answer: Answer,
  entries: readonly LedgerEntry[],
): readonly Finding[] {
  const refuse = (why: string): readonly Finding[] => [finding("Answer", "refusal", why)];
  if (answer === "kept") return refuse("a pivot that took effect is not abandoned: skip its call");
  return entries.some(({ child }) => child !== undefined)
    ? refuse(
        "the pivot is a child saga, whose steps take their own answers: abandon it without one",
      )
    : answerFindings(answer, entries);
}

/**
 * The step that cancels a saga at its paused pivot.
 *
 * @param callRef - the pivot's call; undefined if the pivot is a request
 */
export function abandonStep(
  machine: CompiledMachine,
  snapshot: JsonValue,
  payload: JsonObject,
  callRef: string | undefined,
): StepResult {
  const step = stepInstance(machine, snapshot, {
    type: CANCEL_EVENT,
    payload,
    scope: "abandon-pivot",
  });
  if (callRef === undefined) return step;
  const failed = serviceFailed(callRef, { name: "Abandoned", message: ABANDONED });
  return joinSteps(step, stepInstance(machine, step.snapshot, failed));
}

function pivotFinding(paused: string | undefined, hasSucceeded: boolean): Finding {
  if (hasSucceeded)
    return finding(
      "Pivot",
      "refusal",
      `the pivot '${paused}' has succeeded: replay its dead letter, or skip the call`,
    );
  return finding(
    "Pivot",
    "warning",
    `the earlier steps are compensated: if the pivot '${paused}' did take effect, that effect stays`,
  );
}
