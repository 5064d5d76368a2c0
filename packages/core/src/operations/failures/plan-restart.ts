import { contextOf } from "../../ledger/entries/saga-progress.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { restartSaga } from "../../planner/saga/restart-saga.ts";
import { RESTART_EVENT } from "../../sagas/saga-names.ts";
import { type Finding, finding } from "../findings.ts";
import {
  type ActionContext,
  causeOf,
  commonFindings,
  donePlan,
  failedPlan,
  type InstancePlan,
  refusedPlan,
  reportOf,
  versionFinding,
  withStep,
} from "../instances/action-context.ts";
import type { RestartAction } from "../instances/instance-action.ts";
import { checkKeys } from "../keys/check-keys.ts";
import { keysOfRestart } from "../keys/repeated-keys.ts";
import { reportedCall } from "../letters/replay-report.ts";
import type { Planning } from "../operation-dependencies.ts";
import { childVersionFindings } from "./child-restart.ts";
import { consumerFindings } from "./restart-consumers.ts";
import { NOT_A_SAGA, restartFindings } from "./restart-findings.ts";
import { failureIn } from "./step-failure.ts";

type Restart = ActionContext<RestartAction>;

/**
 * Run a failed saga again from its first step, with its original input and chart version, as a new revision. Unlike a
 * rewind to revision 1, a restart needs no stored history, and evaluates conditions and wake times again. See
 * `keysToReuse` for its idempotency keys.
 */
export function planRestart(situation: Restart, deps: Planning): InstancePlan {
  const { env, command, action, instance, lookup, past } = situation;
  const { facts } = deps;
  const ledger = situation.read?.ledger ?? [];
  const isCompensated = instance.status === "done" && instance.phase === "compensated";
  const keys = isCompensated ? keysOfRestart({ ...instance, ledger }) : [];
  const report = reportOf(situation, [
    ...commonFindings(situation),
    versionFinding(lookup),
    ...(lookup.kind === "missing"
      ? []
      : lookup.runtime.saga === undefined
        ? [finding("Saga", "refusal", NOT_A_SAGA)]
        : [
            ...restartFindings(situation, lookup.runtime, past, consumerFindings(facts)),
            ...childVersionFindings(facts, past),
            ...checkKeys(facts, keys, { by: "restart" }),
            ...olderVersionFindings(situation, lookup.runtime),
          ]),
  ]);
  if (report.refusals.length > 0 || lookup.kind === "missing")
    return refusedPlan(command, { ...report, warnings: [] });
  const { runtime } = lookup;
  try {
    const { input = null } = contextOf(instance.snapshot);
    const cause = causeOf(situation, RESTART_EVENT);
    const restart = { instance, ledger, records: past, input };
    const { step, commit } = restartSaga(env, runtime, restart, cause);
    const failure = failureIn(instance.snapshot);
    const done = {
      ...withStep(situation, report, step),
      ...(failure && failure.reason !== "compensation" && { failedStep: failure.step }),
      effects: commit.effects.map(reportedCall),
    };
    const { repeat, force } = action;
    const detail = { ...(repeat && { repeat }), ...(force && { isForced: true }) };
    return donePlan(command, done, commit, detail);
  } catch (error) {
    return failedPlan(situation, report, error);
  }
}

function olderVersionFindings({ env }: Restart, own: MachineRuntime): readonly Finding[] {
  const current = env.machines.current(own.machineId);
  if (current.kind === "missing" || current.runtime.chartId === own.chartId) return [];
  const detail = `it runs again on its own chart (version ${own.version}), not on the current one`;
  return [finding("Older chart", "warning", detail)];
}
