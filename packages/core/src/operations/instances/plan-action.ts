import { parseChart } from "../../charts/parse-chart.ts";
import { activeTreeActors } from "../../instances/actors/active-tree.ts";
import { asTreeSnapshot } from "../../instances/actors/tree-snapshot.ts";
import { atEngineTime } from "../../kernel/engine-time.ts";
import { isJsonObject, type JsonObject } from "../../kernel/json.ts";
import { sendsKey } from "../../ledger/key-facts.ts";
import type { MachineLookup } from "../../planner/machines/machine-runtime.ts";
import type { ChartRecord, EffectRecord } from "../../ports/records.ts";
import { serviceOfGroup } from "../../sagas/saga-names.ts";
import { hasFailedToCompensate } from "../../sagas/saga-state.ts";
import type { RepairFacts } from "../commands/repair-facts.ts";
import { type ChildRestart, checkRestartOfCall } from "../failures/child-restart.ts";
import { planRestart } from "../failures/plan-restart.ts";
import type { Finding } from "../findings.ts";
import { checkKeys, repeatByCall } from "../keys/check-keys.ts";
import { keysOfCall } from "../keys/repeated-keys.ts";
import { laterActionFindings } from "../letters/later-action-findings.ts";
import type { Planning } from "../operation-dependencies.ts";
import { followCutCalls } from "./accepted-calls.ts";
import type { ActionContext, InstancePlan, Situation } from "./action-context.ts";
import type { InstanceAction, MigrateAction } from "./instance-action.ts";
import { emptyInstanceReport } from "./instance-report.ts";
import { planCancel } from "./plan-cancel.ts";
import { planCompensate } from "./plan-compensate.ts";
import { type Migration, planMigrate } from "./plan-migrate.ts";
import { planRecord } from "./plan-record.ts";
import { planResume } from "./plan-resume.ts";
import { keysOfRetry, planRetry } from "./plan-retry.ts";
import { type EarlierStep, planRewind } from "./plan-rewind.ts";
import { planSend } from "./plan-send.ts";
import { planSkip } from "./plan-skip.ts";
import { planUndo } from "./plan-undo.ts";
import { type ResumeTarget, resumeTarget } from "./resume-target.ts";
import { unknownVersion } from "./unknown-version.ts";

/** Whether the command was executed before, and waits for the call that it started. */
export function isCallInFlight({ command, work }: Situation): boolean {
  return work.calls.some(
    ({ commandId, status }) => commandId === command.id && status === "pending",
  );
}

/**
 * Load the history or chart that an action needs, and plan it.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function planAction(
  deps: Planning,
  situation: Situation,
  action: InstanceAction,
): Promise<InstancePlan> {
  // If the command is executed again while the call that it started is in flight, do nothing.
  if (isCallInFlight(situation)) {
    const report = emptyInstanceReport(situation.command, action.kind, deps.env.clock.now());
    return { report, commit: undefined, isUnderWay: true };
  }
  const plan = await planKindOfAction(deps, situation, action);
  return action.kind === "cancel" ? plan : followCutCalls(situation, plan);
}

async function planKindOfAction(
  deps: Planning,
  situation: Situation,
  action: InstanceAction,
): Promise<InstancePlan> {
  const now = (plan: () => InstancePlan) => atEngineTime(deps.env.clock, plan);
  const { facts } = deps;
  const { instance, lookup } = situation;
  switch (action.kind) {
    case "send":
      return now(() => planSend({ ...situation, action }));
    case "skip": {
      const hasFailed =
        lookup.kind === "found" && lookup.runtime.saga && hasFailedToCompensate(instance);
      const step = hasFailed ? await loadStep(deps, situation, instance.revision - 1) : undefined;
      return now(() => planSkip({ ...situation, action }, step));
    }
    case "record":
      return now(() => planRecord({ ...situation, action }, facts));
    case "retry": {
      const keys = keysOfRetry({ ...situation, action });
      const ofKeys = checkKeys(facts, [{ ...instance, keys }], { by: "retry" });
      return planRetry({ ...situation, action, ofKeys });
    }
    case "cancel":
      return planCancel({ ...situation, action });
    case "compensate":
      return now(() => planCompensate({ ...situation, action }));
    case "undo":
      return now(() => planUndo({ ...situation, action }, facts));
    case "rewind": {
      const step = await loadStep(deps, situation, action.revision);
      return now(() => planRewind({ ...situation, action }, step, facts));
    }
    case "restart":
      return now(() => planRestart({ ...situation, action }, deps));
    case "resume": {
      const resume = { ...situation, action };
      const target = resumeTarget(resume);
      const isReturn = target.kind === "revision";
      const step = isReturn ? await loadStep(deps, situation, target.revision) : undefined;
      const repeated = repeatedCalls(target, step);
      const ofKeys = checkResumedKeys(facts, situation, repeated);
      const children = new Map<string, ChildRestart>();
      for (const call of repeated) {
        const child = checkRestartOfCall(deps, instance, call);
        if (child !== undefined) children.set(call.ref, child);
      }
      const ofOrder =
        target.kind === "call" ? laterActionFindings(facts.member(instance), target.call) : [];
      return now(() =>
        planResume({ ...resume, ofKeys }, target, { earlier: step, children, ofOrder }),
      );
    }
    case "migrate": {
      const migration = await loadMigration(deps, instance, action);
      return now(() => planMigrate({ ...situation, action }, migration));
    }
  }
}

function repeatedCalls(
  target: ResumeTarget,
  earlier: EarlierStep | undefined,
): readonly EffectRecord[] {
  return target.kind === "call"
    ? [target.call]
    : (earlier?.calls.filter(({ wasOver }) => !wasOver) ?? []);
}

function checkResumedKeys(
  facts: RepairFacts,
  { instance, command, past }: Situation,
  repeated: readonly EffectRecord[],
): readonly Finding[] {
  const own = repeated.filter(({ call }) => sendsKey(call));
  const hasGroup = own.some(({ ref, src }) => serviceOfGroup(src) === ref);
  const keys = own.flatMap((call) => keysOfCall((hasGroup && past?.calls) || [], call));
  return checkKeys(facts, [{ ...instance, keys }], repeatByCall(command));
}

async function loadStep(
  { commands, env, prepareCharts }: Planning,
  { instance }: Pick<ActionContext, "instance">,
  wanted: number,
): Promise<EarlierStep> {
  const revision = await commands.findRevision(instance, wanted);
  if (revision === undefined) {
    return {
      revision,
      calls: [],
      lookup: { kind: "missing", why: `revision ${wanted} is not stored` },
    };
  }
  await prepareCharts([revision.chartId]);
  const lookup = env.machines.version(instance.machineId, revision.chartId);
  const refs = refsOf(revision.snapshot as JsonObject);
  return { revision, lookup, calls: await commands.findCalls(instance, refs, wanted) };
}

function refsOf(snapshot: JsonObject): readonly string[] {
  const tree = asTreeSnapshot(snapshot);
  if (tree !== undefined) return activeTreeActors(undefined, tree).map(({ ref }) => ref);
  const { children } = snapshot;
  return isJsonObject(children) ? Object.keys(children) : [];
}

async function loadMigration(
  deps: Planning,
  { machineId, chartId }: ActionContext["instance"],
  { version }: MigrateAction,
): Promise<Migration> {
  const record = await deps.charts.findChart(chartId);
  const own = record === undefined ? undefined : { record, chart: parseChart(record.chart) };
  if (version === undefined) return { own, target: deps.env.machines.current(machineId) };
  const wanted = await deps.charts.findVersion(machineId, version);
  return { own, target: await lookUp(deps, machineId, version, wanted) };
}

async function lookUp(
  { env, charts, prepareCharts }: Planning,
  machineId: string,
  version: string,
  record: ChartRecord | undefined,
): Promise<MachineLookup> {
  if (record === undefined) {
    const why = unknownVersion(machineId, version, await charts.listVersions(machineId));
    return { kind: "missing", why };
  }
  await prepareCharts([record.id]);
  return env.machines.version(machineId, record.id);
}
