import { addedFieldsOf } from "../../charts/added-fields.ts";
import type { Chart } from "../../charts/chart.ts";
import type { CompiledMachine } from "../../charts/compile-chart.ts";
import { ancestorsOf, indexStates } from "../../charts/state-index.ts";
import { INLINE } from "../../charts/xstate/loaded-machine.ts";
import { type ActiveWork, activeWorkOf } from "../../instances/active-work.ts";
import { moveTree } from "../../instances/actors/move-tree.ts";
import { asTreeSnapshot } from "../../instances/actors/tree-snapshot.ts";
import { withAddedContext } from "../../instances/added-context.ts";
import {
  computedContextsOf,
  contextsOf,
  contextText,
  fieldsAddedIn,
  fieldsText,
} from "../../instances/computed-context.ts";
import { declaredIn, moveSnapshot } from "../../instances/map-states.ts";
import { startInstance } from "../../instances/step.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import type { MachineLookup, MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { isCancelAfterTimer } from "../../ports/cancel-after.ts";
import type { ChartRecord } from "../../ports/records.ts";
import { serviceOfGroup } from "../../sagas/saga-names.ts";
import { type Finding, finding } from "../findings.ts";
import {
  type ActionContext,
  activeFinding,
  commonFindings,
  failedPlan,
  type InstancePlan,
  refusedPlan,
  reportOf,
  versionFinding,
} from "./action-context.ts";
import type { MigrateAction } from "./instance-action.ts";
import { planRestoration, type WorkChanges } from "./plan-restoration.ts";
import { isRaise } from "./work-changes.ts";

/** The chart versions that an instance is moved between. */
export interface Migration {
  /** The instance's current chart, whether or not this worker has code for it. */
  readonly own: { readonly record: ChartRecord; readonly chart: Chart } | undefined;
  /** The compiled target version, or the reason why it is unavailable. */
  readonly target: MachineLookup;
}

/**
 * Move a running instance to another version of its chart. States are matched by name or by a mapping, and added
 * context fields get their initial values. Calls and timers in both versions continue, those only in the old version
 * are cancelled, and those only in the new version are started.
 */
export function planMigrate(
  situation: ActionContext<MigrateAction>,
  { own, target }: Migration,
): InstancePlan {
  const { command, action, instance } = situation;
  const base = {
    ...reportOf(situation, [
      ...commonFindings(situation),
      activeFinding(situation),
      targetFinding(situation, target),
    ]),
    ...(target.kind === "found" && own !== undefined
      ? { versions: namesOf(own, target.runtime) }
      : {}),
  };
  if (base.refusals.length > 0 || target.kind === "missing" || own === undefined) {
    return refusedPlan(command, base);
  }
  const { runtime } = target;
  try {
    const { chart, logic } = runtime.compiled;
    const added = addedFieldsOf([own.chart], chart, logic);
    const stored = withAddedContext(instance.snapshot, added) as JsonObject;
    const moved = moveSnapshot(runtime.compiled, stored, instance.states, action.states ?? {});
    if (moved.kind === "refused")
      return refusedPlan(command, { ...base, refusals: moved.problems });
    const actors = movedActors(situation, own.chart, runtime, stored, moved.snapshot);
    if (actors?.problems.length)
      return refusedPlan(command, { ...base, refusals: actors.problems });
    const standing = activeWorkOf(runtime.compiled, actors?.snapshot ?? moved.snapshot);
    const turnover = workChangesOfMigration(situation, own.chart, runtime, standing);
    const refusals = interruptedLists(turnover);
    if (refusals.length > 0) return refusedPlan(command, { ...base, refusals });
    const restoration = {
      runtime,
      formerChart: own.chart,
      snapshot: actors?.snapshot ?? { ...moved.snapshot, children: childrenOf(turnover) },
      standing,
      event: "operator.migrate",
      turnover,
      letters: [],
      resolution: "migrated",
    };
    const report = {
      ...base,
      moved: moved.states,
      warnings: [
        ...computedContextWarnings(runtime.compiled, stored),
        ...warningsOf(stored, runtime, standing),
      ],
    };
    const { from, to } = namesOf(own, runtime);
    const detail = { fromVersion: from, toVersion: to, ...(action.force && { isForced: true }) };
    return planRestoration(situation, report, restoration, detail);
  } catch (error) {
    return failedPlan(situation, base, error);
  }
}

/** Migrate an XState actor tree. Returns undefined if both versions are JSON charts. */
function movedActors(
  { instance, work }: ActionContext,
  chart: Chart,
  { compiled }: MachineRuntime,
  stored: JsonObject,
  moved: JsonObject,
): ReturnType<typeof moveTree> | undefined {
  const snapshot = asTreeSnapshot(stored);
  const target = compiled.internals.tree;
  if (snapshot === undefined && target === undefined) return undefined;
  if (snapshot === undefined || target === undefined) {
    return {
      snapshot: moved,
      problems: ["an instance cannot move between a JSON chart and an XState machine"],
    };
  }
  const invokes = work.calls.filter(({ kind }) => kind === "invoke");
  const calls = new Map(invokes.map(({ ref, call }) => [ref, call.actor?.kind]));
  const result = moveTree({ snapshot, chart, states: instance.states, target, moved, calls });
  const inline = work.calls.filter(({ kind, src }) => kind === "action" && src.includes(INLINE));
  const pending = inline.map(({ src }) => `action '${src}' is inline and has not finished`);
  return { ...result, problems: [...result.problems, ...pending] };
}

function targetFinding({ instance }: ActionContext, target: MachineLookup): Finding {
  if (target.kind === "missing") return versionFinding(target);
  const { chartId, version } = target.runtime;
  return chartId === instance.chartId
    ? finding("Version", "refusal", `the instance already runs on version ${version}`)
    : finding("Version", "fine", `to version ${version}`);
}

/**
 * The display names of the old and new versions. A chart can change without a new version name, in which case the chart
 * id is added to distinguish them.
 */
function namesOf({ record }: NonNullable<Migration["own"]>, { version, chartId }: MachineRuntime) {
  return record.version === version
    ? { from: `${version} (chart ${record.id})`, to: `${version} (chart ${chartId})` }
    : { from: record.version, to: version };
}

function workChangesOfMigration(
  { instance, work }: ActionContext,
  chart: Chart,
  runtime: MachineRuntime,
  standing: ActiveWork,
): WorkChanges {
  const before = declaredIn(chart, instance.states);
  const isDeclared = (ref: string, src: string) =>
    standing.declared.some((invoke) => invoke.id === ref && invoke.src === src);
  const isSpawned = (ref: string, src: string) =>
    !before.calls.has(ref) && Object.hasOwn(runtime.compiled.logic.services ?? {}, src);
  // An item is no call of the snapshot. `planRestoration` keeps it together with its `forEach`.
  const keeps = work.calls.filter(
    ({ kind, ref, src, call }) =>
      kind === "action" ||
      call.actor !== undefined ||
      (call.forEach === undefined && (isDeclared(ref, src) || isSpawned(ref, src))),
  );
  const isKept = (ref: string) => keeps.some((call) => call.kind === "invoke" && call.ref === ref);
  const isOpen = (ref: string) => work.calls.some((call) => call.ref === ref);
  const stays = (timer: { readonly ref: string; readonly label: string }) =>
    isRaise(timer) ||
    isCancelAfterTimer(timer) ||
    standing.timers.some(({ ref }) => ref === timer.ref);
  return {
    starts: standing.declared
      // A call that the old version also declared and that is no longer open has already finished, so it is not started
      // again.
      .filter(({ id }) => !isKept(id) && (isOpen(id) || !before.calls.has(id)))
      .map(({ id: ref, src, input = null }) => ({
        kind: "invoke",
        ref,
        src,
        input,
        event: { type: "operator.migrate" },
        keepsKey: false,
      })),
    ends: work.calls.filter((call) => !keeps.includes(call)),
    keeps,
    sets: standing.timers.filter(
      ({ ref }) => !work.timers.some((timer) => timer.ref === ref) && !before.timers.has(ref),
    ),
    endsTimers: work.timers.filter((timer) => !stays(timer)),
    keepsTimers: work.timers.filter(stays),
  };
}

/**
 * Refusals for each running `forEach` that the migration would interrupt. Its finished items would never be
 * compensated, and a renamed step would repeat them with new idempotency keys.
 */
function interruptedLists({ ends }: WorkChanges): readonly string[] {
  return ends
    .flatMap(({ src }) => serviceOfGroup(src) ?? [])
    .map(
      (name) =>
        `'${name}' is a forEach that is still running, and would not continue after the migration: wait until it has finished`,
    );
}

/** The new snapshot's `children`: the calls that it waits for. */
function childrenOf({ keeps, starts }: WorkChanges): JsonObject {
  const invokes = [...keeps.filter(({ kind }) => kind === "invoke"), ...starts];
  const entries = invokes.map(({ ref, src }) => [ref, { src, snapshot: { status: "active" } }]);
  return Object.fromEntries(entries);
}

/**
 * Warn about fields that a context function may have added. The function needs the start input, so a migration cannot
 * use it to compute those fields.
 */
function computedContextWarnings(
  compiled: CompiledMachine,
  snapshot: JsonObject,
): readonly string[] {
  return computedContextsOf(compiled).flatMap((machine) => {
    const contexts = contextsOf(snapshot, machine);
    if (contexts.length === 0) return [];
    const fields = fieldsAddedIn(trialContexts(compiled, snapshot, machine), contexts);
    const lacking =
      fields.length > 0
        ? `the instance will lack ${fieldsText(fields)}`
        : "the instance will lack any field that was added";
    return [
      `code computes ${contextText(machine)}, and a migration does not apply it, so ${lacking}: migrate only if the new version works without such fields`,
    ];
  });
}

/**
 * The contexts that result from a trial start of the new version. The instance's context serves as the input, because
 * it usually contains the original input. Used only to name missing fields.
 */
function trialContexts(
  compiled: CompiledMachine,
  { context }: JsonObject,
  machine: string,
): readonly JsonValue[] {
  try {
    return contextsOf(startInstance(compiled, context).snapshot, machine);
  } catch {
    return [];
  }
}

function warningsOf(
  snapshot: JsonObject,
  { compiled }: MachineRuntime,
  standing: ActiveWork,
): readonly string[] {
  const { context = {} } = snapshot as { readonly context?: JsonObject };
  const missing = Object.keys(compiled.chart.context).filter(
    (field) => !Object.hasOwn(context, field),
  );
  const index = indexStates(compiled.chart);
  const waiting = standing.states
    .flatMap((path) => index.byPath.get(path) ?? [])
    .flatMap((leaf) => [leaf, ...ancestorsOf(leaf)])
    .filter(({ state }) => (state.always ?? []).length > 0);
  return [
    ...missing.map(
      (field) => `the instance's context has no '${field}', which the version expects`,
    ),
    ...waiting.map(
      ({ path }) =>
        `state '${path}' has an eventless transition, which is evaluated on the next event`,
    ),
  ];
}
