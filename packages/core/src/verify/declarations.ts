import { type ChartGraph, chartGraph } from "../charts/graph.ts";
import { machinesOf } from "../charts/xstate/loaded-machine.ts";
import { type MachineRuntime, takesEvent } from "../planner/machines/machine-runtime.ts";
import { InvalidProjectError } from "../projects/errors.ts";
import { type CallNames, namesOf, type VerifySettings } from "../projects/verify-settings.ts";
import { requestsOf } from "../sagas/chart-requests.ts";
import type { SagaModel } from "../sagas/saga-model.ts";

/** Which calls have effects, and which undo them. */
export interface Declarations {
  readonly settings: VerifySettings;
  /** The names of the calls and compensations whose effects are tracked. */
  readonly names: readonly string[];
  /** The call's name in the ledger; undefined if its effect is not tracked. */
  nameOf(call: CallNames): string | undefined;
  /** For each compensation, the names of the calls that it undoes. */
  readonly undoes: ReadonlyMap<string, readonly string[]>;
  /** The names of the calls that have a compensation. */
  readonly compensable: ReadonlySet<string>;
  /** The states in which an active instance may stay forever, including success states that are not final. */
  readonly resting: readonly string[];
  /** The states in which an instance begins new work after a success. */
  readonly starts: readonly string[];
}

/**
 * A call's name in messages: its invoke id, or its service's name if XState generated the id (such as
 * `0.order.charging`).
 */
export function callLabel({ ref, src }: CallNames): string {
  return /(^|\/)\d+\.[^/]*$/.test(ref) && !src.includes("xstate.invoke.") ? src : ref;
}

/** Whether `refusalStates` lists its states for each call. */
export function isPerCall(
  states: VerifySettings["refusalStates"],
): states is Readonly<Record<string, readonly string[]>> {
  return typeof states === "object" && states !== null && !Array.isArray(states);
}

const SETTINGS = Object.keys({
  undoes: true,
  once: true,
  successStates: true,
  restingStates: true,
  startStates: true,
  refusalStates: true,
  externalEvents: true,
  oneTimeEvents: true,
  accept: true,
} satisfies Record<keyof VerifySettings, true>);

/** @throws {InvalidProjectError} if a setting is unknown, or names a call, state or event that the machine does not have */
export function declarationsOf(runtime: MachineRuntime, saga: SagaModel | undefined): Declarations {
  const settings = runtime.definition.verify ?? {};
  checkSettings(runtime, settings);
  const undoes = new Map<string, readonly string[]>([
    ...Object.entries(settings.undoes ?? {}).map(
      ([undo, calls]) => [undo, [calls].flat()] as const,
    ),
    ...(saga?.compensations ?? []).map(({ ref, step }) => [ref, [step]] as const),
  ]);
  const compensable = new Set([...undoes.values()].flat());
  const names = new Set([
    ...[...undoes.keys(), ...compensable],
    ...[...(settings.once ?? []), ...(saga?.calls.keys() ?? [])],
    ...requestsOf(runtime.compiled.chart).map(({ step }) => step),
  ]);
  const readOnly = new Set(saga?.steps.filter((step) => step.isReadOnly).map(({ name }) => name));
  const { restingStates = [], successStates = [] } = settings;
  return {
    settings,
    names: [...names].filter((name) => !readOnly.has(name)),
    undoes,
    compensable,
    resting: [
      ...restingStates,
      ...successStates.filter((path) => !endsInstance(runtime.graph, path)),
    ],
    starts: settings.startStates ?? [initialStateOf(runtime.graph)],
    nameOf: (call) =>
      readOnly.has(call.ref) ? undefined : namesOf(call).find((name) => names.has(name)),
  };
}

/** Whether a state is a final state of the machine, or of one of its top-level regions. */
function endsInstance({ states }: ChartGraph, path: string): boolean {
  const { kind, parent } = states.find((state) => state.path === path) ?? {};
  return kind === "final" && (parent === "" || states[0]?.kind === "parallel");
}

function initialStateOf(graph: ChartGraph, path = ""): string {
  const { initial } = graph.states.find((state) => state.path === path) ?? {};
  return initial === undefined ? path : initialStateOf(graph, initial);
}

function checkSettings(runtime: MachineRuntime, settings: VerifySettings): void {
  const refuse = (setting: string, problem: string): never => {
    throw new InvalidProjectError(`verify.${setting} of machine '${runtime.machineId}'`, problem);
  };
  const checkNames = (setting: string, given: unknown, kind: string, known: readonly string[]) => {
    if (given !== undefined && !Array.isArray(given)) refuse(setting, "must be an array");
    for (const name of (given ?? []) as readonly string[]) {
      if (known.includes(name) || (kind === "event" && takesEvent(runtime, `${name}`))) continue;
      refuse(setting, `names the unknown ${kind} '${name}'; known: ${known.join(", ") || "none"}`);
    }
  };
  for (const key of Object.keys(settings)) {
    if (!SETTINGS.includes(key)) refuse(key, `is not a setting; use ${SETTINGS.join(", ")}`);
  }
  const { states } = runtime.graph;
  const paths = states.map(({ path }) => path).slice(1);
  const calls = callNamesOf(runtime);
  checkNames("undoes", Object.entries(settings.undoes ?? {}).flat(2), "call", calls);
  checkNames("once", settings.once, "call", calls);
  checkNames("successStates", settings.successStates, "state", paths);
  checkNames("restingStates", settings.restingStates, "state", paths);
  checkNames("startStates", settings.startStates, "state", paths);
  if (isPerCall(settings.refusalStates)) {
    checkNames("refusalStates", Object.keys(settings.refusalStates), "call", calls);
    for (const [call, targets] of Object.entries(settings.refusalStates))
      checkNames(`refusalStates.${call}`, targets, "state", paths);
  } else checkNames("refusalStates", settings.refusalStates, "state", paths);
  checkNames("externalEvents", settings.externalEvents, "event", runtime.eventKeys);
  checkNames("oneTimeEvents", settings.oneTimeEvents, "event", runtime.eventKeys);
  for (const [id, reason] of Object.entries(settings.accept ?? {})) {
    if (Array.isArray(settings.accept) || typeof reason !== "string" || reason.trim() === "")
      refuse("accept", `must map each finding's id to a reason, and '${id}' has none`);
  }
}

function callNamesOf({ compiled, graph }: MachineRuntime): readonly string[] {
  const { logic } = compiled;
  const children = logic.xstate === undefined ? [] : machinesOf(logic.xstate).slice(1);
  const childCalls = children.flatMap(({ name, chart }) =>
    chartGraph(chart).states.flatMap(({ invokes }) =>
      invokes.flatMap(({ id, src }) => [
        `${name}/${src}`,
        `${name}/${callLabel({ ref: id, src })}`,
      ]),
    ),
  );
  const ids = graph.states.flatMap(({ invokes }) => invokes.map(({ id }) => id));
  return [
    ...new Set([...Object.keys({ ...logic.services, ...logic.actions }), ...ids, ...childCalls]),
  ];
}
