import { transitionEventType } from "../../charts/graph.ts";
import { defaultEventName } from "../../envelope/event-names.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { restartSaga } from "../../planner/saga/restart-saga.ts";
import type { InstanceRecord, SagaPast } from "../../ports/records.ts";
import { outboundTopicOf } from "../../projects/define-project.ts";
import { RESTART_EVENT } from "../../sagas/saga-names.ts";
import { describeStep } from "../describe-step.ts";
import { declaresType } from "../diagnosis/awaited-events.ts";
import { type Finding, finding } from "../findings.ts";
import {
  type ActionContext,
  causeOf,
  commonFindings,
  donePlan,
  failureOf,
  type InstancePlan,
  refusedPlan,
  reportOf,
  versionFinding,
} from "../instances/action-context.ts";
import type { RestartAction } from "../instances/instance-action.ts";
import { ledgerOf } from "../ledger/ledger-of.ts";
import { contextOf } from "../ledger/saga-progress.ts";
import type { OperationDependencies } from "../operation-dependencies.ts";
import { childVersionFindings } from "./child-restart.ts";
import { type Parent, restartFindings } from "./restart-findings.ts";
import { failureIn } from "./step-failure.ts";

/** The event types that a saga publishes when a step fails, is compensated, or cannot be compensated. */
const FAILURE_TYPE = /\.(failed|compensated|compensationFailed)$/;

type Restart = ActionContext<RestartAction>;

/** What a restart depends on besides the instance and its open work. */
export interface RestartFacts {
  readonly past: SagaPast | undefined;
  readonly parents: readonly Parent[];
  readonly ofChildren: readonly Finding[];
}

/** @throws {StoreUnavailableError} if the store cannot be reached */
export async function loadRestartFacts(
  deps: OperationDependencies,
  { instance, lookup }: Omit<ActionContext, "action">,
): Promise<RestartFacts> {
  const past = await deps.commands.findPast?.(instance);
  const parents = lookup.kind === "found" ? await loadParents(deps, instance, lookup.runtime) : [];
  const ofChildren = await childVersionFindings(deps, past?.children?.values() ?? []);
  return { past, parents, ofChildren };
}

/**
 * Run a failed saga again from its first step, with its original input and chart version, as a new revision. Unlike a
 * rewind to revision 1, a restart needs no stored history, and evaluates conditions and wake times again. See
 * `keysToReuse` for its idempotency keys.
 */
export function planRestart(
  situation: Restart,
  { past, parents, ofChildren }: RestartFacts,
): InstancePlan {
  const { env, command, action, instance, lookup } = situation;
  const report = reportOf(situation, [
    ...commonFindings(situation),
    versionFinding(lookup),
    ...(lookup.kind === "missing"
      ? []
      : lookup.runtime.saga === undefined
        ? [finding("Saga", "refusal", "only a saga can be restarted")]
        : [
            ...restartFindings(situation, lookup.runtime, past, parents),
            ...ofChildren,
            ...olderVersionFindings(situation, lookup.runtime),
          ]),
  ]);
  if (report.refusals.length > 0 || lookup.kind === "missing")
    return refusedPlan(command, { ...report, warnings: [] });
  const { runtime } = lookup;
  try {
    const ledger = runtime.saga && past ? ledgerOf(runtime.saga, instance, past) : [];
    const { input = null } = contextOf(instance.snapshot);
    const cause = causeOf(situation, RESTART_EVENT);
    const { step, commit } = restartSaga(env, runtime, { instance, ledger, input }, cause);
    const failure = failureIn(instance.snapshot);
    const done = {
      ...report,
      ...(failure && failure.reason !== "compensation" && { failedStep: failure.step }),
      ...describeStep(env, instance.machineId, instance, { outcome: "processed", step }),
      outcome: "processed" as const,
      effects: commit.effects.map(({ kind, src, ref, idempotencyKey }) => ({
        kind,
        src,
        ref,
        idempotencyKey,
      })),
    };
    return donePlan(command, done, commit, action.repeat ? { repeat: action.repeat } : {});
  } catch (error) {
    return refusedPlan(command, { ...report, error: failureOf(situation, error) }, "failed");
  }
}

function olderVersionFindings({ env }: Restart, own: MachineRuntime): readonly Finding[] {
  const current = env.machines.current(own.machineId);
  if (current.kind === "missing" || current.runtime.chartId === own.chartId) return [];
  const detail = `it runs again on its own chart (version ${own.version}), not on the current one`;
  return [finding("Older chart", "warning", detail)];
}

async function loadParents(
  { routes, project, lanes, env, prepareCharts }: OperationDependencies,
  { machineId: own, subject }: InstanceRecord,
  { compiled: { chart }, definition }: MachineRuntime,
): Promise<readonly Parent[]> {
  const topic = outboundTopicOf(definition);
  const completion = transitionEventType(chart.id, "completed");
  const isTopicKeyed = project?.topics.some((one) => one.name === topic && one.keyFrom);
  const taken = routes.filter(
    (route) => route.topic === topic && route.machine !== own && declaresType(chart, route.type),
  );
  const keys = [...new Set(taken.map(({ machine }) => machine))].map((machineId) => ({
    machineId,
    subject,
  }));
  if (keys.length === 0) return [];
  const loaded = await lanes.load(keys, []);
  await prepareCharts(keys.flatMap((key) => loaded.instance(key)?.chartId ?? []));
  return keys.map((key) => {
    const its = taken.filter(({ machine }) => machine === key.machineId);
    const isKeyed = isTopicKeyed || its.some(({ keyFrom }) => keyFrom !== undefined);
    const instance = isKeyed ? undefined : loaded.instance(key);
    const lookup = instance && env.machines.version(key.machineId, instance.chartId);
    const ofSuccess = its.filter(({ type }) => !FAILURE_TYPE.test(type));
    const takesBoth = ofSuccess.length > 0 && ofSuccess.length < its.length;
    return {
      machineId: key.machineId,
      events: ofSuccess.map(({ type, event }) => event ?? defaultEventName(type)),
      needsResult: takesBoth || its.some(({ type }) => type === completion),
      instance,
      runtime: lookup?.kind === "found" ? lookup.runtime : undefined,
    };
  });
}
