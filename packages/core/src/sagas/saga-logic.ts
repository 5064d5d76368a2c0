import { assign } from "xstate";
import type { LogicArgs, MachineLogic } from "../charts/logic.ts";
import { markPureLogic } from "../charts/pure-logic.ts";
import { type Conditions, conditionLogic, wasSkipped } from "./conditions.ts";
import { CONTINUE_LOGIC } from "./continue-on.ts";
import { compensatesItems } from "./for-each.ts";
import { followsPivot } from "./pivot.ts";
import { rejectionData, requestLogic } from "./request-chart.ts";
import { retryLogic } from "./retry-logic.ts";
import { ROUND_LOGIC } from "./rounds.ts";
import { attemptField } from "./saga-names.ts";
import { type Compensable, compensationsOf, roundFactsOf, type SagaStage } from "./saga-stage.ts";
import { retryPrefix, type SagaStep } from "./saga-step.ts";
import type { SagaFailure } from "./saga-types.ts";
import { timerLogic } from "./sleep-stage.ts";
import { failureOfCall } from "./step-failure.ts";
import { type WaitStage, waitLogic } from "./wait-stage.ts";

/**
 * Added to a step's timeout to get its call's timeout, so that the step's timer fires first and the failure is reported
 * as a timeout rather than an error. The margin allows for late timers.
 */
const CALL_MARGIN_MS = 30_000;

interface StepParams {
  readonly step: string;
}

interface FailParams extends StepParams {
  readonly reason: SagaFailure["reason"];
}

interface GroupParams {
  readonly steps: readonly string[];
}

/**
 * The logic that a saga's chart refers to, without its services.
 *
 * @param ofSaga - the logic of the options that belong to no stage
 */
export function sagaLogic(
  stages: readonly SagaStage[],
  conditions: Conditions,
  ofSaga: readonly MachineLogic[],
): MachineLogic {
  const steps: SagaStep[] = stages.flatMap((stage) => stage.steps);
  const has = (kind: SagaStage["kind"]) => stages.some((stage) => stage.kind === kind);
  const retries = steps.flatMap((step) =>
    step.retry === undefined
      ? []
      : retryLogic(step.retry, { prefix: retryPrefix(step), counter: attemptField(step) }),
  );
  const parts = [
    ...retries,
    ...ofSaga,
    conditionLogic(conditions),
    ...(steps.some(({ continueOn }) => continueOn) ? [CONTINUE_LOGIC] : []),
    ...(stages.some((stage) => roundFactsOf(stage).rounds) ? [ROUND_LOGIC] : []),
    ...stages.flatMap((stage) => stageLogic(stage, !followsPivot(stages, stage))),
  ];
  const compensations = compensationsOf(stages);
  const retryPolicies = Object.assign(
    {},
    ...compensations.map(
      ({ compensate, compensateRetry }) => compensateRetry && { [compensate]: compensateRetry },
    ),
    ...ofSaga.map((part) => part.retries),
  );
  const timeouts = Object.assign(
    timeoutsOf(steps, compensations),
    ...ofSaga.map((part) => part.timeouts),
  );
  const keyPerAttempt = steps.filter((step) => step.keyPerAttempt).map(({ name }) => name);
  const policies = steps.flatMap(({ name, retry, timeoutMs, pauseOn, rounds }) =>
    (retry ?? timeoutMs ?? pauseOn ?? rounds)
      ? [[name, { retry, timeoutMs, pauseOn, ...(rounds && { rounds }) }]]
      : [],
  );
  const waits = stages.filter((stage) => stage.kind === "wait");
  const fail = (args: LogicArgs, params: FailParams) =>
    recordFailure(
      args,
      params,
      waits.find(({ name }) => name === params.step),
    );
  return {
    actions: Object.assign(
      {
        sagaStart: assign(
          markPureLogic(({ event }: LogicArgs) => ({ input: event.payload ?? null })),
        ),
        sagaRecord: assign(markPureLogic(recordResult)),
        sagaFail: assign(markPureLogic(fail)),
        sagaCompensated: assign(markPureLogic(recordCompensation)),
      },
      has("wait") || has("request") ? { sagaReceive: assign(markPureLogic(recordEvent)) } : {},
      has("parallel")
        ? {
            sagaFailBranch: assign(markPureLogic(recordBranchFailure)),
            sagaFailJoin: assign(markPureLogic(joinFailures)),
          }
        : {},
      ...parts.map(({ actions }) => actions),
    ),
    guards: Object.assign(
      has("parallel")
        ? {
            sagaAnyFailed: (args: LogicArgs, params: GroupParams) =>
              firstFailed(args, params) !== undefined,
          }
        : {},
      compensations.some(compensatesItems)
        ? { sagaHasUnconfirmedItems: ({ event }: LogicArgs) => event.output?.unconfirmedItems > 0 }
        : {},
      ...parts.map(({ guards }) => guards),
    ),
    delays: Object.assign({}, ...parts.map(({ delays }) => delays)),
    waits: Object.assign({}, ...retries.map(({ waits }) => waits)),
    ...(Object.keys(retryPolicies).length === 0 ? {} : { retries: retryPolicies }),
    ...(Object.keys(timeouts).length === 0 ? {} : { timeouts }),
    ...(keyPerAttempt.length === 0 ? {} : { keyPerAttempt }),
    ...(policies.length === 0 ? {} : { steps: Object.fromEntries(policies) }),
  };
}

function stageLogic(stage: SagaStage, canFail: boolean): readonly MachineLogic[] {
  if (stage.kind === "sleep") return [timerLogic(stage, canFail)];
  if (stage.kind === "wait") return waitLogic(stage, canFail);
  return stage.kind === "request" ? requestLogic(stage) : [];
}

/** Call timeouts by service: the longest timeout among the steps that use it, plus `CALL_MARGIN_MS`. */
function timeoutsOf(
  steps: readonly SagaStep[],
  compensations: readonly Compensable[],
): Readonly<Record<string, number>> {
  const timeouts: Record<string, number> = {};
  for (const { compensate, compensateTimeoutMs } of compensations) {
    if (compensateTimeoutMs !== undefined) timeouts[compensate] = compensateTimeoutMs;
  }
  for (const { invoke, timeoutMs } of steps) {
    if (timeoutMs === undefined) continue;
    timeouts[invoke] = Math.max(timeouts[invoke] ?? 0, timeoutMs + CALL_MARGIN_MS);
  }
  return timeouts;
}

/**
 * Store a step's result in the context. A service that returns nothing is recorded as null, so that the step still
 * counts as completed.
 */
function recordResult({ context, event }: LogicArgs, { step }: StepParams) {
  return { results: { ...context.results, [step]: event.output ?? null } };
}

function recordFailure({ event }: LogicArgs, { step, reason }: FailParams, wait?: WaitStage) {
  const timedOut = { name: "TimeoutError", message: timeoutMessage(step, wait) };
  const rejected = { name: "Rejected", message: `step '${step}' received '${event.type}'` };
  const error = reason === "timeout" ? timedOut : reason === "rejected" ? rejected : event.error;
  const data = reason === "rejected" && rejectionData(event);
  return { error: { ...failureOfCall(step, error, reason), ...data } };
}

function timeoutMessage(step: string, wait: WaitStage | undefined): string {
  if (wait === undefined) return `step '${step}' did not answer in time`;
  return wait.betweenRoundsOf === undefined
    ? `step '${step}' timed out waiting for its event`
    : `step '${wait.betweenRoundsOf}' timed out waiting for ${wait.events[0]}`;
}

function recordEvent(
  { context, event }: LogicArgs,
  params: StepParams & { readonly event?: string },
) {
  const output =
    params.event === undefined ? event.payload : { event: params.event, data: event.payload ?? {} };
  return recordResult({ context, event: { output } }, params);
}

/** Parallel steps record their failures separately, so that retrying one does not clear another's failure. */
function recordBranchFailure(args: LogicArgs, params: FailParams) {
  const { error } = recordFailure(args, params);
  const failure = args.event.error?.isStopped ? { ...error, isStopped: true } : error;
  return { failures: { ...args.context.failures, [params.step]: failure } };
}

/** A child saga that was cancelled because another step had failed is not the cause. */
function joinFailures(args: LogicArgs, params: GroupParams) {
  const { failures } = args.context;
  const steps = params.steps.filter((step) => !failures?.[step]?.isStopped);
  return { error: failures?.[firstFailed(args, { steps }) ?? ""] ?? null };
}

function firstFailed({ context }: LogicArgs, { steps }: GroupParams): string | undefined {
  return steps.find(
    (step) => !Object.hasOwn(context.results, step) && !wasSkipped({ context }, step),
  );
}

function recordCompensation({ context }: LogicArgs, { step }: StepParams) {
  return { compensated: [...context.compensated, step] };
}
