import { defaultEventName } from "../../envelope/event-names.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { restartSaga } from "../../planner/saga/restart-saga.ts";
import type { InstanceRecord, SagaPast } from "../../ports/records.ts";
import { outboundTopicOf } from "../../projects/define-project.ts";
import { RESTART_EVENT } from "../../sagas/saga-names.ts";
import { describeStep } from "../describe-step.ts";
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
import { checkKeys } from "../keys/check-keys.ts";
import { keysOfRestart } from "../keys/repeated-keys.ts";
import { ledgerOf } from "../ledger/ledger-of.ts";
import { contextOf } from "../ledger/saga-progress.ts";
import type { OperationDependencies } from "../operation-dependencies.ts";
import { childVersionFindings } from "./child-restart.ts";
import { consumersOf, parentFinding } from "./restart-consumers.ts";
import { NOT_A_SAGA, restartFindings } from "./restart-findings.ts";
import { failureIn } from "./step-failure.ts";

type Restart = ActionContext<RestartAction>;

/** What a restart depends on besides the instance and its open work. */
export interface RestartFacts {
  readonly past: SagaPast | undefined;
  readonly ofConsumers: readonly Finding[];
  readonly ofChildren: readonly Finding[];
  readonly ofKeys: readonly Finding[];
}

/** @throws {StoreUnavailableError} if the store cannot be reached */
export async function loadRestartFacts(
  deps: OperationDependencies,
  { instance, lookup }: Omit<ActionContext, "action">,
): Promise<RestartFacts> {
  const past = await deps.commands.findPast?.(instance);
  const ofConsumers =
    lookup.kind === "found" ? await consumerFindings(deps, instance, lookup.runtime) : [];
  const ofChildren = await childVersionFindings(deps, past?.children?.values() ?? []);
  const saga = lookup.kind === "found" && instance.status === "done" && lookup.runtime.saga;
  const ledger =
    saga && past && instance.phase === "compensated" ? ledgerOf(saga, instance, past) : [];
  const ofKeys = await checkKeys(deps, keysOfRestart({ ...instance, ledger }), { by: "restart" });
  return { past, ofConsumers, ofChildren, ofKeys };
}

/**
 * Run a failed saga again from its first step, with its original input and chart version, as a new revision. Unlike a
 * rewind to revision 1, a restart needs no stored history, and evaluates conditions and wake times again. See
 * `keysToReuse` for its idempotency keys.
 */
export function planRestart(
  situation: Restart,
  { past, ofConsumers, ofChildren, ofKeys }: RestartFacts,
): InstancePlan {
  const { env, command, action, instance, lookup } = situation;
  const report = reportOf(situation, [
    ...commonFindings(situation),
    versionFinding(lookup),
    ...(lookup.kind === "missing"
      ? []
      : lookup.runtime.saga === undefined
        ? [finding("Saga", "refusal", NOT_A_SAGA)]
        : [
            ...restartFindings(situation, lookup.runtime, past, ofConsumers),
            ...ofChildren,
            ...ofKeys,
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

async function consumerFindings(
  { routes, project, lanes, env, prepareCharts }: OperationDependencies,
  { machineId: own, subject }: InstanceRecord,
  { compiled: { chart }, definition }: MachineRuntime,
): Promise<readonly Finding[]> {
  const topic = outboundTopicOf(definition);
  const isTopicKeyed = project?.topics.some((one) => one.name === topic && one.keyFrom) === true;
  const others = routes
    .filter((route) => route.topic === topic && route.machine !== own)
    .map(({ type, machine, event, keyFrom }) => ({
      topic,
      type,
      machineId: machine,
      event: event ?? defaultEventName(type),
      isKeyed: isTopicKeyed || keyFrom !== undefined,
    }));
  const consumers = consumersOf(chart, others).map((one) => ({ ...one, subject }));
  if (consumers.length === 0) return [];
  const loaded = await lanes.load(consumers, []);
  await prepareCharts(consumers.flatMap((key) => loaded.instance(key)?.chartId ?? []));
  return consumers.map((consumer) => {
    const instance = loaded.instance(consumer);
    const lookup = instance && env.machines.version(consumer.machineId, instance.chartId);
    const known = lookup?.kind === "found" && { chart: lookup.runtime.compiled.chart };
    return parentFinding(consumer, instance && { ...instance, ...known });
  });
}
